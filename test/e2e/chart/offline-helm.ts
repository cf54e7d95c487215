import { afterAll, beforeAll } from '@jest/globals';

import { buildHelm } from '../../testbed/build/helm.ts';
import { RunFolder } from '../../testbed/run-folder.ts';
import { helmMajor } from './helm-version.ts';
import type { HelmSetup } from './helm.ts';

/** Before a file's tests, passes `use` a Helm without a cluster, and a folder that is removed after them. */
export function withOfflineHelm(use: (place: HelmSetup, run: RunFolder) => void): void {
  let run: RunFolder;
  beforeAll(async () => {
    const file = await buildHelm(() => undefined, helmMajor);
    run = new RunFolder();
    use({ file, home: run.folder('home') }, run);
  }, 1_500_000);
  afterAll(() => run.remove());
}
