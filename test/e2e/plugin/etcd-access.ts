/** Installations of etcd that the plugin cannot reach with the settings of their pod templates. */
import { expect } from '@jest/globals';

import { certificate } from '../../ports/self-signed.ts';
import { etcdCluster, etcdImage } from '../../testbed/etcd-cluster.ts';
import type { Manifest } from '../../testbed/kube-object.ts';
import { etcdVersion } from '../harness/run/etcd-version.ts';
import { credentials, secret } from './charts.ts';
import type { User } from './user.ts';

const readyMessage = `kubectl get raft/etcd -o 'jsonpath={.status.conditions[?(@.type=="Ready")]}'`;

/** As in Pixie: a script sets every flag, and each certificate has a Secret with keys that are named after it. */
export async function etcdWithHiddenTls(user: User): Promise<void> {
  const domain = `etcd.${user.namespace}.svc`;
  const ca = certificate();
  const roles = ['peer', 'server', 'etcd-client'];
  const secrets = roles.map((role) => {
    const { cert, key } = certificate({ name: `*.${domain}`, commonName: role, issuer: ca });
    return secret(`${role}-tls-certs`, { [`${role}.crt`]: cert, [`${role}.key`]: key, [`${role}-ca.crt`]: ca.cert });
  });
  await user.apply([...secrets, ...startedByScript(user.namespace, roles)]);
  await user.ready('etcd', 3);
  await user.until('kubectl raft scan', /TLS fails[^]*Pass --use-secrets/);
  await user.until('kubectl raft scan --use-secrets', 'Healthy.');
  await user.until(
    'kubectl raft status sts/etcd --client-cert-secret=peer-tls-certs --ca-secret=peer-tls-certs',
    'Healthy.',
  );
  expect(await user.initAndApply('sts/etcd', 'etcd')).toMatchObject({
    admin: {
      scheme: 'HTTPS',
      serverName: `{pod}.${domain}`,
      caSecretRef: { name: 'peer-tls-certs', key: 'peer-ca.crt' },
      clientCertificateSecretRef: {
        name: 'etcd-client-tls-certs',
        certificateKey: 'etcd-client.crt',
        privateKeyKey: 'etcd-client.key',
      },
    },
  });
  const restart = await user.run('kubectl raft restart sts/etcd --pod=etcd-2 --yes', user.asAdmin);
  expect(restart).toMatchObject({ code: 0 });
}

function startedByScript(namespace: string, roles: readonly string[]): readonly Manifest[] {
  const hostOf = (pod: string) => `${pod}.etcd.${namespace}.svc.cluster.local`;
  const script = [
    'exec etcd --name="$HOSTNAME" --unsafe-no-fsync',
    `--initial-cluster=${[0, 1, 2].map((ordinal) => `etcd-${ordinal}=http://${hostOf(`etcd-${ordinal}`)}:2380`).join(',')}`,
    `--initial-advertise-peer-urls="http://${hostOf('$HOSTNAME')}:2380" --listen-peer-urls="http://$POD_IP:2380"`,
    '--listen-client-urls="https://$POD_IP:2379" --advertise-client-urls="https://$POD_IP:2379"',
    '--client-cert-auth --trusted-ca-file="$TLS/server-ca.crt" --cert-file="$TLS/server.crt" --key-file="$TLS/server.key"',
  ].join(' ');
  const container = {
    name: 'etcd',
    image: etcdImage(etcdVersion),
    command: ['/bin/sh', '/scripts/start.sh'],
    ports: [{ name: 'client', containerPort: 2379 }],
    env: [
      { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
      // The test bed translates a path only in the pod template.
      { name: 'TLS', value: '/tls/server' },
      { name: 'ETCD_DATA_DIR', value: '/data/etcd' },
    ],
    volumeMounts: [
      ...['data', 'scripts'].map((name) => ({ name, mountPath: `/${name}` })),
      ...roles.map((name) => ({ name, mountPath: `/tls/${name}` })),
    ],
  };
  const volumes = [
    { name: 'scripts', configMap: { name: 'scripts' } },
    ...roles.map((name) => ({ name, secret: { secretName: `${name}-tls-certs` } })),
  ];
  const template = { metadata: { labels: { app: 'etcd' } }, spec: { containers: [container], volumes } };
  return [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'scripts' }, data: { 'start.sh': script } },
    ...etcdCluster({ namespace, name: 'etcd', replicas: 3 }).map((each) =>
      each.kind === 'StatefulSet' ? Object.assign({}, each, { spec: { ...(each['spec'] as object), template } }) : each,
    ),
  ];
}

