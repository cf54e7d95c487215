import { ofCluster, reports, scenariosOf } from '../scenario.ts';

const unknown = scenariosOf('RaftClusterStateUnknown', ofCluster('warning'));
const suspended = scenariosOf('RaftClusterSuspended', ofCluster('info'));

const day = 24 * 120;

export const unknownStateScenarios = [
  unknown('fires after ten minutes without a verified state, with the reason', {
    series: [
      reports('suspended', '0x60'),
      reports('voters', '3x60'),
      reports('ready', '0x60', { reason: 'AdminUnreachable' }),
    ],
    silentAt: ['9m30s'],
    firesAt: ['10m', '25m'],
    annotations: {
      summary: 'The state of RaftCluster db/arc has been unknown for 10 minutes.',
      description:
        'The operator cannot query enough voters to tell whether the cluster has quorum (AdminUnreachable). Until it can, no other voter alert fires and no member is removed. Run `kubectl get raft arc -n db -o wide` to see the cause.',
      runbook: 'docs/runbooks/state-unknown.md',
    },
  }),
  unknown('fires for a RaftCluster whose state was never known', {
    series: [reports('suspended', '0x60')],
    firesAt: ['10m'],
  }),
  unknown('is silent while quorum is known to be present or lost', {
    series: [reports('suspended', '0x60'), reports('fault_tolerance', '1x30 -1x30')],
    silentAt: ['10m', '15m', '28m'],
  }),
  unknown('is silent about a restart of all pods that takes nine minutes', {
    series: [reports('suspended', '0x60'), reports('fault_tolerance', '1x9 stale _x17 1x30')],
    silentAt: ['10m', '14m', '20m'],
  }),
  unknown('is silent about hibernation', {
    series: [reports('suspended', '0x60'), reports('ready', '0x60', { reason: 'Hibernating' })],
    silentAt: ['10m', '25m'],
  }),
  unknown('fires ten minutes after a store was woken, if it is still starting', {
    series: [
      reports('suspended', '0x60'),
      reports('ready', '0x19 stale', { reason: 'Hibernating' }),
      reports('ready', '_x20 0x40', { reason: 'ScalingUp' }),
    ],
    silentAt: ['19m30s'],
    firesAt: ['20m'],
  }),
  unknown('leaves a lost quorum to its own alert, even without counts', {
    series: [reports('suspended', '0x60'), reports('ready', '0x60', { reason: 'QuorumLost' })],
    silentAt: ['10m', '25m'],
  }),
  unknown('leaves a stalled RaftCluster to its own alert', {
    series: [reports('suspended', '0x60'), reports('stalled', '1x60', { reason: 'InvalidSpec' })],
    silentAt: ['10m', '25m'],
  }),
  unknown('is silent about a suspended RaftCluster', {
    series: [reports('suspended', '1x60')],
    silentAt: ['10m', '25m'],
  }),
  unknown('is silent while no replica of the operator leads', {
    series: [reports('suspended', '0x9 stale'), reports('fault_tolerance', '1x9 stale')],
    silentAt: ['10m', '25m'],
  }),
  unknown('keeps firing through a failover, and ends five minutes after the state is known', {
    series: [
      reports('suspended', '0x24 stale'),
      reports('suspended', '_x27 0x90', {}, 'operator-b'),
      reports('fault_tolerance', '_x37 1x90', {}, 'operator-b'),
    ],
    firesAt: ['12m', '13m', '14m', '18m', '22m'],
    silentAt: ['25m'],
  }),

  suspended('fires after a day', {
    series: [reports('suspended', `1x${day + 10}`)],
    silentAt: ['23h59m'],
    firesAt: ['24h', '24h5m'],
    annotations: {
      summary: 'RaftCluster db/arc has been suspended for a day.',
      description:
        'While `spec.suspend` is true, the operator does not poll or remove members, and no other alert fires for this cluster. Set it to false to resume.',
      runbook: 'docs/runbooks/suspended.md',
    },
  }),
  suspended('is silent about a RaftCluster that is not suspended', {
    series: [reports('suspended', `0x${day + 10}`)],
    silentAt: ['24h'],
  }),
];
