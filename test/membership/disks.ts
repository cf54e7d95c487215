import type { DiskFacts, PodDisk, PodFacts, UnknownDisk } from '../../src/membership/model/observation.ts';

/** What pods have for disks: each a volume of its own, unless a test says otherwise. */
export class Disks {
  readonly pods = new Map<string, Partial<PodDisk> | UnknownDisk>();
  /** UIDs of deleted volumes. */
  readonly gone = new Set<string>();

  seenWith(pods: ReadonlyMap<string, PodFacts | 'absent'>): DiskFacts {
    const disks = [...pods].flatMap(([name, pod]) => {
      const told = this.pods.get(name) ?? {};
      if (pod === 'absent') return [];
      const usual: PodDisk = { podUid: pod.uid, volumes: [volumeOf(`pv-${name}`)] };
      return [[name, 'unknown' in told ? told : { ...usual, ...told }] as const];
    });
    return { pods: new Map(disks), gone: this.gone };
  }
}

/** A volume with storage of its own. */
export function volumeOf(name: string, storage = `ebs ${name}`): PodDisk['volumes'][number] {
  return { name, uid: `${name}-uid`, storage };
}