/** As in Kamaji: every certificate has a common name, and root has no password. The remedy is that of the store's page. */
export async function etcdWithCommonName(user: User): Promise<void> {
  const { namespace, asAdmin } = user;
  const ca = certificate();
  const server = certificate({ name: `etcd.${namespace}.svc.cluster.local`, commonName: 'root', issuer: ca });
  const client = certificate({ commonName: '', issuer: ca });
  await user.apply([
    secret('etcd-certs', { 'tls.crt': server.cert, 'tls.key': server.key, 'ca.crt': ca.cert }),
    secret('client', { 'client.pem': client.cert, 'client-key.pem': client.key }),
    secret('login', { username: 'operator', password: credentials.etcd }),
    ...etcdCluster({
      namespace,
      name: 'etcd',
      replicas: 1,
      version: etcdVersion,
      startup: 'fixedList',
      tlsSecret: 'etcd-certs',
    }),
  ]);
  await user.ready('etcd', 1);
  const etcdctl = async (args: string) =>
    expect(await user.run(`kubectl exec etcd-0 -- etcdctl ${args}`, asAdmin)).toMatchObject({ code: 0 });
  for (const args of ['user add --no-password root', 'user grant-role root root', 'auth enable']) await etcdctl(args);

  const { stdout } = await user.until('kubectl raft status sts/etcd', 'Secret etcd-certs has a common name');
  expect(stdout).toContain('without a common name in --client-cert-secret, and a password in --password-secret');
  await user.site.operator();
  await user.run('kubectl raft init sts/etcd | kubectl apply -f -', asAdmin);
  await user.until(
    readyMessage,
    /without a common name in spec\.admin\.clientCertificateSecretRef.*AdminUnauthorized/,
    asAdmin,
  );

  await etcdctl(`user add operator:${credentials.etcd}`);
  await etcdctl('user grant-role operator root');
  const [advised = ''] = /kubectl raft status .*=NAME/.exec(stdout) ?? [];
  await user.until(advised.replace('NAME', 'client').replace('NAME', 'login'), 'Healthy.');
  await user.run(
    'kubectl raft init sts/etcd --client-cert-secret=client --password-secret=login | kubectl apply -f -',
    asAdmin,
  );
  await user.until(readyMessage, '"status":"True"', asAdmin);
}

/** As etcd-druid configures it by default. */
export async function etcdWithoutGateway(user: User): Promise<void> {
  const { namespace, asAdmin } = user;
  const flags = ['--enable-grpc-gateway=false'];
  await user.apply(
    etcdCluster({ namespace, name: 'etcd', replicas: 1, version: etcdVersion, startup: 'fixedList', flags }),
  );
  await user.ready('etcd', 1);
  const advice = 'The JSON gateway of etcd is off, or on another port. Set --enable-grpc-gateway=true';
  for (const command of ['scan', 'status sts/etcd'])
    expect((await user.until(`kubectl raft ${command}`, advice)).code).toBe(2);
  await user.site.operator();
  const init = await user.run('kubectl raft init sts/etcd | kubectl apply -f -', asAdmin);
  expect(init.stderr).toContain(advice);
  expect((await user.until(readyMessage, advice, asAdmin)).stdout).toContain('StoreUnsupported');
}
