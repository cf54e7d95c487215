import type { Defect } from '../defect.ts';

const file = 'src/membership/plan/obstacles.ts';
const departure = 'src/membership/plan/departure.ts';
const scaler = 'src/controller/execute/scaler.ts';

/** What stands before a step towards `spec.replicas`, each part dropped by itself. */
export const sizes: readonly Defect[] = [
  {
    name: 'step rule noneToSpare dropped',
    why: 'one of two voters is taken, and nobody can remove it',
    edits: [
      {
        file: departure,
        find: 'return byPod(allLive(change, scene) ?? noneToSpare(member, why));',
        replace: 'return byPod(allLive(change, scene) ?? (noneToSpare(member, why) && undefined));',
      },
    ],
    likely: '47c',
  },
  dropped('floorKept', '[floorKept, floorTold', '[floorTold', 'a pod goes while another voter hangs', '47e'),
  dropped(
    'nobodyLeaves',
    'led, quiet, nobodyLeaves, setsAtRest',
    'led, quiet, setsAtRest',
    'two votes are missing at once',
    '47',
  ),
  dropped(
    'allLive',
    '[allLive, quorumAfterwards]',
    '[quorumAfterwards]',
    'pods come faster than they become members',
    '47b',
  ),
  {
    name: 'sizes of others fought over',
    why: 'two tools that want two sizes never end',
    edits: [
      {
        file: 'src/membership/plan/record.ts',
        find: 'if (known?.wanted === wanted && set.replicas !== wanted && !isAsked) {',
        replace: 'if (false as boolean && known) {',
      },
    ],
    likely: '47d',
  },
  {
    name: 'size written whatever the set is by then',
    why: 'a writer that slept cuts a cluster that has grown meanwhile, and its quorum with it',
    edits: [
      {
        file: scaler,
        find: 'const scale = { namespace, name, resourceVersion, replicas };',
        replace: 'const scale = { namespace, name, replicas };',
      },
    ],
    likely: '47s',
  },
  {
    name: 'size that a release puts back not warned of',
    why: 'a pipeline puts its own size back in one step, and the quorum is gone before anybody has heard of it',
    edits: [
      {
        file: 'src/membership/plan/course.ts',
        find: 'contested: contestOf(set, record, context)',
        replace: 'contested: undefined',
      },
    ],
    likely: '47t',
  },
  {
    name: 'claims of removed members not looked at',
    why: 'a pod comes onto data on which it can never start, and ends again and again',
    edits: [
      {
        file: scaler,
        find: "const step = action.kind === 'Scale' ? action : action.preflight;",
        replace: "const step = action.kind === 'Scale' ? undefined : action.preflight;",
      },
    ],
    likely: 'e8',
  },
];

function dropped(rule: string, find: string, replace: string, why: string, likely: string): Defect {
  return { name: `step rule ${rule} dropped`, why, edits: [{ file, find, replace }], likely };
}
