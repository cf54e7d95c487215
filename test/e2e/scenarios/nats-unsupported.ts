import { expect } from '@jest/globals';

import { jwtSettings } from '../../testbed/nats-jwt.ts';
import { natsSecrets } from '../../testbed/nats-accounts.ts';
import { asNats } from '../harness/nats-store.ts';
import type { Scenario } from '../harness/scenario.ts';
import { scenario } from '../harness/scenario.ts';
import type { StoreOptions } from '../harness/store.ts';

export const natsWithoutJetStream = unsupported('JetStream is off', () => ({ jetStream: false }), {
  reason: 'NotClustered',
  message: /JetStream is not enabled.*config\.jetstream\.enabled/,
});

export const natsWithoutClustering = unsupported('clustering is off', () => ({ clustered: false }), {
  reason: 'NotClustered',
  message: /JetStream is not clustered.*config\.cluster\.enabled/,
});

export const natsWithJwt = unsupported('JWT accounts', () => ({ accounts: 'none', extraConfig: jwtSettings() }), {
  reason: 'StoreUnsupported',
  message: /JWT accounts/,
});

export const natsWithGateway = unsupported('a gateway', () => ({ extraConfig: 'gateway: { name: arc, port: 7222 }' }), {
  reason: 'StoreUnsupported',
  message: /superclusters.*gateway/,
});

/** The servers hold no stream and the mode is Automatic, so only the setup keeps the dead one from being removed. */
function unsupported(
  title: string,
  options: () => StoreOptions['nats'],
  finding: { readonly reason: string; readonly message: RegExp },
): Scenario {
  return scenario(`unsupported: ${title}`, async (scene) => {
    const store = asNats(await scene.store(3, { nats: { ...options(), dataOn: 0 } }));
    await scene.suite.bed.kube.apply(natsSecrets(scene.namespace));
    const raft = await scene.raftCluster();
    await scene.operator();
    await raft.conditionIs('Ready', finding);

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
