/** `kubectl raft restart` and the other commands that change something, on real stores. SHOW=1 prints every command. */
import { afterAll, beforeAll, describe, test } from '@jest/globals';

import { installPlugin } from '../testbed/build/plugin-bundle.ts';
import { runsAll, runsEveryStore } from './harness/run/selection.ts';
import { Scene } from './harness/scene.ts';
import { isSelected, labelOf, selectedVersion } from './harness/run/store-versions.ts';
import { Suite } from './harness/suite.ts';
import { Admin } from './restart/admin.ts';
import { arcFromChart } from './restart/arc-chart.ts';
import {
  arcWithReaders,
  guardedEtcd,
  hookedEtcd,
  natsOnDeletedPvcs,
  natsUnderWrites,
  natsWithCache,
  plainEtcd,
  sealedVault,
  volatileEtcd,
} from './restart/cases.ts';
import { shortCrash, soleSurvivor, wrongProbe } from './restart/failures.ts';
import { refusedByServer } from './restart/refusals.ts';

/** Milliseconds. The first run on a machine builds the test bed's binaries, and every wait has its own deadline. */
const timeout = 1_500_000;

const cases = [
  ['etcd without the operator: one restart at a time, which a second run continues', 'etcd', plainEtcd],
  ['etcd under the guard: an OnDelete upgrade that begins with a broken pod', 'etcd', guardedEtcd],
  ['etcd on emptyDir is refused', 'etcd', volatileEtcd],
  ['an eviction that the API server refuses ends with its message', 'arc', refusedByServer],
  ['etcd with a preStop hook that removes its member', 'etcd', hookedEtcd],
  ['Arc: a reader on emptyDir is restarted, and the primary writer goes last', 'arc', arcWithReaders],
  ['Arc from its chart: the only seed needs another, and the compactor need not join', 'arc', arcFromChart],
  ...(isSelected('vault') ? [['chart: an upgrade of Vault waits for each unseal', 'vault', sealedVault] as const] : []),
  ...(isSelected('nats') && runsAll ? [['chart: NATS restarts under writes', 'nats', natsUnderWrites] as const] : []),
] as const;

/** Only the suite of their store runs these. They mostly wait, so they run concurrently. */
const failures = [
  ['the last voter is kept', 'etcd', soleSurvivor],
  ['a pod that is down for ten seconds is not given a template that has failed', 'etcd', shortCrash],
  ['a revert reaches a live voter that is not Ready', 'etcd', wrongProbe],
  ['no server is evicted while its PVC is being deleted', 'nats', natsOnDeletedPvcs],
  ['only the losses that the plan lists are accepted', 'nats', natsWithCache],
] as const;

let suite: Suite;
let plugin: string;

beforeAll(async () => {
  suite = await Suite.start();
  plugin = await installPlugin(suite.bed.run.folder('plugin'));
}, timeout);
afterAll(async () => suite.stop());

describe('the plugin', () => {
  for (const [index, [title, store, run]] of cases.entries()) {
    const steps = async (scene: Scene) => run(scene, new Admin(scene, plugin));
    test(
      title,
      async () =>
        Scene.run(suite, `restart-${index}`, {
          title,
          store,
          generation: store === 'arc' ? 'B' : 'A',
          run: steps,
          skipsSnapshots: true,
        }),
      timeout,
    );
  }
});

for (const [index, [name, store, run]] of failures.entries()) {
  if (!runsEveryStore || !isSelected(store)) continue;
  const title = `${labelOf(store, selectedVersion(store))}, restart: ${name}`;
  const steps = async (scene: Scene) => run(scene, new Admin(scene, plugin));
  test.concurrent(
    title,
    async () => Scene.run(suite, `failure-${index}`, { title, store, run: steps, skipsSnapshots: true }),
    timeout,
  );
}
