/**
 * `make routine`: runs routine operations and one outage on real nodes, beside a real Prometheus with the shipped rules. Fails
 * if an operation fires a critical alert or sets Stalled, or if the outage does not page. RECORD=1 updates the recording.
 */
import { join } from 'node:path';
import { inspect } from 'node:util';

import { Prometheus } from '../../dashboard/prometheus.ts';
import { prometheusPrograms } from '../../testbed/build/prometheus.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import type { Cluster } from '../cluster.ts';
import { DeployedOperator, OPERATOR } from '../operator/deployed-operator.ts';
import { operatorImage } from '../operator/image.ts';
import { installOperator } from '../operator/install.ts';
import { startCluster } from '../start.ts';
import { DISRUPTED, Operations, OUTAGE } from './operations.ts';
import { Recorder } from './recorder.ts';
import { writeRecording } from './recording.ts';
import { Store, WAIT } from './store.ts';

const CONFIG = join(import.meta.dirname, '../../../config');
const PAGE = `ALERTS{alertname="RaftClusterQuorumLost", alertstate="firing", namespace="${OUTAGE}"}`;

const log = (line: string): void => console.log(`${process.uptime().toFixed(0).padStart(4)} s  ${line}`);

const programs = await prometheusPrograms(log);
if ('missing' in programs) throw new Error(`cannot run here: ${programs.missing}`);
const running = await startCluster({ log, images: [operatorImage()], withEtcd: true });
try {
  await check(running, programs.prometheus);
} finally {
  await running.stop();
}

async function check(cluster: Cluster, program: string): Promise<void> {
  const operator = await startOperator(cluster);
  const replicas = operator.pods.map(({ status }, index) => ({
    pod: `operator-${index}`,
    address: `${status?.podIP}:8080`,
  }));
  const prometheus = await Prometheus.start(cluster, program, replicas);
  log('installing the stores');
  const operations = await Operations.prepare(cluster);
  const recorder = new Recorder(cluster);
  await waitUntil('a sample of the stores at rest', WAIT, () => recorder.sample > 0);
  await operations.beginStarts();
  log('killing the leading operator while two stores start');
  await failOver(cluster, operator);

  log('running the operations');
  const [began, outage] = [Date.now(), recorder.sample];
  const paged = async () => {
    await waitUntil('the outage to page', WAIT, async () => (await prometheus.at(PAGE, Date.now() / 1000)).length > 0);
    log(`the outage paged after ${Math.round((Date.now() - began) / 1000)} s`);
  };
  const outcomes = await Promise.all(
    Object.entries(operations.run(paged)).map(async ([name, done]) => {
      const errors = await done.then(
        () => [],
        (error: unknown) => [inspect(error)],
      );
      log(`${name} ${errors.length > 0 ? `failed: ${errors.join()}` : 'is complete'}`);
      return { name, isComplete: errors.length === 0 };
    }),
  );
  const last = recorder.sample;
  await waitUntil('the rules to see the end', WAIT, () => recorder.sample > last + 1);

  let failed = 0;
  for (const { name, isComplete } of [...outcomes, { name: OPERATOR.namespace, isComplete: true }])
    if (!(await report(name, prometheus, recorder)) || !isComplete) failed++;
  if (process.env['RECORD'] === '1') writeRecording(await recorder.finish(prometheus, outage));
  console.log(`${outcomes.length + 1 - failed} passed, ${failed} failed`);
  process.exitCode = failed === 0 ? 0 : 1;
}

/** With the permissions for scaling and the disruption guard, and on the node that is not disrupted. */
async function startOperator(cluster: Cluster): Promise<DeployedOperator> {
  const admin = new Store(cluster, OPERATOR.namespace);
  await admin.kubectl('cordon', DISRUPTED);
  await installOperator(cluster);
  for (const folder of ['rbac-scaling', 'rbac-disruption']) await admin.kubectl('apply', '-k', join(CONFIG, folder));
  return new DeployedOperator(cluster);
}

/** The next leader knows only what the statuses say. */
async function failOver(cluster: Cluster, operator: DeployedOperator): Promise<void> {
  const [holder, { metadata }] = [await operator.holder(), await operator.leader()];
  await cluster.pods.kill(`${OPERATOR.namespace}/${metadata.name}`);
  await waitUntil('another leader', WAIT, async () => ![holder, ''].includes(await operator.holder()));
}

/** Prints what happened in a namespace, and returns whether that was right. */
async function report(namespace: string, prometheus: Prometheus, recorder: Recorder): Promise<boolean> {
  // The alert about a missing operator has no namespace.
  const query = `ALERTS{namespace=~"${namespace}${namespace === OPERATOR.namespace ? '|' : ''}"}`;
  const alerts = await prometheus.over(query, recorder.start / 1000, Date.now() / 1000);
  const pages = alerts.some(({ labels }) => labels['severity'] === 'critical' && labels['alertstate'] === 'firing');
  const stalled = recorder.stalled.get(namespace);
  const isRight = pages === (namespace === OUTAGE) && stalled === undefined;
  console.log(`\n${isRight ? '✓' : '✗'} ${namespace}: ${[...(recorder.states.get(namespace) ?? [])].join(', ')}`);
  if (stalled !== undefined) console.log(`  Stalled: ${stalled}`);
  for (const { labels, points } of alerts)
    console.log(`  ${labels['alertname']} (${labels['severity']}): ${labels['alertstate']} for ${points.length} s`);
  return isRight;
}
