import { expect } from '@jest/globals';

import { NATS_TLS } from '../../testbed/nats-cluster.ts';
import { healthyNats, onNats } from '../harness/stores/nats-scenario.ts';
import type { HealthyNats } from '../harness/stores/nats-scenario.ts';
import { natsAdmin } from '../harness/stores/nats-store.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import type { StoreOptions } from '../harness/stores/store.ts';

type Admin = Record<string, unknown>;

/**
 * Wrong fields of `spec.admin`, and the message that they cause. A timeout may be transient, so its verdict is Waiting.
 */
type Mistake = readonly [wrong: Admin, message: RegExp, verdict?: 'Waiting'];

const noGreeting = /no greeting\. If it has handshake_first, set spec\.admin\.nats\.tls to HandshakeFirst/;
const noTls = { caSecretRef: undefined, serverName: undefined };
const unknownCa: Mistake = [{ caSecretRef: undefined }, /Set spec\.admin\.caSecretRef to the CA/];
const wrongName: Mistake = [{ serverName: 'other.test' }, /Set spec\.admin\.serverName to a name/];

export const natsClientTls = onNats('2.15', 'TLS: on the client port only', async (scene) => {
  const options = { tls: 'client' } as const;
  const healthy = await healthyNats(scene, 4, options);
  await expectUnreadable(healthy, natsAdmin(options), [[{ scheme: 'HTTPS' }, /Set spec\.admin\.scheme to HTTP\b/]]);
  await scaleDownDespite(scene, healthy, natsAdmin(options), [
    [{ ...noTls, ...clientPort('Disabled') }, /requires TLS\. Set spec\.admin\.nats\.tls to Enabled/],
    [clientPort('HandshakeFirst'), /to Enabled if the server has TLS without handshake_first/],
    unknownCa,
    wrongName,
  ]);
});

export const natsMutualTls = onNats('2.15', 'TLS: on both ports, with a client certificate', async (scene) => {
  const options: StoreOptions['nats'] = { tls: 'both', verifyClients: true };
  const admin = {
    ...natsAdmin(options),
    ...clientPort(undefined),
    clientCertificateSecretRef: { name: NATS_TLS.secret },
  };
  const healthy = await healthyNats(scene, 4, options, { admin });
  await expectUnreadable(healthy, admin, [
    [{ scheme: 'HTTP', ...clientPort('Enabled') }, /Set spec\.admin\.scheme to HTTPS/],
    unknownCa,
    wrongName,
  ]);
  await scaleDownDespite(scene, healthy, admin, [
    [{ clientCertificateSecretRef: undefined }, /Set spec\.admin\.clientCertificateSecretRef/],
  ]);
});

export const natsHandshakeFirst = onNats('2.15', 'TLS: with the handshake first', async (scene) => {
  const options = { tls: 'client', handshakeFirst: true } as const;
  await scaleDownDespite(scene, await healthyNats(scene, 4, options), natsAdmin(options), [
    [clientPort('Enabled'), noGreeting, 'Waiting'],
    [{ ...noTls, ...clientPort('Disabled') }, noGreeting, 'Waiting'],
  ]);
});

export const natsWithoutTls = onNats('2.15', 'TLS: configured for a server that has none', async (scene) => {
  await scaleDownDespite(scene, await healthyNats(scene, 4), natsAdmin(), [
    [clientPort('Enabled'), /does not use TLS on this port\. Set spec\.admin\.nats\.tls to Disabled/],
  ]);
});

function clientPort(tls: 'Disabled' | 'Enabled' | 'HandshakeFirst' | undefined): Admin {
  return { nats: Object.assign({}, natsAdmin()['nats'], { tls }) };
}

/** Mistakes about the monitor port are reported immediately. */
async function expectUnreadable({ raft, store }: HealthyNats, admin: Admin, mistakes: readonly Mistake[]) {
  for (const [wrong, message] of mistakes) {
    await raft.apply({ admin: { ...admin, ...wrong } });
    await raft.conditionIs('QuorumHealthy', { status: 'Unknown', message });
  }
  await raft.apply({ admin });
  await raft.settledAs({ voters: ids(4) }, store);
}

/** Scales 4→3. The first mistake about the client port is reported before that, and each one blocks the removal. */
async function scaleDownDespite(
  scene: Scene,
  { raft, store }: HealthyNats,
  admin: Admin,
  mistakes: readonly Mistake[],
) {
  scene.skipTimings();
  for (const [wrong, message, verdict = 'Blocked'] of mistakes) {
    await raft.apply({ admin: { ...admin, ...wrong } });
    await raft.conditionIs('Ready', { message });
    await store.scaleTo(3);
    await raft.verdictIs('arc-3', verdict, 'DataAtRisk', message);
  }
  expect(store.evacuated).toEqual([]);
  scene.expectDeletes([]);

  await raft.apply({ admin });
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  expect(store.evacuated).toEqual(['arc-3']);
  scene.expectDeletes([{ member: 'arc-3', status: 200 }]);
  expect(scene.requests.filter(({ method, tokenPresent }) => method === 'GET' && tokenPresent)).toEqual([]);
}
