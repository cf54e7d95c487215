/** Plants damage in one copy of a stream, and judges the operator and the plugin by what a client reads from each copy. */
import { setTimeout as sleep } from 'node:timers/promises';

import { expect } from '@jest/globals';

import type { RaftClusterStatus } from '../../../../src/api/raftcluster.ts';
import { messagesMissing } from '../../../../src/api/replica-problems.ts';
import type { ReportData } from '../../../../src/cli/report/data.ts';
import { loseBlock, SMALL_BLOCKS } from '../../../testbed/nats-blocks.ts';
import { waitUntil } from '../../../testbed/wait-until.ts';
import { asNats } from '../../harness/stores/nats-store.ts';
import { ids } from '../../harness/scene.ts';
import type { Scene } from '../../harness/scene.ts';
import { Site } from '../../replace/site.ts';
import { eventually } from '../eventually.ts';
import type { DamagePlan } from './kinds.ts';
import { Ledger } from './ledger.ts';

/** Milliseconds in which the operator compares the copies at least once more, and reports what has lasted. */
const comparisonCycle = 45_000;
const pods = ids(3);

interface Run {
  readonly site: Site;
  readonly ledger: Ledger;
  readonly plan: DamagePlan;
  readonly log: (line: string) => void;
}

export async function runDamage(scene: Scene, plan: DamagePlan, log: Run['log']): Promise<void> {
  const site = await Site.start(scene, { options: { nats: { dataOn: 0 } } });
  const run = { site, plan, log, ledger: new Ledger(asNats(site.store).client()) };
  await fill(run);
  if (plan.kind.damage === 'none') return expectNoHarm(run);
  const whole = await plant(run);
  await (plan.kind.damage === 'visible' ? expectFoundAndRepaired(run, whole) : expectNamed(run));
}

async function fill({ site, ledger, plan: { kind, sizes } }: Run): Promise<void> {
  const consumers = (kind.consumed ?? []).map((count, index) => [`c${index}`, count] as const);
  await ledger.create(kind.config);
  for (const [name] of consumers) await ledger.addConsumer(name);
  await asNats(site.store).allCurrent();
  await ledger.publish(sizes.slice(0, SMALL_BLOCKS.messages));
  for (const [name, count] of consumers) await ledger.consume(name, count);
  const store = asNats(site.store);
  await eventually('three full copies', async () => {
    const counts = await Promise.all(pods.map(async (pod) => store.messagesOn(pod, ledger.name)));
    return new Set(counts).size === 1;
  });
}

/** Returns what a client reads from an undamaged copy. */
async function plant({ site, ledger, plan, log }: Run): Promise<ReadonlySet<number>> {
  const { scene } = site;
  const store = asNats(site.store);
  const volumes = scene.suite.bed.run.folder('claims', scene.namespace);
  await store.downUntil(plan.victim, async () => loseBlock(volumes, plan.victim, ledger.name, plan.block));
  await store.allCurrent();
  await ledger.publish(plan.sizes.slice(SMALL_BLOCKS.messages));
  const damaged = await ledger.readFrom(plan.victim);
  const whole = await ledger.readFrom(otherPod(plan));
  const lost = whole.difference(damaged).size;
  log(`a client misses ${lost} of ${whole.size} messages on ${plan.victim}, which has ${damaged.size}`);
  expect(lost).toBeGreaterThan(0);
  return whole;
}

async function expectFoundAndRepaired(run: Run, whole: ReadonlySet<number>): Promise<void> {
  const { site, ledger, plan, log } = run;
  const { raft, admin } = site;
  await waitUntil('a finding', { timeout: 2 * comparisonCycle, interval: 500 }, () => shortIn(raft.status).length > 0);
  const foundAt = raft.history.length - 1;
  log('found');

  const stopTraffic = startTraffic(run);
  await sleep(plan.kind.rate > 0 ? comparisonCycle : 0);
  const reported = raft.history.slice(foundAt).map(({ object }) => shortIn(object.status).join());
  expect(new Set(reported)).toEqual(new Set([plan.victim]));
  expect(await shortInPlugin(run)).toEqual([plan.victim]);
  const held = new RegExp(`has\\s+messages\\s+that\\s+${plan.victim}\\s+lacks`);
  await admin.until(`kubectl raft restart sts/arc --pod=${otherPod(plan)} --dry-run`, 1, held);
  await site.expectRefused(otherPod(plan), held);

  // Older versions are not verified to refill an empty pod, and neither is an interest stream.
  const isVerified = plan.minor >= 15 && plan.kind.consumed?.length !== 2;
  await site.replace(plan.victim, `${await site.commandFor(plan.victim)}${isVerified ? '' : ' --accept-data-loss'}`);
  await raft.becomes('equal copies', (status) => shortIn(status).length === 0 && status.copyCheck === undefined);
  await stopTraffic();
  for (const pod of pods) expect(whole.difference(await ledger.readFrom(pod))).toEqual(new Set());
  expect(await shortInPlugin(run)).toEqual([]);
  log('repaired');
}

/** Nothing shows which copy is right, so no pod is called damaged, and a replacement says what it has not verified. */
async function expectNamed(run: Run): Promise<void> {
  const { site, plan, log } = run;
  await expectNoFinding(run);
  const preview = `${await site.commandFor(otherPod(plan))} --dry-run --accept-data-loss`;
  await site.admin.until(preview, 0, /Not\s+verified:.*ORDERS\/LEDGER/s);
  log('missed, and named in the plan');
}

/** Before 2.14, only the leader's copy deletes what a source has read. */
async function expectNoHarm(run: Run): Promise<void> {
  const { site, ledger, log } = run;
  const store = asNats(site.store);
  await ledger.drain();
  await store.downFor('arc-0', 0);
  await store.allCurrent();
  log(`the copies hold ${(await Promise.all(pods.map(async (pod) => store.messagesOn(pod, ledger.name)))).join(', ')}`);
  await expectNoFinding(run);
  await site.admin.until('kubectl raft restart sts/arc --yes', 0);
}

async function expectNoFinding(run: Run): Promise<void> {
  await sleep(comparisonCycle);
  expect(run.site.raft.history.flatMap(({ object }) => shortIn(object.status))).toEqual([]);
  expect(await shortInPlugin(run)).toEqual([]);
}

function startTraffic({ site, ledger, plan: { kind } }: Run): () => Promise<void> {
  const stopping = new AbortController();
  const publish = async () => {
    while (kind.rate > 0 && !stopping.signal.aborted) await ledger.update(kind.rate).catch(() => undefined);
  };
  const stopped = publish();
  site.scene.onCleanup(() => stopping.abort());
  return async () => {
    stopping.abort();
    await stopped;
  };
}

function shortIn(status: RaftClusterStatus | undefined): readonly string[] {
  const { members = [] } = status ?? {};
  return members.filter(({ replicaProblem }) => replicaProblem === messagesMissing).map(({ id, name }) => name ?? id);
}

async function shortInPlugin({ site }: Run): Promise<readonly string[]> {
  const { output } = await site.admin.run('kubectl raft status sts/arc -o json 2>/dev/null');
  const { findings } = JSON.parse(output) as ReportData;
  return findings.filter(({ cause }) => cause === messagesMissing).flatMap(({ subjects }) => subjects);
}

function otherPod({ victim }: DamagePlan): string {
  return victim === 'arc-0' ? 'arc-1' : 'arc-0';
}
