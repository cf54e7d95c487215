import { expect, test } from '@jest/globals';

import { raftClusterSpec, raftClusterStatus } from '../../../src/api/raftcluster.ts';
import { snapshotOf } from '../../../src/cli/kube/snapshot.ts';
import { dataOf } from '../../../src/cli/report/data.ts';
import type { ReportData } from '../../../src/cli/report/data.ts';
import { withVerdict } from '../../../src/cli/diagnosis/checks/diagnose-store.ts';
import { diagnosisFromRaftCluster } from '../../../src/cli/diagnosis/from-raft-cluster.ts';
import { reportText } from '../../../src/cli/report/text.ts';
import { projectPod, projectSet } from '../../../src/controller/cache/projections.ts';
import { screen } from './screen.ts';

const time = '2027-01-31T12:00:00Z';

interface Situation {
  readonly replicas?: number;
  readonly pods?: number;
  /** Overrides the status row of db-2. */
  readonly last?: object;
  readonly status?: object;
  readonly spec?: object;
  /** The node and zone of each pod. */
  readonly places?: readonly object[];
}

function reportOf({ replicas = 3, pods = replicas, last, status, spec, places }: Situation) {
  const metadata = (name: string) => ({ name, namespace: 'demo', uid: name, resourceVersion: '1' });
  const set = projectSet({ metadata: metadata('db'), spec: { replicas }, status: { replicas: pods } });
  const existing = Array.from({ length: pods }, (_, n) => ({
    ...projectPod({ metadata: metadata(`db-${n}`) }),
    ...places?.[n],
    spec: {},
    hasNeverRun: false,
    readAt: 0,
    phase: 'Running',
  }));
  const row = {
    suffrage: 'Voter',
    statefulSet: 'db',
    live: true,
    verdict: 'Keep',
    reason: 'InRange',
    since: time,
    message: '-',
  };
  const cluster = {
    name: 'db',
    generation: 1,
    spec: raftClusterSpec.parse({ store: { type: 'Etcd' }, members: [{ statefulSet: 'db' }], ...spec }),
    status: raftClusterStatus.parse({
      observedGeneration: 1,
      leader: 'db-0',
      voters: 3,
      liveVoters: 3,
      quorum: 2,
      members: [0, 1, 2].map((ordinal) => ({ ...row, id: `db-${ordinal}`, ordinal, ...(ordinal === 2 && last) })),
      conditions: ['Ready', 'QuorumHealthy'].map((type) => ({
        type,
        status: 'True',
        reason: 'Healthy',
        message: '-',
        observedGeneration: 1,
        lastTransitionTime: time,
      })),
      ...status,
    }),
  };
  return withVerdict(
    diagnosisFromRaftCluster(cluster, snapshotOf('demo', [set], new Map(existing.map((pod) => [pod.name, pod])))),
  );
}

/** As `-o json` prints it. */
function jsonOf(situation: Situation): ReportData {
  const { terminal, written } = screen();
  terminal.printData(dataOf(reportOf(situation)), 'json');
  return JSON.parse(written.out) as ReportData;
}

const down = (more: object = {}) => ({ last: { live: false, ...more } });

test.each<[string, Situation, string, string]>([
  ['is live', {}, 'live', 'healthy'],
  ['is not current in its streams', { last: { replicaProblem: 'NotCurrent' } }, 'live', 'findings'],
  ['was not reached', down(), 'unknown', 'unknown'],
  ['responds without following', down({ version: '3.7.0' }), 'not live', 'findings'],
  ['is sealed', down({ selfReport: 'Sealed' }), 'sealed', 'findings'],
  ['reports what only a newer operator knows', down({ selfReport: 'New' }), 'not live', 'findings'],
  ['an older operator calls sealed', down({ message: 'The member is sealed.' }), 'unknown', 'unknown'],
  ['lost its data', down({ selfReport: 'NotClustered' }), 'not live', 'findings'],
  ['has no pod although it is desired', { pods: 2, ...down() }, 'not live', 'findings'],
  ['was scaled away and is gone', { replicas: 2, ...down({ reason: 'Settling' }) }, 'dead', 'findings'],
  ['was scaled away while the operator was down', { replicas: 2 }, 'dead', 'findings'],
  ['was scaled away and still has a pod', { replicas: 2, pods: 3, ...down() }, 'unknown', 'unknown'],
  ['has no pod but sends heartbeats', { replicas: 2, ...down({ reason: 'StillAlive' }) }, 'unknown', 'unknown'],
  ['may belong to another pod', { replicas: 2, ...down({ reason: 'IdentityMismatch' }) }, 'unknown', 'unknown'],
  ['belongs to no StatefulSet', down({ statefulSet: undefined, ordinal: undefined }), 'unknown', 'unknown'],
])('a member that %s', (_, situation, state, verdict) => {
  const report = reportOf(situation);
  expect([report.members[2]?.state, report.verdict]).toEqual([state, verdict]);
});

test.each<[string, Situation]>([
  ['an older spec', { status: { observedGeneration: 0 } }],
  ['a suspended RaftCluster', { spec: { suspend: true } }],
  [
    'a pod that may run another cluster',
    { status: { absentees: [{ pod: 'db-3', why: 'Unauthorized', message: '-' }] } },
  ],
])('a status with %s is not reported as healthy', (_, situation) =>
  expect(reportOf(situation).verdict).toBe('unknown'),
);

