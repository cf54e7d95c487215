import { setTimeout as sleep } from 'node:timers/promises';

import { Guard } from '../disruption/guarded.ts';
import type { HealthyNats } from '../harness/stores/nats-scenario.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import type { Admin } from '../restart/admin.ts';
import type { Operation, Plan } from './plan.ts';
import { follow } from './remedies.ts';
import type { Workload } from './workload.ts';

/** Milliseconds without a new message in the status. */
const stuckAfter = 75_000;

export interface Run extends HealthyNats {
  readonly scene: Scene;
  readonly admin: Admin;
  readonly plan: Plan;
  readonly workload: Workload;
  readonly log: (line: string) => void;
}

/** Each resolves when the operation is complete, after following whatever advice the product gave. */
export const operations: Readonly<Record<Operation, (run: Run) => Promise<void>>> = {
  async crash({ store, plan }) {
    await store.downFor(`arc-${plan.victim}`, 3000);
    await store.allCurrent();
  },

  async loss(run) {
    const { scene, store, plan } = run;
    const { agent } = scene.suite.bed;
    const pod = store.pod(`arc-${plan.victim}`);
    await agent.killAndStayDown(pod);
    await store.shrinkTo(plan.servers - 1);
    agent.release(pod);
    run.workload.lostOrdinal = plan.victim;
    const hasShrunk = await shrinks(run, plan.servers - 1);
    run.workload.lostOrdinal = undefined;
    if (hasShrunk) return;
    await store.scaleTo(plan.servers);
    await run.raft.settledAs({ voters: ids(plan.servers) }, store);
  },

  async scale(run) {
    const { user, store, plan } = run;
    const creation = new AbortController();
    if (plan.createsStreams) createStreams(run, creation.signal);
    await user.planReplicas(plan.target);
    const hasShrunk = await shrinks(run, plan.target, (message) => {
      if (creation.signal.aborted || !message.includes('New streams are still being placed on it')) return;
      run.log('stopped creating streams');
      creation.abort();
    }).finally(() => creation.abort());
    if (!hasShrunk) await user.planReplicas(store.running.length);
  },

  async rollout(run) {
    const { scene, store } = run;
    await new Guard(scene).holds('arc-0');
    const pods = ids(store.running.length);
    const before = store.uidsOf(pods);
    await store.restartAll();
    await followStatus(run, 'the rollout', () =>
      store.uidsOf(pods).every((uid) => uid !== undefined && !before.includes(uid)),
    );
    await store.allReady(pods.length);
    await store.allCurrent();
  },

  async restart(run) {
    const { admin, store, workload, log } = run;
    for (;;) {
      await store.allCurrent();
      const { code, stdout, stderr } = await admin.run('kubectl raft restart sts/arc --yes');
      if (code === 0) return;
      const done = await follow((stdout + stderr).replaceAll(/\s+/g, ' '), workload);
      if (done.length === 0) throw new Error(`no way out of:\n${stdout}${stderr}`);
      done.forEach(log);
    }
  },
};

/** False if the operator refuses because this version cannot evacuate. */
async function shrinks(run: Run, size: number, onMessage?: (message: string) => void): Promise<boolean> {
  const { raft, plan, log } = run;
  const isRefused = () => plan.minor < 15 && /cannot evacuate|removes no member/.test(messagesOf(run).join());
  await followStatus(run, `${size} voters`, () => {
    for (const message of messagesOf(run)) onMessage?.(message);
    return isRefused() || (raft.status.members?.length === size && raft.status.removal === undefined);
  });
  if (raft.status.members?.length === size) return true;
  log('refused on this version');
  return false;
}

async function followStatus(run: Run, what: string, isDone: () => boolean): Promise<void> {
  const seen = new Set<string>();
  let changedAt = performance.now();
  while (!isDone()) {
    const messages = messagesOf(run);
    if (!messages.every((message) => seen.has(message))) changedAt = performance.now();
    if (performance.now() > changedAt + stuckAfter)
      throw new Error(`no progress towards ${what}:\n${run.raft.describe()}`);
    for (const message of messages) {
      seen.add(message);
      (await follow(message, run.workload)).forEach(run.log);
    }
    await sleep(250);
  }
}

function messagesOf({ raft: { status } }: Run): readonly string[] {
  return [...(status.conditions ?? []), ...(status.members ?? [])].map(({ message }) => message);
}

function createStreams({ workload }: Run, signal: AbortSignal): void {
  let count = 0;
  const create = () => {
    const name = `NEW${count++}`;
    const config = { name, subjects: [`${name}.>`], retention: 'limits', storage: 'file', num_replicas: 1 } as const;
    return workload.add({ kind: 'stream', account: 'ORDERS', config, on: undefined, consumers: [] });
  };
  workload.repeat(1000, create, signal);
}
