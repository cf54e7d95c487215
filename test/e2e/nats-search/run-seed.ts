import { expect } from '@jest/globals';

import { testUserOf } from '../../testbed/nats-accounts.ts';
import type { NatsAccount } from '../../testbed/nats-accounts.ts';
import { NatsClient } from '../../testbed/nats-client.ts';
import { bothGuards } from '../disruption/guarded.ts';
import { healthyNats } from '../harness/stores/nats-scenario.ts';
import type { NatsStore } from '../harness/stores/nats-store.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import { Admin } from '../restart/admin.ts';
import { commonTag, storageLimit } from './draw-streams.ts';
import type { StreamConfig } from './draw-streams.ts';
import { alarmsInPlugin, alarmsInStatus } from './false-alarms.ts';
import { operations } from './operations.ts';
import type { Run } from './operations.ts';
import type { Plan } from './plan.ts';
import type { ReadBack, Replica } from './read-back.ts';
import { Workload } from './workload.ts';

export interface Observer {
  readonly log: (line: string) => void;
  /** Called for a stream that the operator took off a server, once the seed has passed. */
  readonly moved: (config: StreamConfig) => void;
  readonly readBack: (result: ReadBack) => void;
}

/** Runs the operations of a plan under its workload. Reads everything back, also if an operation did not finish. */
export async function runSeed(scene: Scene, plan: Plan, plugin: string, observer: Observer): Promise<void> {
  const { log } = observer;
  await Promise.all([scene.suite.crds(), scene.suite.permit('rbac-disruption')]);
  scene.skipTimings();
  const spec = plan.operations.includes('rollout') ? bothGuards : {};
  const options = {
    dataOn: 0,
    extraConfig: configOf(plan),
    ...(plan.usesEmptyDir && { storage: 'emptyDir' as const }),
  };
  const healthy = await healthyNats(scene, plan.servers, options, spec);
  const workload = workloadOn(scene, healthy.store, plan);
  await workload.start(plan.streams, plan.victim === undefined ? undefined : `arc-${plan.victim}`);
  log('clients started');
  const run = { ...healthy, scene, plan, workload, log, admin: new Admin(scene, plugin) };
  const moved: StreamConfig[] = [];
  const unfinished: string[] = [];
  try {
    for (const operation of plan.operations) {
      moved.push(...(await perform(operation, run)));
      unfinished.push(...(await alarmsInPlugin(run)));
    }
  } catch (error) {
    unfinished.push(String(error));
  }
  const result = await workload.finish();
  unfinished.push(...alarmsInStatus(run));
  observer.readBack(result);
  for (const problem of [...unfinished, ...result.problems]) log(`FAILED: ${problem}`);
  expect([...unfinished, ...result.problems]).toEqual([]);
  const removed = ids(plan.servers).slice(healthy.store.running.length);
  expect([...new Set(scene.deletions.map(({ member }) => member))].toSorted()).toEqual(removed);
  scene.expectDeletes(scene.deletions);
  moved.forEach(observer.moved);
}

/** Returns the configurations with which the operator moved streams. */
async function perform(operation: keyof typeof operations, run: Run): Promise<readonly StreamConfig[]> {
  const { store, workload, log } = run;
  const before = await replicasOn(store);
  await operations[operation](run);
  const left = new Set(
    before.filter(({ pod }) => !ids(store.running.length).includes(pod)).map(({ stream }) => stream),
  );
  const moved = workload.streams.filter(({ name, wasMovedByHand }) => left.has(name) && !wasMovedByHand);
  log(`${operation} done${moved.length > 0 ? `, ${moved.length} streams moved` : ''}`);
  const configs = moved.map(({ config }) => config);
  await workload.restore();
  return configs;
}

/** Later keys replace those of the test bed's configuration. */
function configOf({ hasUniqueTag }: Plan): string {
  const limits = `max_file_store: ${storageLimit}, max_memory_store: ${storageLimit}`;
  const uniqueTag = hasUniqueTag ? ', unique_tag: "arc-"' : '';
  return `server_tags: [$POD_NAME, ${commonTag}]\njetstream: { store_dir: $STORE_DIR, ${limits}${uniqueTag} }`;
}

/** One connection for each account, because a server in lame-duck mode takes a second to close each. */
function workloadOn(scene: Scene, store: NatsStore, { servers }: Plan): Workload {
  const addresses = () => store.running.map(({ address }) => address);
  const clientOf = (account: NatsAccount) => new NatsClient(addresses, { login: testUserOf(account), isShared: true });
  const clients = { ORDERS: clientOf('ORDERS'), BILLING: clientOf('BILLING') };
  const workload = new Workload({
    clients,
    tagsFor: (on) => ids(servers).flatMap((pod, ordinal) => (on.includes(ordinal) ? [] : `!${pod}`)),
    replicas: () => replicasOn(store),
  });
  scene.onCleanup(() => void workload.stop().then(() => Object.values(clients).forEach((client) => client.close())));
  return workload;
}

async function replicasOn(store: NatsStore): Promise<readonly Replica[]> {
  const pods = store.running.map(({ key }) => key.slice(key.indexOf('/') + 1));
  const held = await Promise.all(
    pods.map(async (pod) =>
      (await store.streamsOn(pod)).map(({ name, state }) => ({
        pod,
        stream: name,
        messages: state.messages,
        range: `${state.first_seq} to ${state.last_seq}`,
      })),
    ),
  );
  return held.flat();
}
