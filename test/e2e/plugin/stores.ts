/** For each store: `init | kubectl apply -f -` reaches Ready, and `status` finds the voter of a pod that was scaled away. */
import { expect } from '@jest/globals';

import { certificate } from '../../ports/self-signed.ts';
import { arcChart } from '../../testbed/arc-chart.ts';
import { WeaviateData } from '../../testbed/weaviate-data.ts';
import { weaviateCluster } from '../../testbed/weaviate-cluster.ts';
import { addBitnamiImage, bitnamiRelease } from '../charts/etcd.ts';
import { openBaoManifests, openBaoToken } from '../charts/openbao.ts';
import { rqliteRelease } from '../charts/rqlite.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { Scene } from '../harness/scene.ts';
import { operatorToken } from '../harness/stores/vault-store.ts';
import { credentials, secret } from './charts.ts';
import { User } from './user.ts';

const observe = { removal: { mode: 'Observe' } };
const oneDead = '1 dead voter. One more failure breaks quorum.';

async function expectDeadVoter(user: User, name: string, flags = ''): Promise<void> {
  await user.scale(name, 2);
  const { members, ...counts } = await user.report(`sts/${name} ${flags}`, oneDead);
  expect(counts).toMatchObject({ verdict: 'findings', voters: 3, liveVoters: 2, deadVoters: 1, faultTolerance: 0 });
  expect(members.map(({ pod, state }) => `${pod} ${state}`)).toEqual([
    `${name}-0 live`,
    `${name}-1 live`,
    `${name}-2 dead`,
  ]);
}

export async function arc(user: User): Promise<void> {
  const [writer, reader] = ['demo-arc-enterprise-writer', 'demo-arc-enterprise-reader'];
  const [name, tokenSecret] = ['demo-arc-enterprise', 'demo-arc-enterprise-bootstrap-token'];
  const shape = { generation: 'A', writers: 3, readers: 2, compactor: false } as const;
  const readerEnv = { ARC_CLUSTER_NODE_ID: '$(POD_NAME).query' };
  await user.apply([
    secret(tokenSecret, { 'bootstrap-token': 'canary-arc-token-of-at-least-32-characters' }),
    ...arcChart({ namespace: user.namespace, name, tokenSecret, readerEnv, ...shape }),
  ]);
  await Promise.all([user.ready(writer, 3), user.ready(reader, 2)]);
  await user.report(`sts/${writer}`, 'Healthy. Tolerates 2 pod failures.');
  // Whichever role is named, the writers come first.
  expect(await user.initAndApply(`sts/${reader}`, writer)).toEqual({
    store: { type: 'Arc' },
    members: [{ statefulSet: writer }, { statefulSet: reader, memberId: '{pod}.query' }],
    admin: { tokenSecretRef: { name: tokenSecret, key: 'bootstrap-token' } },
    ...observe,
  });
  await user.scale(reader, 1);
  const { members } = await user.report(`sts/${writer}`, '1 dead voter. Tolerates 1 pod failure.');
  expect(members[1]).toMatchObject({ name: `${reader}-1.query`, pod: `${reader}-1`, state: 'dead' });
  const scan = await user.until('kubectl raft scan --use-secrets', '1 dead voter');
  expect(scan.stdout).toMatch(
    /^NAME +STORE +VOTERS +LIVE +DEAD +TOLERANCE +STATUS\n\S+writer +Arc +5 +4 +1 +1 +1 dead voter\..*\n\n/,
  );
  expect(user.sentTo('')).not.toContain('canary-license');
}

export async function etcdWithTls(user: User): Promise<void> {
  const domain = `etcd-headless.${user.namespace}.svc.cluster.local`;
  const ca = certificate();
  const { cert, key } = certificate({ name: `*.${domain}`, commonName: '', issuer: ca });
  const files = { 'cert.pem': cert, 'key.pem': key, 'ca.crt': ca.cert };
  await addBitnamiImage(user.site.bed);
  await user.apply([secret('etcd-certs', files), ...bitnamiRelease(user.namespace, 3, 'etcd-certs')]);
  await user.ready('etcd', 3);
  await user.report('sts/etcd', 'Healthy.');
  expect(await user.initAndApply('sts/etcd', 'etcd')).toMatchObject({
    admin: {
      scheme: 'HTTPS',
      caSecretRef: { name: 'etcd-certs', key: 'ca.crt' },
      serverName: `{pod}.${domain}`,
      clientCertificateSecretRef: { name: 'etcd-certs', certificateKey: 'cert.pem', privateKeyKey: 'key.pem' },
      passwordSecretRef: { name: 'etcd', key: 'etcd-root-password' },
    },
  });
  await expectDeadVoter(user, 'etcd');
  const wrongName = await user.run('kubectl raft status sts/etcd --server-name=other.example.com');
  expect(wrongName).toMatchObject({ code: 2, stdout: expect.stringContaining('Set --server-name to') });
  const scan = await user.run('kubectl raft scan');
  expect(scan).toMatchObject({ code: 2, stdout: expect.stringContaining('--use-secrets') });
}

