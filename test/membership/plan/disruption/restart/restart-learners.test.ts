import { expect, test } from '@jest/globals';

import { assess } from '../../../../../src/membership/assess/assess.ts';
import { planRestart } from '../../../../../src/membership/plan/disruption/restart/restart.ts';
import type { OperatorFacts } from '../../../../../src/membership/plan/disruption/restart/request.ts';
import { drivers } from '../../../../../src/stores/drivers.ts';
import { cluster } from '../../../cluster.ts';
import type { Cluster } from '../../../cluster.ts';
import { rendered } from '../restarting.ts';

const { joining } = drivers.Etcd.traits;

/** The last pod is a learner, which the store may promote by itself. */
function withLearner(voters: number, isManual = true): Cluster {
  const world = cluster()
    .set('arc', { replicas: voters + 1, revision: 'old', claims: ['data'] })
    .voters(voters)
    .member(`arc-${voters}`, 'Nonvoter');
  const traits = { ...world.environment.traits, promotesLearners: true, ...(isManual && joining && { joining }) };
  world.environment = { ...world.environment, traits };
  return world;
}

function plan(world: Cluster, operator?: OperatorFacts) {
  const scope = [...world.observe().pods.keys()];
  const selection = { scope, selected: new Set(scope.map((pod) => `${pod}-uid`)), nonVoters: scope.slice(-1) };
  const rest = { operator, unreached: new Map(), failingSince: undefined, now: world.now() };
  return rendered(planRestart(assess(world.context()), { ...selection, ...rest }), world);
}

test('a learner is not called a follower, and need not be a voter after its restart', () => {
  const world = withLearner(5);
  expect(plan(world).order[0]).toEqual({ pod: 'arc-5', role: 'non-voter' });
  expect(plan(world.pod('arc-5', { uid: 'replaced' })).next).toMatchObject({ kind: 'EvictPod', pod: 'arc-4' });
});

test('a learner that only a user promotes refuses the restart at once if no voter can be spared', () => {
  expect(plan(withLearner(3)).next).toEqual({
    kind: 'refused',
    message: expect.stringMatching(/arc-3 is a learner.*`etcdctl member promote arc-3`/),
  });
});

test('a learner that the store or the operator promotes is awaited, by name', () => {
  const operator = { name: 'db', budget: undefined, spareVoters: 0, isSuspended: false, isChanging: true };
  expect(plan(withLearner(3), operator).next).toMatchObject({ kind: 'waiting' });
  expect(plan(withLearner(3, false).pod('arc-3', { uid: 'replaced' })).next).toEqual({
    kind: 'waiting',
    message: 'No voter can be spared until these pods are voters: arc-3.',
  });
});
