import { ofCluster, reports, scenariosOf } from '../scenario.ts';

const refused = scenariosOf('RaftClusterWritesRefused', ofCluster('critical'));

export const writeScenarios = [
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
