import { expect } from '@jest/globals';

import { waitUntil } from '../../testbed/wait-until.ts';
import { bothGuards, Guard, onDeleteStrategy } from '../disruption/guarded.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { AcknowledgedWrites } from '../harness/traffic/acknowledged-writes.ts';
import { fewestRunning } from '../harness/invariants/fewest-running.ts';
import { asNats } from '../harness/stores/nats-store.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import { asVault, operatorToken } from '../harness/stores/vault-store.ts';
import type { Admin } from './admin.ts';

const restart = 'kubectl raft restart sts/arc';

function show(title: string, pause: number, count: number): void {
  if (process.env['SHOW']) process.stderr.write(`\n${title}: longest pause ${Math.round(pause)} ms, ${count} writes\n`);
}

export async function plainEtcd(scene: Scene, admin: Admin): Promise<void> {
  const store = await scene.store(3, { leave: 'none' });
  await store.leadBy('arc-2');
  await admin.expect(restart, 2, 'Pass --yes');
  await admin.expect(`${restart} --dry-run=client`, 0, /1 +arc-1 +follower.*\n2 +arc-0 +follower.*\n3 +arc-2 +leader/);
  await admin.expect(`sh -c "echo n | script -qec '${restart}' /dev/null"`, 1, 'Not confirmed');
  await admin.expect(`${restart} --outdated --yes`, 0, 'No pod needs a restart.');
  expectSafe(admin.evicted).toEqual([]);

  const writes = new AcknowledgedWrites(scene, store);
  await writes.reach(100);
  const [pause, fewest] = [writes.measurePause(scene), fewestRunning(scene, store)];
  const first = await admin.start(`${restart} --yes`);
  await first.prints('Step 1 of 3: Evicted pod arc-1.');
  first.interrupt();
  expect(await first.result).toMatchObject({ code: 2, stderr: expect.stringContaining('Interrupted.') });
  const results = await Promise.all([admin.run(`${restart} --yes`), admin.run(`${restart} --yes`)]);
  expect(results.toSorted((a, b) => a.code - b.code)).toMatchObject([
    { code: 0, stdout: expect.stringMatching(/^Continuing[^]*Transferred leadership from arc-2[^]*Evicted pod arc-2/) },
    { code: 1, stderr: expect.stringContaining('Another restart or replacement of StatefulSet arc is running') },
  ]);
  const longest = await pause();
  const readBack = await writes.end();
  show('etcd', longest, readBack.count);
  expectSafe(readBack).toMatchObject({ lost: [], members: 3 });
  expectSafe([admin.evicted, fewest()]).toEqual([['arc-1', 'arc-0', 'arc-2'], 2]);
  expect(await new Guard(scene).kubectl('get', 'leases', '-o=name')).toBe('');

  // The highest pod, so that the rollout below cannot finish before the plugin sees it.
  await scene.suite.bed.agent.killAndStayDown(store.pod('arc-2'));
  await waitUntil(
    'a pod that is not Ready',
    { timeout: 60_000 },
    async () => (await store.object()).status?.readyReplicas === 2,
  );
  await admin.expect(
    `${restart} --pod=arc-1 --yes --timeout=2s`,
    1,
    /Timed out. Pod arc-2 is not Ready yet. Container etcd/,
  );
  await store.restartAll();
  await admin.expect(`${restart} --yes`, 1, 'is in a rollout');
  expectSafe(admin.evicted).toHaveLength(3);
}

