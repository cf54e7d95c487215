import { ofCluster, reports, scenariosOf } from '../scenario.ts';

const lost = scenariosOf('RaftClusterQuorumLost', ofCluster('critical'));
const split = scenariosOf('RaftClusterSplitBrain', ofCluster('critical'));

const counts = (voters: number, live: number) => [
  reports('voters', `${voters}x60`),
  reports('live_voters', `${live}x60`),
  reports('fault_tolerance', `${live - Math.floor(voters / 2) - 1}x60`),
];

export const quorumScenarios = [
  lost('fires after a minute without a quorum, with the numbers', {
    series: [...counts(3, 1), reports('ready', '0x60', { reason: 'QuorumLost' })],
    silentAt: ['30s'],
    firesAt: ['1m', '20m'],
    annotations: {
      summary: 'RaftCluster db/arc has no leader and cannot accept writes.',
      description:
        '1 of 3 voters respond, and none of them is the leader. Run `kubectl get raft arc -n db -o wide` to see the missing voters, why they are missing, and the command to run.',
      runbook: 'docs/runbooks/quorum-lost.md',
    },
  }),
  lost('fires when no voter can be counted', {
    series: [reports('ready', '0x60', { reason: 'QuorumLost' })],
    firesAt: ['1m'],
    annotations: {
      summary: 'RaftCluster db/arc has no leader and cannot accept writes.',
      description:
        'Too few voters respond, and none of them is the leader. Run `kubectl get raft arc -n db -o wide` to see the missing voters, why they are missing, and the command to run.',
      runbook: 'docs/runbooks/quorum-lost.md',
    },
  }),
  lost('fires when a quorum responds but elects no leader', {
    series: [...counts(3, 3), reports('ready', '0x60', { reason: 'NoLeader' })],
    silentAt: ['30s'],
    firesAt: ['1m'],
  }),
  lost('is silent about an election of half a minute', {
    series: [
      reports('ready', '1x3 stale', { reason: 'Healthy' }),
      reports('ready', 'stale stale stale stale 0 0 stale', { reason: 'NoLeader' }),
    ],
    silentAt: ['2m', '2m30s', '3m', '4m', '10m'],
  }),
  lost('is silent while the state is unknown', {
    series: [reports('voters', '3x60'), reports('ready', '0x60', { reason: 'AdminUnreachable' })],
    silentAt: ['1m', '10m', '30m'],
  }),
  lost('is silent about a store that is starting, until the operator reports it as down', {
    series: [reports('voters', '3x60'), reports('ready', '0x60', { reason: 'ScalingUp' })],
    silentAt: ['1m', '10m', '30m'],
  }),
  lost('is silent while one voter of three is down', {
    series: [...counts(3, 2), reports('ready', '1x60', { reason: 'Healthy' })],
    silentAt: ['1m', '30m'],
  }),
  lost('is silent about a scale-down during its removal delay', {
    series: [...counts(5, 3), reports('ready', '1x60', { reason: 'Settling' })],
    silentAt: ['1m', '30m'],
  }),
  lost('is silent about a RaftCluster that was suspended without a quorum', {
    series: [reports('suspended', '1x60')],
    silentAt: ['1m', '30m'],
  }),
  lost('keeps firing through a failover, and ends five minutes after the quorum is back', {
    series: [
      reports('ready', '0x9 stale', { reason: 'QuorumLost' }, 'operator-a'),
      reports('ready', '_x11 0x9 stale', { reason: 'QuorumLost' }, 'operator-b'),
      reports('ready', '_x21 1x40', { reason: 'Healthy' }, 'operator-b'),
    ],
    firesAt: ['1m', '4m30s', '5m', '5m30s', '6m', '7m', '10m', '15m'],
    silentAt: ['17m'],
  }),
  lost('ends five minutes after its RaftCluster was deleted', {
    series: [reports('ready', '0x9 stale', { reason: 'QuorumLost' })],
    firesAt: ['4m30s', '9m'],
    silentAt: ['11m'],
  }),
  split('fires after a minute of two leaders', {
    series: [reports('ready', '0x60', { reason: 'SplitBrain' })],
    silentAt: ['30s'],
    firesAt: ['1m', '20m'],
    annotations: {
      summary: 'RaftCluster db/arc has more than one leader, or nodes from different clusters.',
      description:
        'Clients may be writing to the wrong cluster. The operator does not remove members in this state. Run `kubectl get raft arc -n db -o wide` to see the term and voters of each cluster.',
      runbook: 'docs/runbooks/split-brain.md',
    },
  }),
  split('is silent about a quorum that is lost', {
    series: [reports('ready', '0x60', { reason: 'QuorumLost' })],
    silentAt: ['1m', '20m'],
  }),
  split('is silent about a deposed leader that takes half a minute to notice', {
    series: [reports('ready', '0 0 stale', { reason: 'SplitBrain' })],
    silentAt: ['30s', '1m', '5m'],
  }),
  split('keeps firing through a failover', {
    series: [
      reports('ready', '0x9 stale', { reason: 'SplitBrain' }, 'operator-a'),
      reports('ready', '_x11 0x9 stale', { reason: 'SplitBrain' }, 'operator-b'),
    ],
    firesAt: ['4m30s', '5m', '6m', '7m'],
    silentAt: ['17m'],
  }),
];
