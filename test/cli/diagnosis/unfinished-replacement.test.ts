import { describe, expect, jest, test } from '@jest/globals';

import { scan } from '../../../src/cli/commands/scan.ts';
import { statusOfAll } from '../../../src/cli/commands/status-all.ts';
import { status } from '../../../src/cli/commands/status.ts';
import { inspectNamed } from '../../../src/cli/inspect/inspect.ts';
import type { Session } from '../../../src/cli/kube/session.ts';
import { diagnosisFromPods } from '../../../src/cli/diagnosis/from-pods.ts';
import type { Subject } from '../../../src/cli/diagnosis/subject.ts';
import { checkReplacements } from '../../../src/cli/diagnosis/checks/replacements.ts';
import { drop, markDeleted, store } from '../replace/world/api-server.ts';
import type { Setup } from '../replace/world/state.ts';
import { pause, World } from '../replace/world/world.ts';
import { screen } from '../report/screen.ts';

const minute = 60_000;
const headline = 'Unfinished replacement: db-1.';
const fromPods = async (session: Session) => status(session, { kind: 'StatefulSet', names: ['db'] }, {});
const fromOperator = async (session: Session) => status(session, { kind: 'RaftCluster', names: ['db'] }, {});
const inspected = async (world: World) => inspectNamed(world.session().session, { named: ['db'], flags: {} });

async function shown(world: World, command = fromPods, host: Partial<Session> = {}) {
  const { terminal, written } = screen({ env: { COLUMNS: '80' } });
  Object.assign(world.api, { log: async () => new Uint8Array() });
  const verdict = await command(world.session({ terminal, ...host }).session);
  return { verdict, out: written.out };
}

async function interruptedAfter(write: string, setup: Setup = { start: 'fixed' }): Promise<World> {
  const world = World.of(setup);
  await world.after(write, () => world.interrupt()).replace('db-1');
  world.pass(pause);
  return world;
}

async function released(setup: Setup = { start: 'fixed' }): Promise<World> {
  const world = await interruptedAfter('delete persistentvolumeclaims', setup);
  await world.after('patch pods', () => world.interrupt()).replace('db-1');
  world.pass(pause);
  world.pass(pause);
  return world;
}

function expectFinding({ verdict, out }: Awaited<ReturnType<typeof shown>>, target = 'sts/db'): void {
  const command = `kubectl raft replace ${target} -n demo --pod=db-1`;
  expect(verdict).toBe('findings');
  for (const part of [headline, `${command}\n`, `${command} --abort\n`]) expect(out).toContain(part);
  expect(out.split('\n').length).toBeLessThanOrEqual(24);
  expect(out).not.toMatch(/.{81}/);
}

describe.each([
  ['a held pod', async () => interruptedAfter('etcd remove')],
  ['a learner', async () => released()],
  ['a pod on a dead node', async () => interruptedAfter('etcd remove', { stranded: 'db-1' })],
])('an interruption that leaves %s', (_, interrupted) => {
  test('is a finding of every report', async () => {
    const world = await interrupted();
    expectFinding(await shown(world));
    const scanned = await shown(world, async (session) => scan(session, {}), { output: 'json' });
    expect(scanned.out).toContain('kubectl raft replace sts/db -n demo --pod=db-1 --abort');
    const spec = { store: { type: 'Etcd' }, members: [{ statefulSet: 'db' }] };
    const stored = { ...(await inspected(world)).status, observedGeneration: 1 };
    store(world.state, 'raftclusters', 'db', { spec, status: stored });
    expectFinding(await shown(world, fromOperator), 'db');
    expect((await shown(world, async (session) => statusOfAll(session, true))).out).toContain('Unfinished');
  });

  test('is still one hours later, when the command finishes it without a second replacement', async () => {
    const world = await interrupted();
    world.pass(180 * minute);
    expectFinding(await shown(world));
    await world.replace('db-1');
    expect(world.writes.filter((write) => write === 'etcd remove')).toHaveLength(1);
    expect((await shown(world)).verdict).toBe('healthy');
  });
});

test.each(['patch pods', 'etcd remove'])('a run killed after %s is a finding once its Lease expires', async (write) => {
  const world = await World.of().killedAfter(write, 'db-1');
  world.pass(minute);
  expect((await shown(world)).out).not.toContain('replacement');
  world.pass(minute);
  expectFinding(await shown(world));
  drop(world.state, 'leases', 'raft-restart-db');
  expectFinding(await shown(world));
});

test('without a quorum, a held voter comes first', async () => {
  const world = await World.of().killedAfter('patch pods', 'db-1');
  markDeleted(world.state, world.object('pods', 'db-1'));
  world.fail('db-2');
  world.pass(2 * minute);
  expect((await shown(world)).out).toMatch(/Quorum is/);
  expectFinding(await shown(world));
});

test('a pod that has joined by itself is no finding and costs no request, nor is it one if it fails later', async () => {
  const world = await released({});
  const find = jest.spyOn(world.api, 'find');
  expect(world.object('leases', 'raft-restart-db')).toBeDefined();
  expect((await shown(world)).verdict).toBe('healthy');
  expect(find.mock.calls.filter(([{ plural }]) => plural === 'leases')).toEqual([]);
  world.fail('db-1');
  world.pass(180 * minute);
  expect((await shown(world)).out).not.toContain(headline);
});

test('nor is it one while it restarts', async () => {
  const world = await released({});
  markDeleted(world.state, world.object('pods', 'db-1'));
  world.fail('db-1');
  expect((await shown(world)).out).not.toContain(headline);
});

test('a pod that was terminating too early to be held is known by its record', async () => {
  const world = World.of({ stranded: 'db-1' });
  markDeleted(world.state, world.object('pods', 'db-1'));
  await world.after('etcd remove', () => world.interrupt()).replace('db-1');
  expect(world.object('pods', 'db-1').metadata.finalizers).toBeUndefined();
  expectFinding(await shown(world));
});

test('a new pod that does not start keeps its own cause', async () => {
  const world = await released({});
  world.fail('db-1');
  world.pass(pause);
  const { out } = await shown(world);
  expect(out).toContain(headline);
  expect(out).toContain('Container etcd');
});

test('a run that finishes during the query is no finding', async () => {
  const world = await interruptedAfter('etcd remove');
  const inspection = await inspected(world);
  const report = diagnosisFromPods(inspection);
  await world.replace('db-1');
  expect(
    await checkReplacements(report, { session: world.session().session, snapshot: inspection.snapshot } as Subject),
  ).toBe(report);
});

test('without the permission to read the Lease, a hold is a remark until its deadline', async () => {
  const world = await interruptedAfter('etcd remove');
  world.api.forbidden.add('get leases');
  const { out } = await shown(world);
  expect(out).toContain('holds pod db-1');
  expect(out).not.toContain(headline);
  world.pass(11 * minute);
  expectFinding(await shown(world));
});
