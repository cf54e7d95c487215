import { test } from '@jest/globals';

import { startBed } from '../testbed/bed.ts';
import { buildHelm } from '../testbed/build/helm.ts';
import { RunFolder } from '../testbed/run-folder.ts';
import { Installation } from './installation/installation.ts';
import { helmInstaller, kustomizeInstaller } from './installation/installers.ts';
import { OperatorExecutable, operatorImage } from './installation/operator-image.ts';
import { buildReleased, hasReleasedCommit, releasedCommit } from './installation/released-operator.ts';
import { upgradeAndRollBack } from './installation/upgrade-and-rollback.ts';

if (!hasReleasedCommit) console.info('the rollback test is skipped: this clone lacks the history');

(hasReleasedCommit ? test : test.skip).each(['Helm', 'kustomize'])(
  '%s: the guides upgrade from the previous release and roll back to it, with guards on and a removal in flight',
  async (tool) => {
    const source = new RunFolder();
    const executables: OperatorExecutable[] = [];
    try {
      const released = await buildReleased(source.path, releasedCommit);
      const [current, previous] = [await OperatorExecutable.build(), new OperatorExecutable(released.bundle)];
      executables.push(current, previous);
      const file = await buildHelm(console.error);
      const images = {
        [operatorImage]: current.path,
        'raftcluster-operator:0.1.0': previous.path,
        'raftcluster-operator:previous': previous.path,
      };
      const bed = await startBed({ images });
      const helm = { file, home: bed.run.folder('helm-home'), kubeconfig: bed.adminKubeconfig };
      try {
        const operator = new Installation(bed, 'raftcluster-system');
        const installer =
          tool === 'Helm' ? helmInstaller(bed, operator, released, helm) : kustomizeInstaller(bed, operator, released);
        await upgradeAndRollBack(bed, operator, installer);
      } finally {
        await bed.stop();
      }
    } finally {
      for (const each of [source, ...executables]) each.remove();
    }
  },
  1_500_000,
);
