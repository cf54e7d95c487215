import { test } from '@jest/globals';

import { startBed } from '../testbed/bed.ts';
import { buildEtcd } from '../testbed/build/etcd.ts';
import { buildHelm } from '../testbed/build/helm.ts';
import { etcdImage } from '../testbed/etcd-cluster.ts';
import { RunFolder } from '../testbed/run-folder.ts';
import { Installation } from './installation/installation.ts';
import { helmInstaller, kustomizeInstaller } from './installation/installers.ts';
import { OperatorExecutable, operatorImage } from './installation/operator-image.ts';
import { buildReleased, hasReleasedCommit, releases } from './installation/released-operator.ts';
import { arcKind, etcdKind } from './installation/store-kinds.ts';
import { upgradeAndRollBack } from './installation/upgrade-and-rollback.ts';

if (!hasReleasedCommit) console.info('the rollback test is skipped: this clone lacks the history');

const kinds = { '0.4.0': etcdKind, '0.3.0': etcdKind, '0.2.0': etcdKind, '0.1.0': arcKind };
/** Older releases have one tool each, unless `SCENARIOS=all` is set as in `make e2e`. */
const onlyInFullRun = process.env['SCENARIOS'] === 'all' ? [] : ['0.3.0 Helm', '0.2.0 kustomize', '0.1.0 Helm'];
const cases = releases
  .flatMap((release) => ['Helm', 'kustomize'].map((tool) => ({ ...release, tool })))
  .filter(({ version, tool }) => !onlyInFullRun.includes(`${version} ${tool}`));

(hasReleasedCommit ? test : test.skip).each(cases)(
  '$tool: the guides upgrade from $version and roll back to it, with guards on and a removal in flight',
  async ({ tool, version, commit }) => {
    const source = new RunFolder();
    const executables: OperatorExecutable[] = [];
    try {
      const released = await buildReleased(source.path, commit);
      const [current, previous] = [await OperatorExecutable.build(), new OperatorExecutable(released.bundle)];
      executables.push(current, previous);
      const file = await buildHelm(console.error);
      const images = {
        [operatorImage]: current.path,
        [`raftcluster-operator:${version}`]: previous.path,
        'raftcluster-operator:previous': previous.path,
        [etcdImage('3.7')]: await buildEtcd('3.7', console.error),
      };
      const bed = await startBed({ images });
      const helm = { file, home: bed.run.folder('helm-home'), kubeconfig: bed.adminKubeconfig };
      try {
        const operator = new Installation(bed, 'raftcluster-system');
        const installer =
          tool === 'Helm' ? helmInstaller(bed, operator, released, helm) : kustomizeInstaller(bed, operator, released);
        await upgradeAndRollBack(bed, operator, installer, { version, config: released.config, kind: kinds[version] });
      } finally {
        await bed.stop();
      }
    } finally {
      for (const each of [source, ...executables]) each.remove();
    }
  },
  1_500_000,
);
