/** `kubectl raft` through real kubectl. SHOW=1 prints every command with its output. */
import { afterAll, beforeAll, describe, test } from '@jest/globals';

import { ConcurrencyLimiter } from './harness/run/concurrency-limiter.ts';
import { runsAll } from './harness/run/selection.ts';
import { isOlder, isSelected } from './harness/run/store-versions.ts';
import { credentialRules, likeKubectl } from './plugin/access.ts';
import { beforeInstalling, broken, installed } from './plugin/check.ts';
import { etcdWithCommonName, etcdWithHiddenTls, etcdWithoutGateway } from './plugin/etcd-access.ts';
import { failureDomains } from './plugin/failure-domains.ts';
import { guideExamples } from './plugin/guide.ts';
import { anotherContext, underFlux } from './plugin/manual-changes.ts';
import { anonymousNats, natsWithAccounts, natsWithoutRaft, natsWithTls, natsWithWrongRoutes } from './plugin/nats.ts';
import { Site } from './plugin/site.ts';
import { arc, etcdWithTls, openBao, rqlite, vault, weaviate } from './plugin/stores.ts';
import { oneStoreInThreeSets } from './plugin/siblings.ts';
import { User } from './plugin/user.ts';
import { withIpAddresses, withNewIpAddresses } from './plugin/vault-addresses.ts';
import { fromChartToReady, withoutRaftStorage } from './plugin/vault.ts';
import { deadVoters, unreachable } from './plugin/verdicts.ts';

type Case = readonly [title: string, namespace: string, run: (user: User) => Promise<void>];

/** Milliseconds. The first run on a machine builds the test bed's binaries. */
const startTimeout = 1_500_000;
/** Only a backstop: every wait has its own deadline, which a busy machine extends. */
const timeout = 3_000_000;

const otherCharts: readonly Case[] = [
  ['chart: etcd with a common name in its certificate', 'etcd-name', etcdWithCommonName],
  ['chart: etcd without its JSON gateway', 'etcd-gateway', etcdWithoutGateway],
  ['chart: etcd whose start script sets up TLS', 'etcd-script', etcdWithHiddenTls],
  ['chart: rqlite with users', 'rqlite', rqlite],
  ['chart: OpenBao', 'openbao', openBao],
];

const vaultCharts: readonly Case[] = [
  ['chart: Vault', 'vault', vault],
  ['chart: Vault from its first start to Ready', 'vault-new', fromChartToReady],
  ['chart: Vault with IP addresses', 'vault-ip', withIpAddresses],
  ['chart: Vault whose pods get new IP addresses', 'vault-moved', withNewIpAddresses],
  ['chart: Vault without Raft storage', 'vault-other', withoutRaftStorage],
];

const otherNatsCharts: readonly Case[] = [
  ['chart: NATS with accounts and a server name prefix', 'nats-accounts', natsWithAccounts],
  ['chart: NATS with TLS on the client port', 'nats-tls', natsWithTls({ tls: 'client' }, { nats: { tls: 'Enabled' } })],
  [
    'chart: NATS with TLS on both ports, a handshake first and client certificates',
    'nats-mtls',
    natsWithTls(
      { tls: 'both', handshakeFirst: true, verifyClients: true },
      { scheme: 'HTTPS', clientCertificateSecretRef: { name: 'nats-tls' }, nats: { tls: 'HandshakeFirst' } },
    ),
  ],
  ['chart: NATS whose routes name a wrong domain', 'nats-routes', natsWithWrongRoutes],
  ['chart: NATS without JetStream or clustering', 'nats-other', natsWithoutRaft],
];

const natsCharts: readonly Case[] = [
  ['chart: NATS without credentials', 'nats', anonymousNats],
  ...(runsAll && !isOlder('nats') ? otherNatsCharts : []),
];

const cases: readonly Case[] = [
  ['finds dead voters, and follows their removal', 'demo', deadVoters],
  ['calls a member dead only if its pod was scaled away and is gone', 'unreachable', unreachable],
  ['prints what its guide shows', 'shop', guideExamples],
  ['reports how many nodes can fail, as writes confirm', 'domains', failureDomains],
  ['treats StatefulSets that a RaftCluster lists as one store', 'zones', oneStoreInThreeSets],
  ['sends a credential only where it belongs', 'credentials', credentialRules],
  ['behaves like kubectl, and escapes what the cluster says', 'kubectl', likeKubectl],
  ['check names the fix for each missing part', 'check', installed],
  ['a suspension and a lift survive Flux', 'flux', underFlux],
  ['a printed command reaches the context of the run', 'context', anotherContext],
  ['chart: Arc with two roles', 'arc', arc],
  ['chart: Bitnami etcd with mutual TLS', 'etcd-tls', etcdWithTls],
  ...(runsAll ? otherCharts : []),
  ...(isSelected('vault') ? vaultCharts : []),
  ...(isSelected('nats') ? natsCharts : []),
  ...(isSelected('weaviate') ? [['chart: Weaviate', 'weaviate', weaviate] as const] : []),
];

let site: Site;

beforeAll(async () => void (site = await Site.start()), startTimeout);
afterAll(async () => site.stop());

async function as(namespace: string, run: Case[2]): Promise<void> {
  const user = await User.in(site, namespace);
  try {
    await run(user);
  } finally {
    await user.leave();
  }
}

describe('before the operator is installed', () => {
  test('status and check --pre work', async () => as('before', beforeInstalling), timeout);
});

describe('the plugin', () => {
  // When CPU is short, port forwards time out and pods count as unreachable.
  const limiter = new ConcurrencyLimiter();
  for (const [title, namespace, run] of cases)
    test.concurrent(title, async () => limiter.take(() => as(namespace, run)), timeout);
});

describe('with a broken installation', () => {
  test('check reports each fault', async () => as('broken', broken), timeout);
});
