import { expect, test } from '@jest/globals';

import type { RaftClusterStatus } from '../../../src/api/raftcluster.ts';
import { statusEventsBetween } from '../../../src/controller/report/status-events.ts';

const budget = { podDisruptionBudget: 'raftcluster-db', minAvailable: 2, evictionsAllowed: 0 };
const rollout = { statefulSet: 'db', revision: 'new' };
const risky = { ...rollout, quorumRisk: 'Kubernetes would stop pod db-2 next.' };

function guard(change: Partial<RaftClusterStatus['disruptionGuard']> = {}): RaftClusterStatus {
  return { disruptionGuard: { ...budget, heldPods: ['db-2'], rollouts: [risky], ...change } };
}

const bypassed = guard({ bypasses: [{ ...rollout, request: 'now' }] });

test.each<[string, RaftClusterStatus, RaftClusterStatus]>([
  ['a bypass annotation', guard(), bypassed],
  ['an annotation that came with the template', guard({ rollouts: [] }), bypassed],
  ['a lift or the end of the guard', guard(), {}],
  ['a spec that guards only evictions', guard(), { disruptionGuard: budget }],
  ['a spec without that StatefulSet', guard(), guard({ heldPods: ['db-read-0'], rollouts: [] })],
])('%s gets a warning with the risk', (_, before, after) =>
  expect(statusEventsBetween(before, after)).toEqual([
    expect.objectContaining({
      type: 'Warning',
      reason: 'RolloutsUnprotected',
      note: expect.stringContaining(risky.quorumRisk),
    }),
  ]),
);

const atZero = { name: 'db', replicas: 0, voters: 3, liveVoters: 0, minSafeReplicas: 0 };

test.each<[string, RaftClusterStatus, RaftClusterStatus]>([
  ['a rollout that is still held', guard(), guard()],
  ['a bypass that was reported before', bypassed, bypassed],
  ['a lift during a bypass', bypassed, {}],
  ['the annotation of an earlier revision', guard(), guard({ bypasses: [{ statefulSet: 'db', request: 'old' }] })],
  ['a lift without a risk', guard({ rollouts: [rollout] }), {}],
  ['a scale to 0', guard(), { ...guard({ heldPods: [], rollouts: [] }), statefulSets: [atZero] }],
])('%s gets none', (_, before, after) => expect(statusEventsBetween(before, after)).toEqual([]));
