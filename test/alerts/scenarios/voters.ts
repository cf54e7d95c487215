import { ofCluster, reports, scenariosOf } from '../scenario.ts';

const intolerant = scenariosOf('RaftClusterNoFaultTolerance', ofCluster('warning'));
const shared = scenariosOf('RaftClusterSharedNode', ofCluster('warning'));
const notLive = scenariosOf('RaftClusterVoterNotLive', ofCluster('warning'));
const lostDisk = scenariosOf('RaftClusterMayHaveLostDisk', ofCluster('warning'));
const missing = scenariosOf('RaftClusterMemberMissing', ofCluster('warning'));
const dead = scenariosOf('RaftClusterDeadVoterNotRemoved', ofCluster('warning'));

interface Counts {
  readonly voters: string;
  readonly live: string;
  readonly tolerance: string;
  readonly dead?: string;
  readonly age?: string;
}

const counted = ({ voters, live, tolerance, dead: gone = '0x400', age = '0x400' }: Counts, pod?: string) => [
  reports('voters', voters, {}, pod),
  reports('live_voters', live, {}, pod),
  reports('fault_tolerance', tolerance, {}, pod),
  reports('dead_voters', gone, {}, pod),
  reports('oldest_dead_voter_age_seconds', age, {}, pod),
  reports('removal_delay_seconds', '60x400', {}, pod),
];