export async function guardedEtcd(scene: Scene, admin: Admin): Promise<void> {
  const { agent } = scene.suite.bed;
  await scene.suite.crds();
  await scene.suite.permit('rbac-disruption');
  const { store, raft } = await scene.healthy(3, bothGuards, { leave: 'none' });
  const guard = new Guard(scene);
  raft.changedByOthers();
  await guard.patchSet(onDeleteStrategy);
  await guard.needs(2, ids(3));

  await admin.expect('kubectl raft suspend arc', 0, 'Suspended. Its budget is frozen');
  await admin.expect(`${restart} --yes`, 1, 'kubectl raft resume arc');
  await admin.expect('kubectl raft resume arc', 0, 'Resumed. Ready is True');
  await admin.expect('kubectl raft reconcile --all', 0, 'Reconciled. Ready is True');
  await admin.expect('kubectl raft guard lift arc', 0, 'Guard lifted.');
  await guard.budgetsAre();
  await admin.expect('kubectl raft guard restore arc', 0, 'DisruptionGuarded is True');
  await admin.run(`sh -c 'kubectl raft completion > kubectl_complete-raft && chmod +x kubectl_complete-raft'`);
  await admin.expect(`kubectl __complete raft status -n ${scene.namespace} ''`, 0, /^sts\/arc\narc\n:4\n/);

  await store.leadBy('arc-2');
  const writes = new AcknowledgedWrites(scene, store);
  await writes.reach(100);
  const [pause, fewest] = [writes.measurePause(scene), fewestRunning(scene, store)];
  await agent.killAndStayDown(store.pod('arc-0'));
  await guard.needs(2, ['arc-1', 'arc-2']);
  await store.restartAll();
  const running = await admin.start(`${await guard.advised(raft, /`(kubectl raft restart .*?)`/)} --yes`);
  await running.prints('Waiting: Pod arc-0 is not Ready');
  await running.prints('Evicted pod arc-0');
  agent.release(store.pod('arc-0'));
  expect(await running.result).toMatchObject({ code: 0, stdout: expect.stringMatching(/1 +arc-0 +broken +yes/) });
  const longest = await pause();
  const readBack = await writes.end();
  show('guarded etcd', longest, readBack.count);
  expectSafe(readBack).toMatchObject({ lost: [], members: 3 });
  expectSafe([admin.evicted, guard.evicted, fewest()]).toEqual([['arc-0', 'arc-1', 'arc-2'], [], 2]);
  await guard.rolledOut();
}

export async function volatileEtcd(scene: Scene, admin: Admin): Promise<void> {
  await (await scene.store(3, { leave: 'none', etcd: { storage: 'emptyDir' } })).leader();
  await admin.expect(`${restart} --yes`, 1, 'is not on a PVC');
  expectSafe(admin.evicted).toEqual([]);
}

export async function hookedEtcd(scene: Scene, admin: Admin): Promise<void> {
  const store = await scene.store(3, { leave: 'graceful', etcd: { startup: 'fixedList' } });
  await store.leadBy('arc-0');
  await admin.expect(`${restart} --yes`, 1, /runs `member remove`[^]*--allow-prestop-hook/);
  expectSafe(admin.evicted).toEqual([]);

  const running = await admin.start(`${restart} --yes --allow-prestop-hook`);
  await running.prints('Pod arc-2 is no longer a member.');
  await running.prints('With an empty volume, arc-2 would start a second cluster.');
  running.interrupt();
  expect((await running.result).stderr).toContain('Restarting cannot bring pod arc-2 back.');
  expectSafe(admin.evicted).toEqual(['arc-2']);
}

/** The emulator's primary is its first writer. */
export async function arcWithReaders(scene: Scene, admin: Admin): Promise<void> {
  const store = await scene.store(3);
  await store.leader();
  await scene.store(1, { name: 'arc-reader', role: 'reader', seedSet: 'arc', storage: 'emptyDir' });
  await store.leadBy('arc-2');
  await admin.expect(`${restart} sts/arc-reader --yes`, 0, /4 +arc-0 +follower, primary[^]*Done\./);
  expectSafe(admin.evicted).toEqual(['arc-1', 'arc-reader-0', 'arc-2', 'arc-0']);
}

