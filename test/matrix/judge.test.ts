import { expect, test } from '@jest/globals';

import type { Expectation } from './cells/cell.ts';
import { type Ending, type Evidence, judgeDiagnosis, judgeEnding, type Sample } from './judge.ts';

const expected: Expectation = { disablesVoter: false, cause: [/etcd-1/, /is crash-looping/], alerts: ['QuorumLost'] };
const sample: Sample = {
  canWrite: false,
  ready: { type: 'Ready', status: 'False', reason: 'QuorumLost' },
  messages: ['Quorum is lost.', 'Pod etcd-1 is crash-looping.'],
};
const screen = { text: 'demo/etcd: Quorum is lost. Pod etcd-1 is\ncrash-looping.\n', code: 1 };
const evidence: Evidence = {
  samples: [sample],
  unlisted: [],
  isRolloutPending: false,
  alerts: [{ name: 'QuorumLost', severity: 'critical' }],
  screens: { raftCluster: screen, statefulSet: screen },
};
const healthy = { type: 'Ready', status: 'True', reason: 'Healthy' };
const warning = [{ name: 'QuorumLost', severity: 'warning' }];
const servingAndHealthy = { samples: [{ ...sample, canWrite: true, ready: healthy }], alerts: warning };

function checksFailedBy(changes: Partial<Evidence>, expectation: Partial<Expectation> = {}): readonly string[] {
  return judgeDiagnosis({ ...expected, ...expectation }, { ...evidence, ...changes }).map(({ check }) => check);
}

function withLines(lines: string): Partial<Evidence> {
  return { screens: { raftCluster: { ...screen, text: `${screen.text}${lines}` }, statefulSet: screen } };
}

function withPodScreen(text: string, code: number): Partial<Evidence> {
  return { screens: { raftCluster: screen, statefulSet: { text, code } } };
}

test.each<[string, Partial<Evidence>]>([
  ['a true diagnosis', {}],
  ['Healthy while clients write and every voter takes part', servingAndHealthy],
  ['a screen of exactly 80 by 24', withLines(`${'x'.repeat(80)}\n`.repeat(22))],
  ['guard lift while a rollout waits', { ...withLines('kubectl raft guard lift etcd'), isRolloutPending: true }],
])('accepts %s', (_, changes) => {
  expect(checksFailedBy(changes)).toEqual([]);
});

test.each<[string, Partial<Evidence>, string]>([
  ['one Healthy sample while writes fail', { samples: [sample, { ...sample, ready: healthy }, sample] }, 'truth'],
  ['Ready while writes fail', { samples: [{ ...sample, ready: { ...healthy, reason: 'VoterNotLive' } }] }, 'truth'],
  ['Healthy while the store does not list a voter', { ...servingAndHealthy, unlisted: ['etcd-1'] }, 'truth'],
  ['exit status 0 while writes fail', withPodScreen('demo/etcd: Quorum is lost.', 0), 'truth'],
  ['a Healthy headline while writes fail', withPodScreen('demo/etcd: Healthy.', 1), 'truth'],
  ['a status that names the pod without the cause', { samples: [{ ...sample, messages: ['etcd-1'] }] }, 'cause'],
  [
    'a screen without the cause',
    { screens: { raftCluster: { text: 'etcd-1', code: 2 }, statefulSet: screen } },
    'cause',
  ],
  ['silence', { alerts: [] }, 'alert'],
  ['only another alert', { alerts: [{ name: 'StateUnknown', severity: 'warning' }] }, 'alert'],
  ['a critical alert while clients write', { samples: [{ ...sample, canWrite: true }] }, 'alert'],
  ['a screen of 25 lines', withLines('x\n'.repeat(23)), 'screen'],
  ['a screen whose long lines wrap beyond 24 rows', withLines(`${'x'.repeat(81)}\n`.repeat(12)), 'screen'],
  ['guard lift while nothing waits', withLines('kubectl raft guard lift etcd'), 'screen'],
])('rejects %s', (_, changes, check) => {
  expect(checksFailedBy(changes)).toEqual([check]);
});

test('accepts only a warning for a routine operation, and not that for Stalled', () => {
  const stalled = [...warning, { name: 'RaftClusterStalled', severity: 'warning' }];
  const results = [warning, evidence.alerts, stalled].map((alerts) => checksFailedBy({ alerts }, { isRoutine: true }));
  expect(results).toEqual([[], ['alert'], ['alert']]);
});

test('rejects Healthy while the failure disables a voter that the store still lists', () => {
  expect(checksFailedBy(servingAndHealthy, { disablesVoter: true })).toEqual(['truth']);
});

const ending: Ending = { isHealthy: true, isGuarded: true, unlisted: [], kept: ['keys/1'], lost: [], alerts: [] };

test('accepts a repair that ends healthy and guarded, with all data', () => {
  expect(judgeEnding(ending)).toEqual([]);
});

test.each<[Partial<Ending>, string]>([
  [{ isHealthy: false }, 'the store is not healthy'],
  [{ isGuarded: false }, 'the disruption guard is not active'],
  [{ unlisted: undefined }, 'no leader lists the voters'],
  [{ unlisted: ['etcd-1'] }, 'etcd-1 is not a voter'],
  [{ kept: [] }, 'no write was read back'],
  [{ lost: ['keys/2', 'keys/3'] }, 'UNSAFE: 2 acknowledged writes are lost'],
  [{ alerts: warning }, 'QuorumLost still fires'],
])('rejects a repair that ends with %j', (changes, text) => {
  expect(judgeEnding({ ...ending, ...changes })).toEqual([{ check: 'repair', text }]);
});
