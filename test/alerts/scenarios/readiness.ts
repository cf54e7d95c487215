import { ofCluster, reports, scenariosOf } from '../scenario.ts';

const unready = scenariosOf('RaftClusterNoPodReady', ofCluster('warning'));
const noPodReady = (values: string) => reports('ready', values, { reason: 'NoPodReady' });

export const readinessScenarios = [
  unready('fires after ten minutes, and ends ten minutes after a pod is Ready', {
    series: [noPodReady('0x40 stale')],
    silentAt: ['9m30s', '31m'],
    firesAt: ['10m', '29m'],
    annotations: {
      summary: 'No pod of RaftCluster db/arc is Ready.',
      description:
        'The store has quorum, but a Service sends no client to a pod that is not Ready. Run `kubectl raft status arc -n db` to see what to check.',
      runbook: 'docs/runbooks/no-pod-ready.md',
    },
  }),
  unready('fires although a liveness probe keeps restarting the pods', {
    series: [noPodReady('0x3 stale _x3 0x3 stale _x3 0x3 stale _x3 0x3 stale')],
    firesAt: ['10m'],
  }),
  unready('is silent about pods that need four more minutes to become Ready', {
    series: [noPodReady('0x7 stale')],
    silentAt: ['4m', '10m', '12m'],
  }),
  unready('leaves other problems to their own alerts', {
    series: [reports('ready', '0x60', { reason: 'DeadVoterPending' })],
    silentAt: ['10m', '25m'],
  }),
];
