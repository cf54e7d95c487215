import { ofCluster, reports, scenariosOf } from '../scenario.ts';

const refused = scenariosOf('RaftClusterWritesRefused', ofCluster('critical'));
const behind = scenariosOf('RaftClusterReplicasBehind', ofCluster('warning'));

export const writeScenarios = [
  behind('fires after ten minutes, and ends five minutes after the member has caught up', {
    series: [reports('members_behind', '1x39 stale')],
    silentAt: ['9m30s', '26m'],
    firesAt: ['10m', '24m'],
    annotations: {
      summary: 'RaftCluster db/arc has members whose streams do not catch up.',
      description:
        'For 10 minutes, 1 of its live members have not been current in their streams. Run `kubectl raft status arc -n db` to see them.',
      runbook: 'docs/runbooks/replicas-behind.md',
    },
  }),
  behind('is silent about a member that catches up within nine minutes', {
    series: [reports('members_behind', '1x17 stale')],
    silentAt: ['5m', '10m', '15m'],
  }),
  refused('fires after a minute of refused writes', {
    series: [reports('writes_refused', '1x60')],
    silentAt: ['30s'],
    firesAt: ['1m', '20m'],
    annotations: {
      summary: 'The store of RaftCluster db/arc refuses writes.',
      description:
        'Its pods run, but the store is out of space, has found corrupt data, or cannot serve some streams. Run `kubectl get raft arc -n db -o wide` to see the cause and the remedy.',
      runbook: 'docs/runbooks/writes-refused.md',
    },
  }),
  refused('is silent about a limit that is exceeded for half a minute', {
    series: [reports('writes_refused', '0x3 1 1 0x40')],
    silentAt: ['1m', '2m30s', '3m', '10m'],
  }),
  refused('keeps firing through a failover', {
    series: [
      reports('writes_refused', '1x9 stale', {}, 'operator-a'),
      reports('writes_refused', '_x11 1x9 0x40', {}, 'operator-b'),
    ],
    firesAt: ['4m30s', '5m', '6m', '7m'],
    silentAt: ['17m'],
  }),
];
