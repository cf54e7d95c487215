/** Each store in the shape of its Helm chart, from `kubectl raft scan` to a scale-down. SHOW=1 prints every command. */
import { afterAll, beforeAll, describe, test } from '@jest/globals';

import {
  oneVotingWriter,
  oneWriterAndVotingReaders,
  threeVotingWriters,
  threeWritersAndVotingReaders,
} from './charts/arc.ts';
import type { Chart } from './charts/chart.ts';
import { bitnamiEtcd } from './charts/etcd.ts';
import { Journey } from './charts/journey.ts';
import { nats } from './charts/nats.ts';
import { openBaoChart } from './charts/openbao.ts';
import { rqliteChart } from './charts/rqlite.ts';
import { vaultChart } from './charts/vault.ts';
import { weaviateChart } from './charts/weaviate.ts';
import { withoutOperator } from './charts/without-operator.ts';
import { ConcurrencyLimiter } from './harness/run/concurrency-limiter.ts';
import { runsAll } from './harness/run/selection.ts';
import { isOlder, isSelected } from './harness/run/store-versions.ts';
import { Site } from './plugin/site.ts';
import { User } from './plugin/user.ts';
import type { StoreName } from './stores.ts';

interface Case {
  /** Names the store, because `make e2e STORE=…` selects by title. */
  readonly title: string;
  readonly store: StoreName;
  readonly namespace: string;
  readonly chart: (namespace: string) => Chart;
  /** Otherwise it needs `SCENARIOS=all`, or the suite of its store. */
  readonly isInEveryRun?: true;
}

/** Milliseconds. The first run on a machine builds the test bed's binaries, and every wait has its own deadline. */
const timeout = 3_000_000;

const cases: readonly Case[] = [
  {
    title: 'Arc up to 26.09.1 with one writer',
    store: 'arc',
    namespace: 'arc-a1',
    chart: oneWriterAndVotingReaders,
    isInEveryRun: true,
  },
  {
    title: 'Arc up to 26.09.1 with three writers',
    store: 'arc',
    namespace: 'arc-a3',
    chart: threeWritersAndVotingReaders,
  },
  { title: 'Arc from 26.09.2 with one writer', store: 'arc', namespace: 'arc-b1', chart: oneVotingWriter },
  {
    title: 'Arc from 26.09.2 with three writers',
    store: 'arc',
    namespace: 'arc-b3',
    chart: threeVotingWriters,
    isInEveryRun: true,
  },
  { title: 'Bitnami etcd', store: 'etcd', namespace: 'etcd', chart: bitnamiEtcd, isInEveryRun: true },
  { title: 'rqlite', store: 'rqlite', namespace: 'rqlite', chart: rqliteChart },
  { title: 'Vault', store: 'vault', namespace: 'vault', chart: vaultChart },
  { title: 'OpenBao', store: 'openbao', namespace: 'openbao', chart: openBaoChart },
  { title: 'Weaviate', store: 'weaviate', namespace: 'weaviate', chart: weaviateChart },
  { title: 'NATS cluster with JetStream', store: 'nats', namespace: 'chart-nats', chart: nats },
];

let site: Site;

beforeAll(async () => void (site = await Site.start()), timeout);
afterAll(async () => site.stop());

describe('before the CRD is installed, the owner of a namespace serves a', () => {
  for (const { title, store, namespace, chart } of cases) {
    // Before NATS 2.15, every replacement may lose data.
    if (!isSelected(store) || !['etcd', 'vault', 'nats'].includes(store) || (store === 'nats' && isOlder(store)))
      continue;
    const own = `owned-${namespace}`;
    test(`chart: ${title}`, async () => withoutOperator(await User.in(site, own), chart(own)), timeout);
  }
});

describe('the plugin guards a', () => {
  const limiter = new ConcurrencyLimiter();
  for (const { title, store, namespace, chart, isInEveryRun } of cases) {
    if (!isSelected(store) || !(isInEveryRun ?? runsAll)) continue;
    const run = async () => Journey.take(await User.in(site, namespace), chart(namespace));
    test.concurrent(`chart: ${title}`, async () => limiter.take(run), timeout);
  }
});
