import { describe, expect, test } from '@jest/globals';

import { electionTime, transferRetryAfter } from '../../../../../src/membership/assess/successors.ts';
import { after, evictionIn, parallel, rolling, stray, updated } from '../guarded.ts';

test.each([
  [3, 2, false],
  [3, 1, true],
  [5, 3, false],
  [5, 2, true],
])('for %i voters without a leader, scaled to %i pods, a bypass risks an outage: %s', (voters, pods, isRisky) => {
  const guard = after((world) => world.scale('arc', pods).leader(undefined), {}, voters);
  guard.settle();
  const rollouts = guard.world.status.disruptionGuard?.rollouts;
  expect(rollouts?.map(({ bypassRisk }) => bypassRisk !== undefined)).toEqual([isRisky]);
});

test.each([
  [3, 'EvictPod'],
  [2, undefined],
])('with %i of three Ready voters healthy in the status of the budget, the action is %s', (healthy, kind) => {
  const guard = rolling();
  guard.healthy = () => healthy;
  expect(guard.plan().action?.kind).toBe(kind);
});

test.each([
  [1, undefined],
  [0, 'EvictPod'],
])('%i ms before the pause after a refused eviction ends, the action is %s', (remaining, kind) => {
  const guard = rolling();
  guard.remember({ refusedEviction: { message: 'Refused.', until: guard.world.now().monotonic + remaining } });
  expect(guard.plan().action?.kind).toBe(kind);
});

describe('a leader that was requested to transfer leadership', () => {
  function actionAfter(elapsed: number): string | undefined {
    const guard = rolling().traits({ transfersLeadership: true });
    const { world } = guard;
    world.leader('arc-1').pod('arc-2', updated(2));
    guard.remember({ leadershipTransfer: { from: 'arc-1', at: world.now().monotonic - elapsed } });
    return guard.settle()?.kind;
  }

  test('is evicted as soon as an election would be over', () => {
    expect(actionAfter(electionTime - 1)).toBeUndefined();
    expect(actionAfter(electionTime)).toBe('EvictPod');
  });

  test('gets another request as soon as a retry is due', () => {
    expect(actionAfter(transferRetryAfter - 1)).toBe('EvictPod');
    expect(actionAfter(transferRetryAfter)).toBe('TransferLeadership');
  });
});

test.each([
  [2, false],
  [3, true],
])(
  'with OnDelete and %i voters, none of which the budget can spare now, a restart is advised: %s',
  (voters, isAdvised) => {
    const guard = rolling(voters, { strategy: 'OnDelete' });
    guard.healthy = () => 2;
    guard.settle();
    expect(guard.condition?.includes('kubectl raft restart')).toBe(isAdvised);
  },
);

describe('beside a stray pod, two live voters are not a verified quorum', () => {
  test('of five voters, even if the budget had verified only three', () => {
    const guard = after((world) => world.hangs('arc-3', 'arc-4'), parallel, 5);
    guard.settle();
    stray(guard.world, 'arc-2');
    expect(evictionIn(guard)).toBeUndefined();
  });

  test('of five verified voters, even if their leader lists only three', () => {
    const guard = after((world) => stray(world, 'arc-2'), parallel, 5);
    for (const pod of ['arc-3', 'arc-4']) guard.world.notMember(pod).pod(pod, { uid: `${pod}-recreated` });
    expect(evictionIn(guard)).toBeUndefined();
  });
});