export async function rqlite(user: User): Promise<void> {
  const app = { username: 'app', password: 'canary-application-password', perms: ['all'] };
  await user.apply(rqliteRelease(user.namespace, 3, [app]));
  user.keepSecret(credentials.rqlite);
  await user.ready('rqlite', 3);
  await user.report('sts/rqlite', 'Healthy.');
  expect(await user.initAndApply('sts/rqlite', 'rqlite')).toEqual({
    store: { type: 'Rqlite' },
    members: [{ statefulSet: 'rqlite' }],
    admin: { passwordSecretRef: { name: 'rqlite-internal', key: 'rqlitePassword' } },
    ...observe,
  });
  await expectDeadVoter(user, 'rqlite');

  // `init` would keep the settings of an existing RaftCluster.
  await user.run('kubectl delete raft rqlite', user.asAdmin);
  // The pods do not reference this Secret, so another value in it must reach neither them nor the manifest.
  await user.apply([secret('rqlite-internal', { rqlitePassword: 'canary-of-another-tenant' })]);
  const init = await user.run('kubectl raft init sts/rqlite');
  expect(init).toMatchObject({ code: 2, stderr: expect.stringContaining('pass --password-secret') });
  expect(init.stdout).not.toContain('rqlite-internal');
  expectSafe(user.sentTo('')).not.toContain(btoa('_system_rqlite:canary-of-another-tenant'));
  expect(user.sentTo('')).toContain(btoa(`_system_rqlite:${credentials.rqlite}`));
}

export async function openBao(user: User): Promise<void> {
  await user.apply([openBaoToken, ...openBaoManifests(user.namespace)]);
  await user.ready('openbao', 3);
  await withNamedToken(user, {
    type: 'OpenBao',
    set: 'openbao',
    secret: 'openbao-operator',
    token: credentials.openbao,
  });

  // Only the operator logs in through Kubernetes.
  const admin = { tokenSecretRef: null, kubernetesAuth: { role: 'raft', serviceAccountRef: { name: 'default' } } };
  await user.run(`kubectl patch raft openbao --type=merge -p '${JSON.stringify({ spec: { admin } })}'`, user.asAdmin);
  await user.until('kubectl raft check', 'The operator cannot create serviceaccounts/token default', user.asAdmin);
  await user.until('kubectl raft status openbao', 'AdminUnauthorized');
}

export async function vault(user: User): Promise<void> {
  const steps = async (scene: Scene) => {
    await scene.store(3);
    const store = { type: 'Vault', set: 'arc', secret: operatorToken.secret, token: operatorToken.id };
    await withNamedToken(await User.in(user.site, scene.namespace), store);
  };
  // A scene creates its namespace.
  await Scene.run(user.site.suite, `${user.namespace}-server`, {
    title: 'plugin',
    run: steps,
    store: 'vault',
    skipsSnapshots: true,
  });
}

async function withNamedToken(user: User, store: Readonly<Record<'type' | 'set' | 'secret' | 'token', string>>) {
  const { type, set, secret: name, token } = store;
  user.keepSecret(token);
  await user.report(`sts/${set} --token-secret ${name}`, 'Healthy.');
  const unverified = await user.run(`kubectl raft init sts/${set}`);
  expect(unverified).toMatchObject({ code: 2, stderr: expect.stringContaining('--token-secret') });
  expect(await user.initAndApply(`sts/${set} --token-secret=${name}`, set)).toEqual({
    store: { type },
    members: [{ statefulSet: set }],
    admin: { tokenSecretRef: { name, key: 'token' } },
    ...observe,
  });
  const file = user.site.bed.run.file(`${user.namespace}.token`, `${token}\n`);
  await expectDeadVoter(user, set, `--token-file ${file}`);
  const { stderr } = await user.run(`kubectl raft status sts/${set} --token-secret ${name}`);
  expect(stderr).toContain(
    `using the token in key token of Secret ${name}. Each query renews the token, which is a write`,
  );
  expect((await user.run('kubectl raft scan')).stdout).toMatch(new RegExp(`^${set} +${type} `, 'm'));
}

export async function weaviate(user: User): Promise<void> {
  const basicAuthSecret = 'weaviate-cluster-api-basic-auth';
  await user.apply([
    secret(basicAuthSecret, { username: 'cluster', password: credentials.weaviate }),
    ...weaviateCluster({ namespace: user.namespace, name: 'weaviate', replicas: 3, basicAuthSecret }),
  ]);
  await user.ready('weaviate', 3);
  await user.report('sts/weaviate', 'Healthy.');
  expect(await user.initAndApply('sts/weaviate', 'weaviate')).toEqual({
    store: { type: 'Weaviate' },
    members: [{ statefulSet: 'weaviate' }],
    admin: { passwordSecretRef: { name: basicAuthSecret, key: 'password', usernameKey: 'username' } },
    ...observe,
  });
  const preview = 'kubectl raft status sts/weaviate --replicas=2';
  expect((await user.until(preview, 'Scaling weaviate to 2 keeps quorum.')).code).toBe(0);
  await new WeaviateData(() => user.addressOf('weaviate-0')).writeCollection('Article', 30);
  const risky = await user.until(preview, 'Scaling weaviate to 2 keeps quorum, but puts data at risk.');
  expect(risky).toMatchObject({ code: 1, stdout: expect.stringContaining('weaviate-2 holds 1 shard.') });
  await expectDeadVoter(user, 'weaviate');
  await user.until('kubectl raft status sts/weaviate', 'Removing weaviate-2 could destroy data');
}
