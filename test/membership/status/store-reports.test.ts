import { describe, expect, test } from '@jest/globals';

import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';

const conditionOf = (world: Cluster, name: string) => world.status.conditions?.find(({ type }) => type === name);

function running(...versions: readonly string[]): Cluster {
  const world = cluster().set('arc').voters(3);
  versions.forEach((version, ordinal) => world.responds(`arc-${ordinal}`, { version }));
  world.reconcile();
  return world;
}

describe('the version of the store', () => {
  test('is shown for each member that reports one', () => {
    const world = running('26.05.1', '26.06.3');
    expect(world.status.members?.map(({ version }) => version)).toEqual(['26.05.1', '26.06.3', undefined]);
    expect(conditionOf(world, 'Ready')?.message).not.toContain('tested');
  });

  test('is named once if it is outside the tested range, and the cluster stays Ready', () =>
    expect(conditionOf(running('99.01.1', '26.06.3', '99.01.1'), 'Ready')).toMatchObject({
      status: 'True',
      reason: 'Healthy',
      message: expect.stringMatching(/\. Arc 99\.01\.1 is outside the tested range \(26\.05 to [\d.]+\): see docs/),
    }));

  test('does not change the status from one poll to the next', () => {
    const world = running('dev', '99.01.1', '26.06.3');
    const { status } = world;
    expect(world.reconcile().status).toEqual(status);
  });
});

test('an alarm of the store makes the cluster Stalled and not Ready, until it is disarmed', () => {
  const world = cluster().set('arc').voters(3);
  const alarm = expect.stringMatching(/^etcd raised the NOSPACE alarm and rejects writes\. .*disarm`\.$/);
  world.responds('arc-0', { alarms: [{ name: 'NOSPACE', members: [] }] }).reconcile();
  expect(conditionOf(world, 'Ready')).toMatchObject({ status: 'False', reason: 'StoreAlarm', message: alarm });
  expect(conditionOf(world, 'Stalled')).toMatchObject({ status: 'True', reason: 'StoreAlarm', message: alarm });
  expect(conditionOf(world, 'QuorumHealthy')).toMatchObject({ status: 'True' });
  world.responds('arc-0', {}).reconcile();
  expect(conditionOf(world, 'Ready')).toMatchObject({ status: 'True', reason: 'Healthy' });
});

test('an alarm comes before a missing member, and names the replacement of a corrupt one', () => {
  const world = cluster().set('arc', { replicas: 4 }).voters(3).responds('arc-3', {});
  world.responds('arc-0', { alarms: [{ name: 'CORRUPT', members: ['elsewhere', world.id('arc-1')] }] }).reconcile();
  expect(conditionOf(world, 'MembersInSync')?.reason).toBe('MemberMissing');
  expect(conditionOf(world, 'Ready')).toMatchObject({
    reason: 'StoreAlarm',
    message: expect.stringMatching(/^etcd raised the CORRUPT alarm .*`kubectl raft replace arc -n db --pod=arc-1`/),
  });
});

test('a node that fails its clients is an alarm, unless another node leads', () => {
  const failing = { kind: 'failed', failure: 'unreachable', message: 'HTTP 500', failsClients: true } as const;
  const world = cluster().set('arc').voters(3);
  world.responds('arc-1', failing).reconcile();
  expect(conditionOf(world, 'Ready')?.reason).toBe('VoterNotLive');
  world.hangs('arc-0').responds('arc-2', failing).reconcile();
  expect(conditionOf(world, 'Ready')).toMatchObject({
    status: 'False',
    reason: 'StoreAlarm',
    message: 'arc-1 fails every request: HTTP 500.',
  });
});
