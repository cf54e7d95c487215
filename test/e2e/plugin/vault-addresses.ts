/** Real Vault whose members have random IDs and the IP addresses of their pods. Printed commands are run unchanged. */
import { expect } from '@jest/globals';

import { commandsIn } from '../charts/journey.ts';
import { VaultAdmin } from '../charts/vault-admin.ts';
import { vaultManifests } from '../charts/vault.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { Runbook } from '../harness/users/runbook.ts';
import type { User } from './user.ts';

export async function withIpAddresses(user: User): Promise<void> {
  const admin = new VaultAdmin(user);
  const values = { VAULT_CLUSTER_ADDR: 'https://$(POD_IP):8201' };
  // As in OpenBao's chart, only the first pod exists until it is initialized and unsealed.
  await user.apply(vaultManifests({ replicas: 5, podManagementPolicy: 'OrderedReady', values }));
  await admin.start(5);
  await admin.node.call('POST', 'sys/mounts/secret', { type: 'kv' });
  await admin.node.call('POST', 'secret/key', { value: 'kept' });
  const idOf = async (pod: string) =>
    (await admin.node.servers()).find(({ address }) => address === `${user.addressOf(pod)}:8201`)?.node_id;
  const ids = await Promise.all([0, 1, 2, 3, 4].map(async (ordinal) => idOf(`vault-${ordinal}`)));
  const field = (path: string) => `kubectl get raft vault -o 'jsonpath={.status.${path}}'`;

  // Neither program sees the last two pods.
  await user.scale('vault', 3);
  await admin.createToken('kubectl raft init sts/vault');
  const direct = 'kubectl raft status sts/vault --token-secret=vault-operator';
  const { members } = await user.report('sts/vault --token-secret=vault-operator', '2 members unknown.');
  expect(members.filter(({ state }) => state === 'live').map(({ id, pod }) => [pod, id])).toEqual(
    [0, 1, 2].map((ordinal) => [`vault-${ordinal}`, ids[ordinal]]),
  );
  const { stdout } = await user.until(`${direct} -o wide`, `remove-peer ${ids[4]}`);
  for (const step of ['autopilot state', `remove-peer ${ids[4]}`])
    await admin.succeed(`echo "$VAULT_TOKEN" | ${commandsIn(stdout).find((command) => command.includes(step))}`);

  await admin.succeed(
    `kubectl patch raft vault --type=merge -p '{"spec":{"removal":{"mode":"Automatic","delay":"10s"}}}'`,
  );
  await user.until(field('voters'), /^4$/);
  const report = await user.until('kubectl raft status vault', '"decommission"');
  await admin.succeed(String(commandsIn(report.stdout).find((command) => command.includes('"decommission"'))));
  await user.until('kubectl raft status vault', 'Healthy. Tolerates 1 pod failure.');

  // The new pod has another address, to which Vault does not send its log.
  await admin.succeed('kubectl delete pod vault-2');
  await user.until(direct, 'It may belong to vault-2, so do not remove it.');
  await admin.unseal('vault-2');
  await user.until(direct, 'The address of vault-2 has changed');
  await user.until(field(`members[?(@.id=="${ids[2]}")]`), /"live":false.*"name":"vault-2"/);

  await user.scale('vault', 2);
  await user.until(field('voters'), /^2$/);
  expect((await admin.node.servers()).map(({ node_id }) => node_id)).toEqual(ids.slice(0, 2));
  expect(await admin.node.call('GET', 'secret/key')).toMatchObject({ data: { value: 'kept' } });
}

/** First one pod moves, and then all do. */
export async function withNewIpAddresses(user: User): Promise<void> {
  const admin = new VaultAdmin(user);
  const pods = ['vault-0', 'vault-1', 'vault-2'];
  const advertise = async (host: string) =>
    admin.succeed(`kubectl set env sts/vault 'VAULT_CLUSTER_ADDR=https://${host}:8201'`);
  const direct = 'kubectl raft status sts/vault --token-secret=vault-token';
  const expectWhole = async () => {
    await user.until(direct, /Healthy\.[^]*Voters 3, live 3/);
    expectSafe(await admin.node.call('GET', 'secret/key')).toMatchObject({ data: { value: 'kept' } });
  };
  user.allowChanges();
  await user.apply(vaultManifests({ values: { VAULT_CLUSTER_ADDR: 'https://$(POD_IP):8201' } }));
  await admin.start(3);
  await admin.node.call('POST', 'sys/mounts/secret', { type: 'kv' });
  await admin.node.call('POST', 'secret/key', { value: 'kept' });
  await admin.tokenFlag();

  await admin.succeed('kubectl delete pod vault-2');
  await admin.unseal('vault-2');
  const [removal, replacement] = commandsIn((await user.until(direct, 'The address of vault-2 has changed')).stdout);
  await advertise('$(HOSTNAME).vault-internal');
  await admin.succeed(`echo "$VAULT_TOKEN" | ${removal}`);
  await admin.succeed(`${replacement} --no-backup --yes --no-wait`);
  await admin.join('vault-2');
  await expectWhole();

  await advertise('$(POD_IP)');
  await admin.succeed(`kubectl delete pod ${pods.join(' ')}`);
  for (const pod of pods) await admin.unseal(pod);
  await user.until(direct, 'advertise DNS names, and recover the store');
  await advertise('$(HOSTNAME).vault-internal');
  await admin.succeed(`kubectl delete pod ${pods.join(' ')}`);
  await user.until(direct, /[Ss]ealed: vault-0, vault-1, vault-2/);
  const place = { suite: user.site.suite, namespace: user.namespace };
  const runbook = new Runbook(place, 'docs/runbooks/recover-vault.md', `raft= survivors='${pods.join(' ')}' lost=`);
  await runbook.follow(1, 2, 3, 4, 5);
  for (const pod of pods) await admin.unseal(pod);
  await runbook.follow(6, 7);
  await expectWhole();
}
