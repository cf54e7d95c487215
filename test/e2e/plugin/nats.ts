/** The plugin on real NATS servers. Every scene reads its streams back when it ends. */
import { expect } from '@jest/globals';

import type { Manifest } from '../../testbed/kube-object.ts';
import { NATS_SECRETS } from '../../testbed/nats-accounts.ts';
import { natsChart } from '../../testbed/nats-chart.ts';
import { NATS_TLS, natsCluster } from '../../testbed/nats-cluster.ts';
import { asNats } from '../harness/stores/nats-store.ts';
import type { NatsStore } from '../harness/stores/nats-store.ts';
import { Scene } from '../harness/scene.ts';
import type { StoreOptions } from '../harness/stores/store.ts';
import { User } from './user.ts';

const status = 'kubectl raft status sts/arc';
const base = { store: { type: 'Nats' }, members: [{ statefulSet: 'arc' }], removal: { mode: 'Observe' } };
const passwords = [NATS_SECRETS.system.data.password, ...Object.values(NATS_SECRETS.accounts.data)];

/** Runs `steps` on three healthy servers without streams. */
async function withServers(
  { site, namespace }: User,
  nats: StoreOptions['nats'],
  steps: (user: User, store: NatsStore) => Promise<void>,
): Promise<void> {
  const inScene = async (scene: Scene) => {
    const store = asNats(await scene.store(3, { nats: { ...nats, dataOn: 0 } }));
    const user = await User.in(site, scene.namespace);
    user.keepSecret(...passwords);
    await steps(user, store);
  };
  // A scene creates its namespace.
  await Scene.run(site.suite, `${namespace}-server`, {
    title: 'plugin',
    run: inScene,
    store: 'nats',
    skipsSnapshots: true,
  });
}

async function bringBack(user: User, store: NatsStore): Promise<void> {
  await user.scale('arc', 3);
  await store.allCurrent();
}

export async function anonymousNats(owner: User): Promise<void> {
  await withServers(owner, { accounts: 'none' }, async (user, store) => {
    // SIGKILL would make 2.11 delete a stream that was just created and updated (docs/stores/nats.md#limitations).
    user.site.bed.agent.ungraceful(user.namespace, false);
    await user.until('kubectl raft scan', /^arc +NATS +3 +3 +0 +1 +Healthy\./m);
    expect(await user.initAndApply('sts/arc', 'arc')).toEqual(base);
    expect((await user.run('kubectl raft init sts/arc')).stderr).toMatch(
      /Automatic mode needs a user|removes no member on NATS 2\.10/,
    );
    expect((await user.until(`${status} --replicas=2`, 'Scaling arc to 2 keeps quorum.')).code).toBe(0);

    await Promise.all([store.data.add({ name: 'AUDIT', on: [2] }), store.data.add({ name: 'LOGS', on: [0] })]);
    const preview = await user.until(`${status} --replicas=2`, 'Scaling arc to 2 keeps quorum, but puts data at risk.');
    expect(preview.code).toBe(1);
    expect(preview.stdout).toMatch(/There is room for planned scaling: arc-0 .* Its limit is 1 GiB/);
    expect(preview.stdout).toMatch(
      /would have no running replica: \S*AUDIT.*\n.*spec\.replicas[^]*\n +kubectl patch raft arc/,
    );

    await user.scale('arc', 2);
    const dead = await user.until(status, /may hold 1 stream that no responding member has: \S*AUDIT/);
    expect(dead).toMatchObject({ code: 1, stdout: expect.stringContaining('Do not remove a dead member by hand') });
    await bringBack(user, store);
  });
}

