import { expect } from '@jest/globals';

import type { KubeObject } from '../../testbed/kube-object.ts';
import { NATS_ACCOUNTS, NATS_SECRETS, testUserOf } from '../../testbed/nats-accounts.ts';
import { calloutSettings } from '../../testbed/nats-jwt.ts';
import { healthyNats, onNats } from '../harness/stores/nats-scenario.ts';
import { scenario } from '../harness/scenario.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';

const { system, accounts } = NATS_SECRETS;
const wrong = 'canary-nats-wrong-6Lm4';
const forbidden = { status: 'True', reason: 'AdminForbidden', message: /remove members.*system account/ } as const;

export const natsWrongUsers = onNats(
  '2.15',
  'credentials: wrong users are corrected in their Secrets',
  async (scene) => {
    const { store, raft } = await healthyNats(scene, 4);
    scene.keepSecret(wrong);
    scene.skipTimings();
    const { user: username, password } = testUserOf('ORDERS');
    const systemUsers = {
      'wrong-password': { ...system.data, password: wrong },
      'other-account': { username, password },
    };
    for (const [name, data] of Object.entries(systemUsers)) {
      await setSecret(scene, name, data);
      await raft.apply({ admin: { passwordSecretRef: { name } } });
      await raft.conditionIs('Stalled', forbidden);
      await raft.conditionIs('QuorumHealthy', { status: 'True' });
      await setSecret(scene, name, system.data);
      await raft.settledAs({ voters: ids(4) }, store);
    }

    await setSecret(scene, accounts.name, { ...accounts.data, 'raftcluster-billing': wrong });
    await raft.apply({});
    await store.scaleTo(3);
    await raft.verdictIs('arc-3', 'Blocked', 'DataAtRisk', /account BILLING cannot be listed.*accountUsersSecretRef/);
    expect(store.evacuated).toEqual([]);
    await setSecret(scene, accounts.name, accounts.data);
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    scene.expectDeletes([{ member: 'arc-3', status: 200 }]);
  },
);

export const natsMissingPermission = scenario('credentials: a missing permission is granted in NATS', async (scene) => {
  const { store, raft } = await healthyNats(scene, 3, { dataOn: 0 });
  scene.skipTimings();
  const { kube } = scene.suite.bed;
  const configMap = { apiVersion: 'v1', kind: 'ConfigMap', namespace: scene.namespace, name: 'arc-config' };
  const { data } = await kube.get<KubeObject & { readonly data: { readonly 'nats.conf': string } }>(configMap);
  const rollOut = async (config: string) => {
    await kube.patch(configMap, { data: { 'nats.conf': config } });
    await store.restartAll();
    await store.allReady(3);
  };

  await rollOut(data['nats.conf'].replace('$JS.API.SERVER.EVACUATE', '$JS.API.INFO'));
  await raft.conditionIs('Stalled', { ...forbidden, message: /\$JS\.API\.SERVER\.EVACUATE/ });
  await store.scaleTo(2);
  await raft.verdictIs('arc-2', 'Blocked', 'AdminForbidden');
  await store.scaleTo(3);
  scene.expectDeletes([]);

  await rollOut(data['nats.conf']);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  await store.scaleTo(2);
  await raft.settledAs({ voters: ids(2), tolerance: 0 }, store);
  scene.expectDeletes([{ member: 'arc-2', status: 200 }]);
});

async function setSecret({ suite, namespace }: Scene, name: string, stringData: object): Promise<void> {
  await suite.bed.kube.apply([{ apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace }, stringData }]);
}

export const natsAuthCallout = onNats('2.15', 'credentials: users in auth_users bypass auth callout', async (scene) => {
  const own = NATS_ACCOUNTS.map((account) => testUserOf(account).user);
  const extraConfig = calloutSettings([system.data.username, ...Object.keys(accounts.data), ...own]);
  const { store, raft } = await healthyNats(scene, 4, { extraConfig });
  scene.skipTimings();
  await store.scaleTo(3);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  scene.expectDeletes([{ member: 'arc-3', status: 200 }]);
});
