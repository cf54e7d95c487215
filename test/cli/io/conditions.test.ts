import { expect, test } from '@jest/globals';

import { render, stepsIn } from '../../../src/api/advice/message.ts';
import { raftClusterSpec } from '../../../src/api/raftcluster.ts';
import type { StoredFinding } from '../../../src/api/status-findings.ts';
import { quoteCondition } from '../../../src/cli/io/conditions.ts';

const spec = raftClusterSpec.parse({
  store: { type: 'Vault' },
  members: [{ statefulSet: 'a' }, { statefulSet: 'b' }],
  admin: { kubernetesAuth: { role: 'operator', serviceAccountRef: { name: 'login' } } },
});

const message = 'The words. Run `kubectl delete pvc data-a-0`.';
const condition = (type: string, status: string, reason: string) => ({ type, status, reason, message });
const restart = { kind: 'RestartOutdated', risk: 'Changes', statefulSet: 'b', lead: 'Run' } as const;
const finding = (source: string, cause = 'Other'): StoredFinding => ({
  source,
  cause,
  subjects: ['b-0'],
  state: [{ text: `${source}. ` }],
  steps: [restart],
});
const advice = 'Run `kubectl raft restart sts/b sts/a --store=Vault --token-secret=NAME -n demo --outdated`.';

const [lost, stalled] = [condition('QuorumHealthy', 'False', 'QuorumLost'), condition('Stalled', 'True', 'StoreAlarm')];
const findings = ['QuorumLost', 'StoreAlarm', 'Membership', 'DisruptionGuard'].map((source) => finding(source));

function quoted(of: typeof lost, stored?: StoredFinding[]) {
  return quoteCondition(of, {
    namespace: 'demo',
    name: 'db',
    spec,
    status: { conditions: [lost, stalled], findings: stored },
  });
}

test.each([
  [lost, 'QuorumLost.'],
  [stalled, 'StoreAlarm.'],
  [condition('DisruptionGuarded', 'True', 'RolloutWaiting'), 'DisruptionGuard.'],
  [condition('Ready', 'False', 'QuorumLost'), 'QuorumLost.'],
  [condition('Ready', 'False', 'StoreAlarm'), 'StoreAlarm.'],
  [condition('Ready', 'False', 'MemberMissing'), 'b-0: Membership.'],
  [condition('Ready', 'False', 'DataAtRisk'), 'b-0: Member.'],
])('%j has the steps of its finding, with every StatefulSet and the flags of the store', (of, state) =>
  expect(render(quoted(of, [...findings, finding('Member'), finding('Member', 'DataAtRisk')]))).toBe(
    `${state} ${advice}`,
  ),
);

test.each([
  ['an older operator', undefined],
  ['another finding', [finding('DisruptionGuard')]],
  ['a step of a newer operator', [{ ...finding('QuorumLost'), steps: [{ ...restart, kind: 'Newer' }] }]],
])('with %s, the message is text', (_, stored) => {
  expect(quoted(lost, stored)).toBe(message);
  expect(stepsIn(quoted(lost, stored))).toEqual([]);
});
