import { describe, expect, test } from '@jest/globals';

import { drop } from './world/api-server.ts';
import { faultsAfterSuccess, harmIn, leftoversIn } from './world/outcome.ts';
import { pause, World } from './world/world.ts';

const abort = async (world: World) => world.replace('db-1', { abort: true });
const policyIn = (world: World) => world.object('persistentvolumes', 'pv-db-1').spec['persistentVolumeReclaimPolicy'];

/** Killed once the pod is terminating, which takes an override of the deletion guard. */
async function killedAfterStop(first = World.of()): Promise<World> {
  let remains: World | undefined;
  first.onWrite = () => {
    if (first.object('pods', 'db-1').metadata.deletionTimestamp === undefined) return;
    remains ??= first.fork();
    first.interrupt();
  };
  await first.replace('db-1');
  if (!remains) throw new Error('The pod was not stopped');
  remains.pass(pause);
  return remains;
}

describe('--abort', () => {
  test.each([
    ['the volume was retained', async () => World.of().killedAfter('patch persistentvolumes', 'db-1')],
    ['the pod was held', async () => World.of().killedAfter('patch pods', 'db-1')],
    ['the pod was stopped', killedAfterStop],
  ])('restores everything without waiting, after %s', async (_, killed) => {
    const world = await killed();
    const { now } = world.state;
    expect([(await abort(world)).verdict, world.state.now]).toEqual(['healthy', now]);
    world.pass(pause);
    expect([policyIn(world), leftoversIn(world), world.etcd.liveVoters.length]).toEqual(['Delete', [], 3]);
  });

  test.each([
    ['etcd remove', 'cannot rejoin'],
    ['patch persistentvolumeclaims', 'cannot rejoin'],
    ['etcd promote', 'no longer has its old volume'],
  ])('after %s says what remains, and the same command finishes', async (write, remainder) => {
    const world = await World.of({ start: 'fixed' }).killedAfter(write, 'db-1');
    const { now } = world.state;
    const { verdict, out } = await abort(world);
    expect([verdict, policyIn(world), leftoversIn(world)]).toEqual(['findings', 'Retain', ['Lease']]);
    // A request of the aborted run can be sent for 10 s, and take effect for 15 s more.
    expect(world.state.now - now).toBe(25_000);
    expect(out).toMatch(new RegExp(`${remainder}[^]*kubectl raft replace sts/db -n demo --pod=db-1`));
    await world.replace('db-1');
    expect(faultsAfterSuccess(world, 'db-1')).toEqual([]);
  });

  test('keeps a pod stopped that would start empty, unless its StatefulSet is gone', async () => {
    const world = await killedAfterStop();
    world.object('persistentvolumeclaims', 'data-db-1').metadata.deletionTimestamp = '2027-01-01T00:00:00Z';
    expect((await abort(world)).out).toContain('Pod db-1 stays stopped');
    expect([policyIn(world), leftoversIn(world)]).toEqual(['Retain', ['finalizer on db-1', 'Lease']]);
    world.object('pods', 'db-1').metadata.finalizers?.push('example.com/other');
    drop(world.state, 'statefulsets', 'db');
    expect((await abort(world)).verdict).toBe('healthy');
    expect(world.object('pods', 'db-1').metadata.finalizers).toEqual(['example.com/other']);
  });

  test.each([
    ['etcdctl member remove $ID', 'the stop of the pod', 'findings'],
    ['sleep 5', 'the removal of the member', 'healthy'],
  ])('with the preStop hook `%s`, undoes everything until %s', async (script, point, verdict) => {
    const world = World.of();
    const [container] = world.object('pods', 'db-1').spec['containers'] as object[];
    const lifecycle = { preStop: { exec: { command: ['sh', '-c', script] } } };
    world.object('pods', 'db-1').spec['containers'] = [{ ...container, lifecycle }];
    expect((await world.replace('db-1', { dryRun: true })).out).toContain(`The point of no return is ${point}.`);
    expect((await abort(await world.fork().killedAfter('patch pods', 'db-1'))).verdict).toBe('healthy');
    const stopped = await abort(await killedAfterStop(world));
    expect([stopped.verdict, stopped.out.includes('preStop hook')]).toEqual([verdict, verdict === 'findings']);
  });

  test('changes nothing if no replacement is unfinished', async () => {
    const world = World.of();
    expect([(await abort(world)).out, world.writes]).toEqual([expect.stringContaining('No replacement of'), []]);
  });

  test('does no harm just before any write of a live run, and never wrongly reports success', async () => {
    const verdicts = new Set<string>();
    for (let index = 0; ; index++) {
      const world = World.of();
      let verdict: string | undefined;
      suspendBeforeWrite(world, index, async () => void ({ verdict } = await abort(world)));
      const { text } = await world.replace('db-1');
      if (verdict === undefined) break;
      verdicts.add(verdict);
      world.pass(pause);
      world.pass(pause);
      const isWhole = world.etcd.liveVoters.length === 3 && leftoversIn(world).length === 0;
      expect({ index, harm: harmIn(world, 'db-1'), isHonest: verdict !== 'healthy' || isWhole }).toEqual({
        index,
        harm: [],
        isHonest: true,
      });
      expect(text).not.toContain('Run the same command again');
    }
    expect([...verdicts]).toEqual(['healthy', 'findings']);
  });
});

test('a rerun gives a stopped voter back at once if a second one has failed', async () => {
  const world = await killedAfterStop();
  world.fail('db-0');
  const { now } = world.state;
  expect((await world.replace('db-1')).err).toContain('Released pod db-1, which restarts on its old volume.');
  expect(world.state.now - now).toBeLessThan(pause);
  world.pass(pause);
  expect([world.etcd.hasQuorum, leftoversIn(world)]).toEqual([true, []]);
});

test('a suspended run that wakes after another has finished says that the work is done', async () => {
  const world = World.of();
  suspendBeforeWrite(world, 8, async () => world.replace('db-1'));
  const { verdict, text } = await world.replace('db-1');
  expect([verdict, text]).toEqual(['healthy', expect.stringContaining('Done. Another run has replaced db-1.')]);
  expect(text).not.toMatch(/again|stay stopped/);
  expect(faultsAfterSuccess(world, 'db-1')).toEqual([]);
});

test('a replacement that version 0.4.0 began is finished, with its backup', async () => {
  const world = await World.of({ start: 'fixed' }).killedAfter('etcd promote', 'db-1');
  const { annotations = {} } = world.object('leases', 'raft-restart-db').metadata;
  const key = 'raftcluster.dev/replacements';
  annotations[key] = JSON.stringify(JSON.parse(String(annotations[key])), (name, value: unknown) =>
    name === 'volumeUids' || name === 'changesMembers' ? undefined : value,
  );
  expect((await world.replace('db-1')).out).toMatch(/old data is on PersistentVolume pv-db-1[^]*To delete it/);
  expect(faultsAfterSuccess(world, 'db-1')).toEqual([]);
});

/** The run has decided on that patch or deletion, and sends it only after `meanwhile`. */
function suspendBeforeWrite({ api }: World, index: number, meanwhile: () => Promise<unknown>): void {
  let count = 0;
  const delayed =
    <Args extends unknown[], Result>(write: (...args: Args) => Promise<Result>) =>
    async (...args: Args) => {
      if (count++ === index) await meanwhile();
      return write(...args);
    };
  api.patch = delayed(api.patch.bind(api));
  api.delete = delayed(api.delete.bind(api));
}
