import { test } from '@jest/globals';

import { startBed } from '../testbed/bed.ts';
import { buildHelm } from '../testbed/build/helm.ts';
import { RunFolder } from '../testbed/run-folder.ts';
import { OperatorExecutable, operatorImage } from './installation/operator-image.ts';
import { buildReleased, hasReleasedCommit, releasedCommit } from './installation/released-operator.ts';
import { rollBack } from './installation/rollback.ts';

if (!hasReleasedCommit) console.info(`the rollback test is skipped: this clone does not have commit ${releasedCommit}`);

(hasReleasedCommit ? test : test.skip)(
  'the rollback guide restores the released operator without losing a field, and the released CRD causes a warning',
  async () => {
    const source = new RunFolder();
    const executables: OperatorExecutable[] = [];
    try {
      const released = await buildReleased(source.path);
      const [current, previous] = [await OperatorExecutable.build(), new OperatorExecutable(released.bundle)];
      executables.push(current, previous);
      const file = await buildHelm(console.error);
      const images = { [operatorImage]: current.path, 'raftcluster-operator:previous': previous.path };
      // The released CRD needs Kubernetes 1.34 or newer.
      const bed = await startBed({ images });
      const helm = { file, home: bed.run.folder('helm-home'), kubeconfig: bed.adminKubeconfig };
      try {
        await rollBack(bed, helm, released.crds);
      } finally {
        await bed.stop();
      }
    } finally {
      for (const each of [source, ...executables]) each.remove();
    }
  },
  1_500_000,
);
