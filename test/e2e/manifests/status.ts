import { limits } from '../../../src/api/limits.ts';
import type { Change } from './manifest.ts';

const now = '2026-11-22T19:00:00Z';

const memberStatus = {
  id: 'arc-reader-3',
  name: 'arc-reader-3.arc',
  suffrage: 'Voter',
  statefulSet: 'arc-reader',
  ordinal: 3,
  node: 'node-1',
  zone: 'eu-west-1a',
  live: false,
  version: '26.06.3',
  verdict: 'Removing',
  reason: 'RemovingVoter',
  since: now,
  removableAt: now,
  silence: { seconds: 60, absence: '01234567', generations: [2, 1], reporterUid: 'uid', lastHeard: '89abcdef' },
  departure: 'arc-reader-3:0123456789abcdef',
  dead: true,
  outlivedPod: true,
  selfReport: 'Sealed',
  replicaProblem: 'NotCurrent',
  message: 'Pod arc-reader-3 is permanently gone. Removing its member.',
};

const finished = {
  member: 'arc-reader-4',
  suffrage: 'Nonvoter',
  planned: true,
  podUid: '6a1f0b52-8c56-4a0c-9a8f-1f7e9d1c2b3a',
  lostDisk: true,
  dataExpiresAt: now,
  startedAt: now,
  finishedAt: now,
  result: 'Removed',
  answer: '200',
  evidence: 'absent at commit index 812 of term 12, seen by 3 of 4 voters',
  pod: 'arc-writer-4',
};

const ready = {
  type: 'Ready',
  status: 'False',
  observedGeneration: 1,
  lastTransitionTime: now,
  reason: 'RemovingVoter',
  message: 'Removing arc-reader-3.',
};

const statefulSet = {
  name: 'arc-reader',
  uid: '4d1c6c0e-2a57-4a3c-9d65-2f3f8f4c8b11',
  confirmedMemberId: '{pod}',
  start: 1,
  replicas: 3,
  voters: 4,
  liveVoters: 3,
  minSafeReplicas: 2,
  lastOrdinals: { start: 0, replicas: 3 },
  scaleDownDeletesPVCs: true,
  minSafeCause: 'Pod arc-1 holds replicas of 1 stream.',
  scaleDownWarning: 'A scale-down cannot be undone.',
};

/** A status with every field set. */
export const fullStatus: Change = {
  observedGeneration: 1,
  lastHandledReconcileAt: '1795374000',
  certificates: [{ role: 'Server', subject: 'arc', pod: 'arc-writer-0', notAfter: now, state: 'Expiring' }],
  removalAccessError: 'the server requires TLS',
  leader: 'arc-writer-0',
  term: '12',
  leaderPodUid: '6a1f0b52-8c56-4a0c-9a8f-1f7e9d1c2b3a',
  voters: 5,
  liveVoters: 4,
  quorum: 3,
  faultTolerance: 1,
  nodeFaultTolerance: 1,
  zoneFaultTolerance: 0,
  members: [memberStatus],
  statefulSets: [statefulSet],
  absentees: [
    {
      pod: 'arc-reader-2',
      why: 'NotClustered',
      selfReport: 'NotClustered',
      message: 'The pod reports that clustering is disabled.',
    },
  ],
  replicas: 3,
  selector: 'app=arc,role in (reader)',
  scaling: {
    statefulSet: 'arc-reader',
    uid: statefulSet.uid,
    wanted: 2,
    from: 4,
    replicas: 3,
    startedAt: now,
    finishedAt: now,
    stopsAt: 3,
    removedMembers: { revision: 'arc-reader-6d5c9f7b8', comeBack: false },
    admission: { pod: 'arc-reader-3', member: 'arc-reader-3', startedAt: now },
    released: { manager: 'helm', replicas: 1, at: now },
  },
  disks: [
    {
      member: 'arc-reader-0',
      podUid: '6a1f0b52-8c56-4a0c-9a8f-1f7e9d1c2b3a',
      volumes: [{ name: 'pvc-1', uid: '0b9c1c7e-55a0-4d52-8a67-6a2f3c0c9d11', storage: 'ebs.csi.aws.com vol-1' }],
    },
  ],
  coldStart: true,
  waits: [
    {
      kind: 'Removal',
      member: 'arc-4',
      since: '2027-01-31T12:00:00Z',
      deadline: '2027-01-31T12:16:00Z',
      goal: 'delay 60s',
      remaining: 1,
      heldSince: '2027-01-31T12:00:00.000Z',
    },
  ],
  copyCheck: {
    differences: [{ group: 'APP/ORDERS', short: ['arc-2'], fuller: ['arc-0', 'arc-1'], isDamaged: true }],
    error: 'request timed out',
  },
  dataCheck: {
    voters: ['arc-reader-0'],
    required: ['arc-reader-0'],
    omitted: { names: ['arc-1'], otherHistory: true },
  },
  leftovers: [{ id: 'arc-reader-5', cleanedAt: now }],
  decommissioned: ['arc-old-0'],
  removal: {
    member: 'arc-reader-3',
    suffrage: 'Nonvoter',
    planned: true,
    lostDisk: true,
    dataExpiresAt: now,
    holder: 'operator-1',
    phase: 'Removing',
    startedAt: now,
    receiverUid: 'b6f1c1de-52f7-4c59-9d0c-3f0e6f1f7a11',
    pod: 'arc-reader-4',
    attempts: 1,
    term: '12',
    commitIndex: '811',
  },
  removals: [finished],
  pendingRemovals: [{ member: 'arc-reader-4', startedAt: now, receiverUid: 'b6f1c1de-52f7-4c59-9d0c-3f0e6f1f7a11' }],
  disruptionGuard: {
    podDisruptionBudget: 'raftcluster-arc',
    minAvailable: 2,
    evictionsAllowed: 1,
    heldPods: ['arc-0'],
    releasedPods: [{ name: 'arc-0', uid: '6a1f0b52-8c56-4a0c-9a8f-1f7e9d1c2b3a', whileStopped: true }],
    rollouts: [
      {
        statefulSet: 'arc',
        revision: 'arc-6d5c9f7b8',
        bypassRisk: 'The pods form more than one cluster.',
        quorumRisk: 'Kubernetes would stop pod arc-2 next.',
      },
    ],
    bypasses: [{ statefulSet: 'arc', request: now, revision: 'arc-6d5c9f7b8' }],
  },
  deletionGuard: { persistentVolumeClaims: ['data-arc-0'], pods: ['arc-0'] },
  findings: [
    {
      source: 'Member',
      cause: 'PodNotRunning',
      subjects: ['arc-0'],
      state: [{ text: 'It said: ' }, { text: 'No.', source: 'pod arc-0' }, { text: 'Not running.', isDetail: true }],
      steps: [
        {
          kind: 'DeletePods',
          risk: 'MayLoseQuorum',
          condition: 'If it hangs',
          lead: 'run',
          tail: '.',
          isSequel: false,
          statefulSet: 'arc',
          pods: ['arc-0'],
          pvcs: ['data-arc-0'],
          overrides: ['arc-0'],
          member: 'arc-0',
          replicas: 3,
          values: ['a'],
        },
      ],
      noStep: 'None is safe.',
    },
  ],
  conditions: [ready],
};

