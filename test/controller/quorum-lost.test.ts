import { expect, test } from '@jest/globals';

import { World } from './fakes/world.ts';

/** The columns of `kubectl get raft`: `True 5 5 2 Healthy`. */
function shown(world: World): string {
  const { conditions = [], voters, liveVoters, faultTolerance } = world.status();
  const ready = conditions.find(({ type }) => type === 'Ready');
  return [ready?.status, voters, liveVoters ?? '-', faultTolerance ?? '-', ready?.reason].join(' ');
}

/** Five voters, of which one is frozen: requests to it time out after 5 s. */
async function oneFrozen(leader: string): Promise<World> {
  const world = World.healthy();
  world.store.leader = leader;
  void world.controller.run(world.stopping.signal);
  await world.clock.advance(5_000);
  expect(shown(world)).toBe('True 5 5 2 Healthy');
  world.store.reading = async (id) => {
    if (id !== 'arc-2') return undefined;
    await world.clock.sleep(5_000);
    return { kind: 'failed', failure: 'timeout', message: 'no response within 5 s' };
  };
  return world;
}

/** Deletes two pods at once. The survivors still name their leader for one second. */
async function killTwo(world: World, ...pods: readonly string[]): Promise<void> {
  const frozen = world.store.reading;
  const leaderless = world.clock.now().monotonic + 1_000;
  world.store.reading = async (id, node, withLiveness) =>
    (await frozen?.(id, node, withLiveness)) ??
    (world.clock.now().monotonic < leaderless
      ? undefined
      : { kind: 'view', view: world.store.view(id, { role: 'Candidate', leaderId: null }) });
  for (const name of pods) world.delete('pods', name);
  await world.clock.advance(500);
}

test.each([
  ['the leader among them', 'arc-4'],
  ['the leader not among them', 'arc-0'],
])(
  'two pods are killed while a third is frozen, %s: the status is uncertain within half a second, then accurate',
  async (_, leader) => {
    const world = await oneFrozen(leader);
    await killTwo(world, 'arc-3', 'arc-4');
    expect(shown(world)).toBe('Unknown 5 - - AdminUnreachable');
    expect(world.status().members?.filter(({ live }) => live)).toEqual([]);
    expect(world.status().conditions?.[0]?.message).toMatch(/^arc-3, arc-4 just became unavailable\. Rechecking/);
    await world.clock.advance(7_000);
    expect(shown(world)).toBe('False 5 2 -1 QuorumLost');
    expect(world.reasons).toEqual(['Healthy', 'AdminUnreachable', 'QuorumLost']);
    world.stopping.abort();
  },
);

test('when a pod is killed and more than a quorum remains, no voter without a pod is shown as live', async () => {
  const world = await oneFrozen('arc-0');
  world.store.reading = async () => new Promise<never>(() => {});
  world.delete('pods', 'arc-3');
  await world.clock.advance(500);
  expect(shown(world)).toBe('True 5 4 1 VoterNotLive');
  const { members, statefulSets, conditions } = world.status();
  expect(members?.filter(({ live }) => !live).map(({ id }) => id)).toEqual(['arc-3']);
  expect(statefulSets).toMatchObject([{ voters: 5, liveVoters: 4 }]);
  expect(conditions?.[0]?.message).toBe(
    '4 of 5 voters are live (quorum: 3). arc-0 is the leader. arc-3 just became unavailable. Rechecking members.',
  );
  world.stopping.abort();
});

test('the result of a reconcile is not lost if the status was amended meanwhile', async () => {
  const world = await oneFrozen('arc-0');
  await killTwo(world, 'arc-3', 'arc-4');
  expect(world.status().conditions?.[0]?.message).toContain('just became unavailable');
  // The request to the frozen node has just timed out.
  await world.clock.advance(4_700);
  expect(world.status().conditions?.[0]?.message).not.toContain('just became unavailable');
  world.stopping.abort();
});
