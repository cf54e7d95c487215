import { expect } from '@jest/globals';

import { jwtSettings } from '../../testbed/nats-jwt.ts';
import { natsSecrets, testUserOf } from '../../testbed/nats-accounts.ts';
import { natsCluster } from '../../testbed/nats-cluster.ts';
import { asNats } from '../harness/stores/nats-store.ts';
import type { Scenario } from '../harness/scenario.ts';
import { scenario } from '../harness/scenario.ts';
import { ids } from '../harness/scene.ts';
import type { StoreOptions } from '../harness/stores/store.ts';

export const natsWithoutJetStream = unsupported('JetStream is off', () => ({ jetStream: false }), {
  reason: 'NotClustered',
  message: /JetStream is not enabled, so NATS has no Raft group/,
});

export const natsWithoutClustering = unsupported('clustering is off', () => ({ clustered: false }), {
  reason: 'NotClustered',
  message: /JetStream is not clustered.*NATS deletes the streams of such a server/,
});

export const natsWithJwt = unsupported('JWT accounts', () => ({ accounts: 'none', extraConfig: jwtSettings() }), {
  reason: 'StoreUnsupported',
  message: /JWT accounts/,
  isReadable: true,
});

export const natsWithGateway = unsupported('a gateway', () => ({ extraConfig: 'gateway: { name: arc, port: 7222 }' }), {
  reason: 'StoreUnsupported',
  message: /superclusters.*gateway/,
});

export const natsExtendedHub = scenario('unsupported: the hub of a domain that leaf nodes extend', async (scene) => {
  const hub = asNats(await scene.store(3, { nats: { extraConfig: 'leafnodes: { port: 7422 }', dataOn: 0 } }));
  const raft = await scene.raftCluster();
  await scene.operator();
  await raft.settledAs({ voters: ids(3) }, hub);

  // Only one server of the hub has leaf node connections.
  const { user, password } = testUserOf('$SYS');
  const remote = `{ url: "nats://${user}:${password}@arc-0.arc-headless:7422", account: "$SYS" }`;
  const extraConfig = `leafnodes: { remotes: [${remote}] }`;
  await scene.suite.bed.kube.apply(natsCluster({ namespace: scene.namespace, name: 'leaf', replicas: 2, extraConfig }));
  const message = /leaf nodes that extend .* leaf-\d votes in the meta group/;
  await raft.conditionIs('Ready', { status: 'Unknown', reason: 'StoreUnsupported', message });
  scene.expectDeletes([]);
});

/** The servers hold no stream and the mode is Automatic, so only the setup keeps the dead one from being removed. */
function unsupported(
  title: string,
  options: () => StoreOptions['nats'],
  {
    isReadable = false,
    ...finding
  }: { readonly reason: string; readonly message: RegExp; readonly isReadable?: boolean },
): Scenario {
  return scenario(`unsupported: ${title}`, async (scene) => {
    const store = asNats(await scene.store(3, { nats: { ...options(), dataOn: 0 } }));
    await scene.suite.bed.kube.apply(natsSecrets(scene.namespace));
    const raft = await scene.raftCluster();
    await scene.operator();
    await raft.conditionIs('Ready', finding);
    if (isReadable) {
      await raft.apply({ removal: { mode: 'Observe' } });
      await raft.conditionIs('Ready', { status: 'True', reason: 'Healthy', message: finding.message });
      await raft.apply({ removal: { mode: 'Automatic' } });
      await raft.conditionIs('Ready', finding);
    }

    await store.scaleTo(2);
    await store.allReady(2);
    await scene.pollsLater(3);
    expect(raft.status.conditions).toContainEqual(
      expect.objectContaining({ reason: finding.reason, message: expect.stringMatching(finding.message) }),
    );
    expect(store.evacuated).toEqual([]);
    scene.expectDeletes([]);
  });
}
