import { ofCluster, reports, scenariosOf } from '../scenario.ts';

const unconfirmed = scenariosOf('RaftClusterRemovalUnconfirmed', ofCluster('warning'));
const stalled = scenariosOf('RaftClusterStalled', ofCluster('warning'));

const members = (values: string, reason: string, verdict = 'Removing', pod?: string) =>
  reports('members', values, { verdict, reason }, pod);

export const removalScenarios = [
  unconfirmed('fires when a removal has been unverified for ten minutes', {
    series: [members('2x60', 'RemovalUnconfirmed')],
    silentAt: ['9m30s'],
    firesAt: ['10m', '25m'],
    annotations: {
      summary: 'A member removal in RaftCluster db/arc is unconfirmed.',
      description:
        'For 10 minutes, the removal of 2 of its members has been unverifiable or has failed repeatedly. A request may still take effect. Run `kubectl describe raft arc -n db` to see the response of the store.',
      runbook: 'docs/runbooks/removal-unconfirmed.md',
    },
  }),
  unconfirmed('fires when the request is retried without success', {
    series: [
      members('1x3 stale _ 1x7 stale _ 1x9 stale _ 1x30', 'RemovalUnconfirmed', 'Waiting'),
      members('_x4 1 stale _x7 1 stale _x9 1 stale', 'RemovingVoter'),
    ],
    firesAt: ['10m', '20m'],
  }),
  unconfirmed('is silent about a removal that is verified on the second try', {
    series: [members('_ 1 1 stale', 'RemovalUnconfirmed', 'Waiting')],
    silentAt: ['2m', '6m', '10m', '11m', '15m'],
  }),
  unconfirmed('is silent about removals that are under way, one after the other', {
    series: [members('1x60', 'RemovingVoter')],
    silentAt: ['10m', '25m'],
  }),
  unconfirmed('keeps firing through a failover, and ends ten minutes after the result is verified', {
    series: [
      members('1x24 stale', 'RemovalUnconfirmed', 'Removing', 'operator-a'),
      members('_x27 1x9 stale', 'RemovalUnconfirmed', 'Removing', 'operator-b'),
    ],
    firesAt: ['12m', '13m', '14m', '18m', '27m'],
    silentAt: ['29m'],
  }),

  stalled('fires after five minutes, with the reason', {
    series: [reports('stalled', '1x60', { reason: 'InvalidSpec' })],
    labels: { reason: 'InvalidSpec' },
    silentAt: ['4m30s'],
    firesAt: ['5m', '25m'],
    annotations: {
      summary: 'RaftCluster db/arc is stalled: InvalidSpec.',
      description:
        'The Stalled condition has been True for 5 minutes and needs manual action. Removals of dead voters may be stopped. They continue if the reason is StoreAlarm, ScalingBlocked, ScalingOverruled or DisksUnseen. Run `kubectl describe raft arc -n db` to see what to fix.',
      runbook: 'docs/runbooks/stalled.md',
    },
  }),
  stalled('leaves a removal that fails to its own alert', {
    series: [reports('stalled', '1x60', { reason: 'RemovalUnconfirmed' })],
    silentAt: ['5m', '25m'],
  }),
  stalled('leaves a rollout that waits to its own alert', {
    series: [reports('stalled', '1x60', { reason: 'RolloutWaiting' })],
    silentAt: ['5m', '25m'],
  }),
  stalled('is silent about a spec that is corrected within four minutes', {
    series: [reports('stalled', '1x8 stale', { reason: 'InvalidSpec' })],
    silentAt: ['4m', '5m', '10m'],
  }),
  stalled('keeps firing through a failover, and ends five minutes after the correction', {
    series: [
      reports('stalled', '1x14 stale', { reason: 'AdminForbidden' }),
      reports('stalled', '_x17 1x9 stale', { reason: 'AdminForbidden' }, 'operator-b'),
    ],
    labels: { reason: 'AdminForbidden' },
    firesAt: ['7m', '8m', '9m', '13m', '17m'],
    silentAt: ['19m'],
  }),
];
