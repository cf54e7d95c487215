import { globSync } from 'node:fs';
import { join } from 'node:path';

import type { Subject } from '../subject.ts';

/** The folder behind a pod's PVC. */
export function volumeOf({ cluster, twin }: Subject, pod: string): string {
  const [folder] = globSync(join(cluster.bed.run.folder('claims', twin.namespace), `*-${pod}-*`));
  if (folder === undefined) throw new Error(`${pod} has no volume`);
  return folder;
}