export async function natsWithAccounts(owner: User): Promise<void> {
  await withServers(owner, { serverNamePrefix: 'eu-' }, async (user, store) => {
    const { system, accounts } = NATS_SECRETS;
    await store.data.add({ name: 'INVOICES', account: 'BILLING', on: [2] });
    await user.scale('arc', 2);
    await user.until(status, /The streams of eu-arc-2 .* are unknown: .*BILLING.*--account-users-secret/);
    const hidden = /no responding member has: BILLING\WINVOICES/;
    await user.until(`${status} --account-users-secret=${accounts.name}`, hidden);
    // Longer than the operator waits for the health of a server.
    const { faults } = user.site.bed.agent.portForward;
    for (const pod of ['arc-0', 'arc-1']) faults.set(store.pod(pod), { delay: 600 });
    const slow = await user.until(`${status} --account-users-secret=${accounts.name}`, hidden);
    expect(slow.stdout).not.toContain('Not yet current');
    for (const pod of ['arc-0', 'arc-1']) faults.delete(store.pod(pod));
    await bringBack(user, store);

    const wrong = await user.run(`kubectl raft init sts/arc --password-secret=${system.name} --username=test-orders`);
    expect(wrong).toMatchObject({ code: 2, stderr: expect.stringContaining('rejected the login of user test-orders') });
    const flags = `--password-secret=${system.name} --account-users-secret=${accounts.name}`;
    expect(await user.initAndApply(`sts/arc ${flags}`, 'arc')).toEqual({
      ...base,
      members: [{ statefulSet: 'arc', memberId: 'eu-{pod}' }],
      admin: {
        passwordSecretRef: { name: system.name, key: 'password', usernameKey: 'username' },
        nats: { accountUsersSecretRef: { name: accounts.name } },
      },
    });
    await user.until(
      'kubectl raft check',
      /access to credentials: Granted.*\n.*account users: .* has 2 users/,
      user.asAdmin,
    );

    await user.scale('arc', 2);
    expect((await user.until(status, hidden)).stderr).toContain(`using the account users in Secret ${accounts.name}`);
    await user.until('kubectl raft scan -o json', 'Its RaftCluster references account users. Pass --use-secrets');
    await bringBack(user, store);

    const { stderr } = await user.run(`kubectl raft init sts/arc ${flags}`);
    const advised = /kubectl patch raft .*/.exec(stderr)?.[0] ?? 'false';
    expect(await user.run(advised, user.asAdmin)).toMatchObject({ code: 0 });
    await user.until('kubectl raft status arc', /Healthy\.[^]*mode Automatic/);
    const wrongTls = JSON.stringify({ spec: { admin: { nats: { tls: 'Enabled' } } } });
    await user.run(`kubectl patch raft arc --type merge -p '${wrongTls}'`, user.asAdmin);
    await user.until('kubectl raft check', /arc, client port: The operator cannot verify .* not use TLS/, user.asAdmin);

    const carriers = user.site.bed.agent.portForward.tunnels.filter(({ sent }) =>
      passwords.some((password) => Buffer.concat(sent).includes(password)),
    );
    expect(new Set(carriers.map(({ port }) => port))).toEqual(new Set([4222]));
  });
}

export function natsWithTls(nats: NonNullable<StoreOptions['nats']>, admin: object) {
  return async (owner: User): Promise<void> =>
    withServers(owner, { accounts: 'none', ...nats }, async (user, store) => {
      await user.report('sts/arc', 'Healthy.');
      expect(await user.initAndApply('sts/arc', 'arc')).toEqual({
        ...base,
        admin: { caSecretRef: { name: NATS_TLS.secret, key: 'ca.crt' }, serverName: NATS_TLS.serverName, ...admin },
      });
      const wrongName = await user.run('kubectl raft init sts/arc --server-name=other.example.com');
      expect(wrongName).toMatchObject({ code: 2, stderr: expect.stringContaining('--server-name') });
      await store.data.add({ name: 'AUDIT', on: [2] });
      await user.scale('arc', 2);
      await user.until(status, /no responding member has: \S*AUDIT/);
      await bringBack(user, store);
    });
}

export async function natsWithoutRaft(user: User): Promise<void> {
  const { namespace } = user;
  await user.apply([
    ...natsCluster({ namespace, name: 'core', replicas: 2, accounts: 'none', jetStream: false }),
    ...natsCluster({ namespace, name: 'single', replicas: 1, accounts: 'none', clustered: false }),
  ]);
  const neither = /(^(core|single) +NATS .* Does not run clustered JetStream\.\n){2}/m;
  expect((await user.until('kubectl raft scan', neither)).code).toBe(0);
  for (const [name, cause] of [['core', /JetStream is not enabled/] as const, ['single', /not clustered/] as const])
    expect(await user.run(`kubectl raft init sts/${name}`)).toMatchObject({
      code: 2,
      stdout: '',
      stderr: expect.stringMatching(cause),
    });
  expect(await user.run('kubectl raft restart sts/core --dry-run')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('no quorum to protect'),
  });
}

export async function natsWithWrongRoutes(user: User): Promise<void> {
  const manifests = JSON.stringify(natsChart(user.namespace, { replicas: 3 }));
  const wrong = `nats-headless.${user.namespace}.svc.cluster.invalid`;
  await user.apply(JSON.parse(manifests.replaceAll('nats-headless:6222', `${wrong}:6222`)) as Manifest[]);
  const error = new RegExp(`^.*\\n.*The log of nats-\\d show.*${wrong}`);
  await user.until('kubectl raft status sts/nats', error);
  // The pods have to run for a while before their wait counts as a lost peer.
  expect((await user.until('kubectl raft status sts/nats -o wide', 'cannot reach any peer')).code).not.toBe(0);
  await user.until('kubectl raft status sts/nats', error);
}