const many = <T extends object>(count: number, entry: T, key: string) =>
  Array.from({ length: count }, (_, index) => ({ ...entry, [key]: `${key}-${index}` }));

/** The largest status that the server accepts. */
export const longestStatus: Change = {
  ...fullStatus,
  faultTolerance: -8,
  members: many(64, { ...memberStatus, message: 'é'.repeat(1024) }, 'id'),
  statefulSets: many(limits.sets, statefulSet, 'name'),
  absentees: many(64, { pod: '', why: 'NotClustered', message: 'x'.repeat(1024) }, 'pod'),
  leftovers: many(64, { id: '', cleanedAt: now }, 'id'),
  decommissioned: Array.from({ length: 64 }, (_, index) => `id-${index}`),
  removals: many(limits.removals, finished, 'member'),
};

/** Statuses that the server rejects entirely, so the operator must never write them. */
export const refusedStatuses: readonly { readonly change: Change; readonly field: string; readonly message: string }[] =
  [
    { change: { members: many(65, memberStatus, 'id') }, field: 'status.members', message: 'at most 64 items' },
    { change: { members: [memberStatus, memberStatus] }, field: 'status.members[1]', message: 'Duplicate value' },
    {
      change: { members: [{ ...memberStatus, verdict: 'Maybe' }] },
      field: 'status.members[0].verdict',
      message: 'supported values: "Keep", "Waiting", "Blocked", "Removing", "Unmanaged"',
    },
    {
      change: { members: [{ ...memberStatus, message: 'x'.repeat(1025) }] },
      field: 'status.members[0].message',
      message: 'may not be more than 1024',
    },
    {
      change: { members: [{ ...memberStatus, id: 'x'.repeat(257) }] },
      field: 'status.members[0].id',
      message: 'may not be more than 256',
    },
    {
      change: { members: [{ ...memberStatus, since: 'yesterday' }] },
      field: 'status.members[0].since',
      message: 'must be of type date-time',
    },
    {
      change: { statefulSets: many(limits.sets + 1, statefulSet, 'name') },
      field: 'status.statefulSets',
      message: `at most ${limits.sets} items`,
    },
    {
      change: { removals: many(limits.removals + 1, finished, 'member') },
      field: 'status.removals',
      message: `at most ${limits.removals} items`,
    },
    {
      change: { removal: { member: 'a', phase: 'Removing', startedAt: now, attempts: 1 } },
      field: 'status.removal.holder',
      message: 'Required value',
    },
    { change: { decommissioned: ['a', 'a'] }, field: 'status.decommissioned[1]', message: 'Duplicate value' },
    { change: { conditions: [ready, ready] }, field: 'status.conditions[1]', message: 'Duplicate value' },
    {
      change: { conditions: [{ ...ready, reason: 'not a word' }] },
      field: 'status.conditions[0].reason',
      message: 'should match',
    },
  ];

/** An operator that is newer than the CRD may use reasons and conditions that the CRD does not know. */
export const futureStatus: Change = {
  conditions: [ready, { ...ready, type: 'Backward', reason: 'FutureReason' }],
  members: [{ ...memberStatus, reason: 'FutureReason' }],
};
