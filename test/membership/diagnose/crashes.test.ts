import { describe, expect, test } from '@jest/globals';

import { restoreFinding } from '../../../src/api/advice/finding.ts';
import { lineOf } from '../../../src/api/advice/message.ts';
import type { PodFacts } from '../../../src/membership/model/observation.ts';
import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { stop } from '../plan/disruption/guarded.ts';
import { verifiedBy } from '../proof.ts';
import type { Proof } from '../proof.ts';

const crashing = { problem: 'CrashLoopBackOff', crashLooping: true };
const describePod = 'kubectl describe pod db-1 -n db';

/** The cause of the first finding, and the command or kind of each of its steps. */
function adviceAfter(proof: Proof, change: (world: Cluster) => unknown) {
  const world = verifiedBy(proof, () => cluster().set('db').voters(3));
  world.reconcile();
  change(world);
  const { findings = [] } = world.reconcile().status;
  const [first] = findings.map((each) => restoreFinding(each, { namespace: 'db', raftCluster: 'db' }));
  return { cause: first?.cause, steps: first?.steps.map((each) => lineOf(each) ?? each.command.kind) ?? [] };
}

describe.each<[string, (world: Cluster, facts: Partial<PodFacts>) => unknown]>([
  ['a voter', (world, facts) => stop(world, 'db-1', facts)],
  ['a learner', (world, facts) => stop(world.notMember('db-1').member('db-1', 'Nonvoter'), 'db-1', facts)],
  ['a pod that is not a member', (world, facts) => stop(world.notMember('db-1'), 'db-1', facts)],
  ['a majority', (world, facts) => stop(stop(world.leader(undefined), 'db-1', facts), 'db-2', facts)],
])('the first step for %s', (_, fail) => {
  describe.each(['comparison', 'quorumRead'] as const)('in a store with %s', (proof) => {
    test.each<[string, Partial<PodFacts>, string]>([
      ['OutOfMemory', { ...crashing, outOfMemory: 'store' }, 'RaiseMemoryLimit'],
      ['InitContainerFails', { ...crashing, failingInit: 'chown' }, 'kubectl logs -n db db-1 -c chown'],
      ['PodNotRunning', { problem: 'ImagePullBackOff' }, describePod],
      [
        'PodNotRunning',
        { problem: 'CreateContainerConfigError', crashLooping: true, outOfMemory: 'store' },
        describePod,
      ],
    ])('fits the cause %s of %j', (cause, facts, first) => {
      const advice = adviceAfter(proof, (world) => fail(world, facts));
      expect([advice.cause, advice.steps[0]]).toEqual([cause, first]);
    });
  });
});

test('a member that lacks memory is restarted with a higher limit, and is neither replaced nor removed', () =>
  expect(
    adviceAfter('quorumRead', (world) => stop(world, 'db-1', { ...crashing, outOfMemory: 'store' })).steps,
  ).toEqual(['RaiseMemoryLimit', 'kubectl raft restart sts/db -n db --pod=db-1']));