export async function sealedVault(scene: Scene, admin: Admin): Promise<void> {
  const store = asVault(await scene.store(3));
  const guard = new Guard(scene);
  await guard.patchSet(onDeleteStrategy);
  await store.restartAll();
  await admin.expect(`${restart} --outdated --yes`, 2, '--token-secret');
  const leader = await store.leader();
  const order = [
    ...ids(3)
      .filter((pod) => pod !== leader)
      .toReversed(),
    leader,
  ];
  const [first = ''] = order;
  const [pause, fewest] = [store.measurePause(), fewestRunning(scene, store)];
  const command = `${restart} --outdated --yes --token-secret=${operatorToken.secret}`;

  store.keptSealed.add(first);
  const interrupted = await admin.start(command);
  await interrupted.prints(`Waiting: Pod ${first} is sealed. Unseal it.`);
  interrupted.interrupt();
  await interrupted.result;
  const continued = await admin.start(command);
  await continued.prints(`Waiting: Pod ${first} is sealed. Unseal it.`);
  expectSafe(admin.evicted).toEqual([first]);
  store.keptSealed.clear();
  expect(await continued.result).toMatchObject({ code: 0 });

  const { longest, count } = await pause();
  show('Vault', longest, count);
  expectSafe([admin.evicted, fewest()]).toEqual([order, 2]);
  await waitUntil(
    'every pod to be updated',
    { timeout: 60_000 },
    async () => (await store.object()).status?.updatedReplicas === 3,
  );
  await store.verifyData();
}

/** The scene reads every message and consumer position back when it ends. */
export async function natsUnderWrites(scene: Scene, admin: Admin): Promise<void> {
  const store = asNats(await scene.store(3, { nats: { budget: true } }));
  await store.allCurrent();
  const warning = /Warning: streams with one or two replicas .* 2 streams: BILLING\WRECEIPTS, ORDERS\WAUDIT\./;
  await admin.expect(`${restart} --dry-run -o json`, 0, warning);

  const fewest = fewestRunning(scene, store);
  const orders = store.data.stream('ORDERS');
  const before = orders.acknowledged;
  await admin.expect(`${restart} --yes`, 0, 'Done. Every restarted pod is a live member.');
  expectSafe([admin.evicted.map(String).toSorted(), fewest()]).toEqual([ids(3), 2]);
  expect(orders.acknowledged).toBeGreaterThan(before);
}

export async function natsOnDeletedPvcs(scene: Scene, admin: Admin): Promise<void> {
  await asNats(await scene.store(3)).allCurrent();
  await new Guard(scene).kubectl('delete', 'pvc', '--all', '--wait=false');
  await admin.expect(`${restart} --yes`, 1, /arc-js-arc-\d/);
  expectSafe(admin.evicted).toEqual([]);
}

export async function natsWithCache(scene: Scene, admin: Admin): Promise<void> {
  const store = asNats(await scene.store(3));
  store.data.forget(await store.data.add({ name: 'CACHE', on: [1], storage: 'memory' }));
  await store.allCurrent();
  await store.leadBy('arc-0');
  await admin.expect(`${restart} --yes`, 1, /would erase streams .*CACHE.*--accept-data-loss/);
  expectSafe(admin.evicted).toEqual([]);

  // A stream that the plan did not list ends the restart.
  const { agent } = scene.suite.bed;
  agent.hold(store.pod('arc-2'));
  const running = await admin.start(`${restart} --yes --accept-data-loss`);
  await running.prints('Evicted pod arc-2');
  const later = await store.data.add({ name: 'LATER', on: [1], storage: 'memory' });
  agent.release(store.pod('arc-2'));
  expect(await running.result).toMatchObject({ code: 1, stderr: expect.stringMatching(/LATER.*--accept-data-loss/) });
  await later.delete();
  store.data.forget(later);

  await admin.expect(`${restart} --yes --accept-data-loss`, 0, /accepts this loss.*CACHE[^]*Done\./);
  expectSafe(admin.evicted.map(String).toSorted()).toEqual(ids(3));
}