export const voterScenarios = [
  intolerant('fires after ten minutes without a spare voter, with the numbers', {
    series: counted({ voters: '3x60', live: '2x60', tolerance: '0x60' }),
    silentAt: ['9m30s'],
    firesAt: ['10m', '25m'],
    annotations: {
      summary: 'RaftCluster db/arc will lose quorum if one more voter fails.',
      description:
        'For 10 minutes, 2 of 3 voters have been live, which is the minimum for quorum. Restore or add a voter before you stop any pod.',
      runbook: 'docs/runbooks/no-fault-tolerance.md',
    },
  }),
  intolerant('fires for two voters, both of them live', {
    series: counted({ voters: '2x60', live: '2x60', tolerance: '0x60' }),
    firesAt: ['10m'],
  }),
  intolerant('is silent about a single voter', {
    series: counted({ voters: '1x60', live: '1x60', tolerance: '0x60' }),
    silentAt: ['10m', '25m'],
  }),
  intolerant('is silent about a scale-down whose voters are removed after the removal delay', {
    series: counted({ voters: '5x10 3x50', live: '5x6 3x54', tolerance: '2x6 0x3 1x50' }),
    silentAt: ['4m', '6m', '15m'],
  }),
  intolerant('is silent about a quorum that is lost', {
    series: counted({ voters: '3x60', live: '1x60', tolerance: '-1x60' }),
    silentAt: ['10m', '25m'],
  }),
  ...['NoLeader', 'SplitBrain'].map((reason) =>
    intolerant(`leaves ${reason} to its own alert`, {
      series: [...counted({ voters: '3x60', live: '3x60', tolerance: '0x60' }), reports('ready', '0x60', { reason })],
      silentAt: ['10m', '25m'],
    }),
  ),
  intolerant('is silent while the state is unknown', {
    series: [reports('voters', '3x60')],
    silentAt: ['10m', '25m'],
  }),
  intolerant('uses the worse value if two replicas report', {
    series: [
      ...counted({ voters: '3x60', live: '2x60', tolerance: '0x60' }),
      ...counted({ voters: '3x60', live: '3x60', tolerance: '1x60' }, 'operator-b'),
    ],
    firesAt: ['10m'],
  }),
  intolerant('keeps firing through a failover', {
    series: [
      ...counted({ voters: '3x24 stale', live: '2x24 stale', tolerance: '0x24 stale' }),
      ...counted({ voters: '_x27 3x60', live: '_x27 2x60', tolerance: '_x27 0x9 1x50' }, 'operator-b'),
    ],
    firesAt: ['12m', '13m', '14m', '18m', '22m'],
    silentAt: ['25m'],
  }),

  shared('fires after an hour with the quorum on one node', {
    series: [reports('fault_tolerance', '1x200'), reports('node_fault_tolerance', '0x200')],
    silentAt: ['59m30s'],
    firesAt: ['1h', '90m'],
    annotations: {
      summary: 'RaftCluster db/arc will lose quorum if one node fails.',
      description:
        'For an hour, one node has run more live voters than the cluster can spare. Kubernetes does not move them. Run `kubectl raft status arc -n db` to see the node and its pods.',
      runbook: 'docs/runbooks/shared-node.md',
    },
  }),
  shared('is silent about voters on different nodes of one zone', {
    series: [
      reports('fault_tolerance', '1x200'),
      reports('node_fault_tolerance', '1x200'),
      reports('zone_fault_tolerance', '0x200'),
    ],
    silentAt: ['1h', '90m'],
  }),
  shared('is silent without a spare voter, which another alert reports', {
    series: [reports('fault_tolerance', '0x200'), reports('node_fault_tolerance', '0x200')],
    silentAt: ['1h', '90m'],
  }),
  shared('keeps firing through a failover, and ends five minutes after a pod has moved', {
    series: [
      reports('fault_tolerance', '1x129 stale', {}, 'operator-a'),
      reports('node_fault_tolerance', '0x129 stale', {}, 'operator-a'),
      reports('fault_tolerance', '_x132 1x60', {}, 'operator-b'),
      reports('node_fault_tolerance', '_x132 0x7 1x52', {}, 'operator-b'),
    ],
    firesAt: ['65m', '65m30s', '66m', '70m', '74m'],
    silentAt: ['76m'],
  }),
  notLive('fires when a voter whose pod exists has not followed for half an hour', {
    series: counted({ voters: '5x90', live: '4x90', tolerance: '1x90', dead: '1x90' }),
    silentAt: ['29m30s'],
    firesAt: ['30m', '44m'],
    annotations: {
      summary: 'RaftCluster db/arc has voters that are not live although their pods exist.',
      description:
        'For 30 minutes, 1 of its voters have not followed the leader. Their pods may still be Ready. Run `kubectl describe raft arc -n db` to see the cause.',
      runbook: 'docs/runbooks/voter-not-live.md',
    },
  }),
  notLive('is silent about a rolling restart', {
    series: counted({ voters: '5x90', live: '4x10 5 4x10 5 4x60', tolerance: '1x90', dead: '1x10 0 1x10 0 1x45 0x20' }),
    silentAt: ['30m', '32m'],
  }),
  notLive('leaves a voter whose pod is gone to another alert', {
    series: counted({ voters: '5x90', live: '4x90', tolerance: '1x90', dead: '1x90', age: '60+30x90' }),
    silentAt: ['30m', '44m'],
  }),
  notLive('leaves a cluster without a spare voter to another alert', {
    series: counted({ voters: '3x90', live: '2x90', tolerance: '0x90', dead: '1x90' }),
    silentAt: ['30m', '44m'],
  }),
  notLive('is silent while all are live', {
    series: counted({ voters: '5x90', live: '5x90', tolerance: '2x90' }),
    silentAt: ['30m', '44m'],
  }),
  notLive('keeps firing through a failover', {
    series: [
      ...counted({
        voters: '5x64 stale',
        live: '4x64 stale',
        tolerance: '1x64 stale',
        dead: '1x64 stale',
        age: '0x64 stale',
      }),
      ...counted(
        { voters: '_x67 5x90', live: '_x67 4x90', tolerance: '_x67 1x90', dead: '_x67 1x9 0x80', age: '_x67 0x90' },
        'operator-b',
      ),
    ],
    firesAt: ['32m', '33m', '34m', '38m', '42m'],
    silentAt: ['45m'],
  }),

  lostDisk('fires when a desired pod has been crash-looping for three minutes', {
    series: [reports('members', '1x60', { verdict: 'Keep', reason: 'MayHaveLostDisk' })],
    silentAt: ['2m30s'],
    firesAt: ['3m', '25m'],
    annotations: {
      summary: 'A member of RaftCluster db/arc may have lost its volume.',
      description:
        'The pod is crash-looping. If its volume is lost, the member cannot return, and writes can be lost after a leader change. Run `kubectl describe raft arc -n db` to see how to confirm it.',
      runbook: 'docs/runbooks/lost-disk.md',
    },
  }),
  lostDisk('is silent about members that stay for any other reason', {
    series: [reports('members', '3x60', { verdict: 'Keep', reason: 'InRange' })],
    silentAt: ['3m', '25m'],
  }),
  lostDisk('is silent about a pod that starts after all', {
    series: [reports('members', '1x4 stale', { verdict: 'Keep', reason: 'MayHaveLostDisk' })],
    silentAt: ['2m', '3m', '10m'],
  }),
  lostDisk('keeps firing through a failover', {
    series: [
      reports('members', '1x24 stale', { verdict: 'Keep', reason: 'MayHaveLostDisk' }),
      reports('members', '_x27 1x9 stale', { verdict: 'Keep', reason: 'MayHaveLostDisk' }, 'operator-b'),
    ],
    firesAt: ['12m', '13m', '14m', '18m', '22m'],
    silentAt: ['25m'],
  }),

  missing('fires when a desired pod has not been a member for ten minutes', {
    series: [reports('ready', '0x60', { reason: 'MemberMissing' })],
    silentAt: ['9m30s'],
    firesAt: ['10m', '25m'],
    annotations: {
      summary: 'A pod of RaftCluster db/arc is not in the Raft configuration.',
      description:
        'A desired pod has not been a member for 10 minutes. The pod may still be Ready, so the cluster has fewer members than it appears to. Run `kubectl get raft arc -n db -o wide` to see the pod and the cause.',
      runbook: 'docs/runbooks/member-missing.md',
    },
  }),
  missing('is silent about pods that join after a scale-up', {
    series: [
      reports('ready', '1x3 stale', { reason: 'Healthy' }),
      reports('ready', '_x4 0x3 stale', { reason: 'MemberMissing' }),
      reports('ready', '_x8 1x60', { reason: 'Healthy' }),
    ],
    silentAt: ['3m', '10m', '14m'],
  }),
  missing('leaves other problems to their own alerts', {
    series: [reports('ready', '0x60', { reason: 'DeadVoterPending' })],
    silentAt: ['10m', '25m'],
  }),
  missing('keeps firing through a failover', {
    series: [
      reports('ready', '0x24 stale', { reason: 'MemberMissing' }),
      reports('ready', '_x27 0x9 stale', { reason: 'MemberMissing' }, 'operator-b'),
    ],
    firesAt: ['12m', '13m', '14m', '18m', '22m'],
    silentAt: ['25m'],
  }),

  dead('fires 15 minutes after the removal delay', {
    series: counted({ voters: '4x90', live: '3x90', tolerance: '0x90', dead: '1x90', age: '0+30x90' }),
    silentAt: ['16m', '17m'],
    firesAt: ['17m30s', '40m'],
    annotations: {
      summary: 'RaftCluster db/arc has a dead voter that has not been removed.',
      description:
        'The pod was scaled away and deleted 17m 30s ago, which is more than 15 minutes past spec.removal.delay. Its voter still counts towards quorum but cannot vote. Run `kubectl describe raft arc -n db` to see what blocks the removal.',
      runbook: 'docs/runbooks/dead-voter-stays.md',
    },
  }),
  dead('waits for a removal delay of an hour', {
    series: [
      reports('fault_tolerance', '1x400'),
      reports('oldest_dead_voter_age_seconds', '0+30x400'),
      reports('removal_delay_seconds', '3600x400'),
    ],
    silentAt: ['20m', '60m', '75m'],
    firesAt: ['76m30s'],
  }),
  dead('is silent about a successful scale-down', {
    series: counted({ voters: '5x4 4x90', live: '4x90', tolerance: '1x90', dead: '1x4 0x90', age: '0 30 60 90 0x90' }),
    silentAt: ['2m', '17m30s', '40m'],
  }),
  dead('leaves a quorum that is lost to its own alert', {
    series: counted({ voters: '3x90', live: '1x90', tolerance: '-1x90', dead: '2x90', age: '0+30x90' }),
    silentAt: ['17m30s', '40m'],
  }),
  dead('is silent while the state is unknown, or all StatefulSets are scaled to 0', {
    series: [reports('oldest_dead_voter_age_seconds', '0+30x90'), reports('removal_delay_seconds', '60x90')],
    silentAt: ['17m30s', '40m'],
  }),
  dead('keeps firing through a failover', {
    series: [
      ...counted({
        voters: '4x44 stale',
        live: '3x44 stale',
        tolerance: '0x44 stale',
        dead: '1x44 stale',
        age: '0+30x44 stale',
      }),
      ...counted(
        {
          voters: '_x47 4x90',
          live: '_x47 3x90',
          tolerance: '_x47 0x90',
          dead: '_x47 1x90',
          age: '_x47 1410 1440 1470 0x80',
        },
        'operator-b',
      ),
    ],
    firesAt: ['22m', '23m', '24m', '28m'],
    silentAt: ['32m'],
  }),
  dead('does not fire on a single sample', {
    series: counted({ voters: '4x90', live: '3x90', tolerance: '0x90', dead: '1x90', age: '0x20 2000 0x90' }),
    silentAt: ['10m30s', '11m', '12m'],
  }),
];
