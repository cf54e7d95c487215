import type { DiskFacts, PodDisk, UnknownDisk } from '../../src/membership/model/disks.ts';
import type { PodFacts } from '../../src/membership/model/observation.ts';

/** The pods' disks. By default, each pod has its own volume. */
export class Disks {
  readonly pods = new Map<string, Partial<PodDisk> | UnknownDisk>();
  /** UIDs of deleted volumes. */
  readonly gone = new Set<string>();

  seenWith(pods: ReadonlyMap<string, PodFacts | 'absent'>): DiskFacts {
    const disks = [...pods].flatMap(([name, pod]) => {
      const overrides = this.pods.get(name) ?? {};
      if (pod === 'absent') return [];
      const defaults: PodDisk = { podUid: pod.uid, volumes: [volumeOf(`pv-${name}`)] };
      return [[name, 'unknown' in overrides ? overrides : { ...defaults, ...overrides }] as const];
    });
    return { pods: new Map(disks), gone: this.gone };
  }
}

/** By default, the volume shares its storage with no other. */
export function volumeOf(name: string, storage = `ebs ${name}`): PodDisk['volumes'][number] {
  return { name, uid: `${name}-uid`, storage };
}
