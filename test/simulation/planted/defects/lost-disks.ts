import type { Defect } from '../defect.ts';

const file = 'src/membership/checks/disk-checks.ts';

/** Defects by which a desired voter wrongly counts as having lost its disk. */
export const lostDisks: readonly Defect[] = [
  {
    name: 'lost disks: heartbeats are ignored',
    why: 'the process of a force-deleted pod may keep running with its data',
    edits: [
      {
        file: 'src/membership/state/silence-timers.ts',
        find: '{ leader, absentSince, mayBeOlder, awake }, inputs);',
        replace:
          "{ leader: subject.absenceKey.startsWith('disk:') ? { ...leader, view: { ...leader.view, records: new Map([[subject.id, { isConnected: false }]]) } } : leader, absentSince, mayBeOlder, awake }, inputs);",
      },
    ],
    likely: '48f',
  },
  {
    name: 'lost disks: storage identified by the name of its volume',
    why: 'a volume that was recreated on retained storage would pass for an empty one',
    edits: [{ file, find: 'former.has(storage)', replace: 'former.has(`${storage}?`)' }],
    likely: '48d',
  },
  {
    name: 'lost disks: the contents of a new volume are ignored',
    why: 'a snapshot holds the data of the member, or most of it',
    edits: [
      {
        file,
        find: 'if (disk.doubt === undefined || memory.absenceTimers.has(absenceKey)) return undefined;',
        replace:
          'if (disk.doubt === undefined || absenceKey !== undefined || memory.absenceTimers.size >= 0) return undefined;',
      },
    ],
    likely: '48e',
  },
  {
    name: 'lost disks: any volume that is not a snapshot is empty',
    why: 'a volume that predates its PVC was retained, with its data',
    edits: [
      {
        file: 'src/controller/observe/disk-reader.ts',
        find: 'if (!isBoundToClaim || (timeOf(volume.metadata.creationTimestamp) ?? 0) < createdAt)',
        replace: 'if (!isBoundToClaim)',
      },
    ],
    likely: '48i',
  },
  {
    name: 'lost disks: the new disk of a live member is not recorded',
    why: 'a member that rejoined under its old ID keeps its data on the new disk',
    edits: [
      {
        file: 'src/membership/assess/storage.ts',
        find: 'if (!view || view.podUid === known?.podUid) return known ?? [];',
        replace: 'if (!view || known) return known ?? [];',
      },
    ],
    likely: '48h',
  },
];