test.each([
  [{ pod: 'db-3', why: 'NotClustered', message: 'Vault is not initialized' }, '1 pod not joined: db-3.'],
  [{ pod: 'db-3', why: 'Unreachable', selfReport: 'Sealed', message: '-' }, '1 pod sealed: db-3.'],
  [{ pod: 'db-3', why: 'Unreachable', message: 'Vault is sealed' }, 'Cannot query db-3.'],
  [{ pod: 'db-4', why: 'NotClustered', message: 'Vault is not initialized' }, 'Waiting for db-3 to join.'],
])('with 4 replicas, the absentee %j gives: %s', (absentee, summary) =>
  expect(reportOf({ replicas: 4, status: { absentees: [absentee] } }).summary).toBe(`${summary} Tolerates 1 failure.`),
);

test('a sealed member is shown as such without a leader', () => {
  const health = {
    type: 'QuorumHealthy',
    status: 'Unknown',
    reason: 'AdminUnreachable',
    message: '-',
  };
  const conditions = [{ ...health, observedGeneration: 1, lastTransitionTime: time }];
  const report = reportOf({
    ...down({ selfReport: 'Sealed' }),
    status: { leader: undefined, liveVoters: undefined, conditions },
  });
  expect([report.members[2]?.state, report.verdict]).toEqual(['sealed', 'findings']);
});

test('a pod that is not a member is named with its cause, once', () => {
  const absentees = [
    { pod: 'db-3', why: 'OldData', message: 'Its member was removed.' },
    { pod: 'db-4', why: 'NotClustered', message: 'Vault is not initialized' },
  ];
  const common = { observedGeneration: 1, lastTransitionTime: time };
  const conditions = [
    { ...common, type: 'QuorumHealthy', status: 'True', reason: 'Healthy', message: '-' },
    {
      ...common,
      type: 'MembersInSync',
      status: 'False',
      reason: 'MemberMissing',
      message: 'db-3: Its member was removed.',
    },
  ];
  expect(jsonOf({ replicas: 5, status: { absentees, conditions } }).notes).toEqual([
    'db-3: Its member was removed.',
    'db-4: Vault is not initialized',
  ]);
});

const onNodes = (nodes: string, zones: readonly string[] = []) =>
  Array.from(nodes, (node, ordinal) => ({ node, zone: zones[ordinal] }));

test.each<[string, Situation, string]>([
  ['a shared node', { places: onNodes('aac') }, 'Healthy. Tolerates 1 pod failure. Losing node a breaks quorum.'],
  [
    'a shared zone',
    { places: onNodes('abc', ['east', 'west', 'west']) },
    'Healthy. Tolerates 1 pod failure. Losing zone west breaks quorum.',
  ],
  ['one pod per node', { places: onNodes('abc') }, 'Healthy. Tolerates 1 failure.'],
  [
    'a stale node in the status',
    { places: onNodes('abc'), last: { node: 'a' }, status: { nodeFaultTolerance: 0 } },
    'Healthy. Tolerates 1 failure.',
  ],
  [
    'no spare voter',
    { places: onNodes('aac'), ...down({ version: '3.7.0' }) },
    '1 member not live. One more failure breaks quorum.',
  ],
])('the summary with %s', (_, situation, summary) => expect(reportOf(situation).summary).toBe(summary));

function screenOf(situation: Situation): string {
  const { terminal, written } = screen();
  terminal.print(reportText(reportOf(situation), 0));
  return written.out;
}

test('the members show their nodes, and zones only if a pod has one', () => {
  const text = screenOf({ places: onNodes('aac') });
  expect(text).toContain('\nFault tolerance: 1 pod, 0 nodes\n');
  expect(text).toMatch(/STATE +NODE\ndb-0 +leader +Running +live +a\n[^]*\ndb-0, db-1 share node a\.\n/);
  expect(screenOf({ places: onNodes('abc', ['east']) })).toMatch(/NODE +ZONE\ndb-0 .* live +a +east\n/);
});

test('long node names get a table of their own, within 80 columns', () => {
  const places = [1, 1, 2].map((host) => ({
    node: `ip-10-0-123-4${host}.eu-west-1.compute.internal`,
    zone: 'eu-west-1a',
  }));
  const text = screenOf({ places });
  expect(text).toMatch(/STATE\n[^]*\nNODE +ZONE +MEMBERS\nip-10-0-123-41\S+ +eu-west-1a +db-0, db-1\n/);
  expect(text.split('\n').filter((line) => /^(db|ip)-/.test(line) && line.length > 80)).toEqual([]);
});

test.each([
  ['Valid', 'healthy', /^Healthy\. Tolerates 1 failure\.$/, []],
  [
    'Expiring',
    'healthy',
    /^Healthy\..* A certificate expires on 2027-01-31\.$/,
    [`"db" of pod db-1 expires at ${time}`],
  ],
  ['Expired', 'findings', /^A certificate has expired\./, [`"db" of pod db-1 expired at ${time}`]],
])('a certificate that is %s gives the verdict %s', (state, verdict, summary, notes) => {
  const certificates = [{ role: 'Server', subject: 'db', pod: 'db-1', notAfter: time, state }];
  expect(jsonOf({ status: { certificates } })).toMatchObject({
    verdict,
    summary: expect.stringMatching(summary),
    certificates,
    notes: notes.map((note) => expect.stringContaining(note)),
  });
});
