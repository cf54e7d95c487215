import { describe, expect, test } from '@jest/globals';

import type { ConditionType } from '../../../src/api/conditions.ts';
import { cluster, scaledDown } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { verifiedBy } from '../proof.ts';

function conditionOf(world: Cluster, type: ConditionType) {
  return world.reconcile().status.conditions?.find((condition) => condition.type === type);
}

/** `MembersInSync`, then `Ready`. */
function shown(world: Cluster): string {
  const conditions = [conditionOf(world, 'MembersInSync'), conditionOf(world, 'Ready')];
  return conditions.map((each) => `${each?.status} ${each?.reason}`).join(', ');
}

const five = () => cluster().set('arc', { replicas: 5 }).voters(5).polledFor(0);
const twoZones = () => cluster().set('arc').voters(3).set('zone', { replicas: 2 }).voters(2, 'zone').polledFor(0);

test('a scale-down is out of sync from the change of replicas until the removal is verified, and Ready until it is due', () => {
  const world = five().event('arc', { replicas: 4, generation: 2 }).pod('arc-4');
  expect(shown(world)).toBe('False SetNotObserved, True SetNotObserved');
  const began = conditionOf(world, 'MembersInSync')?.lastTransitionTime;
  expect(shown(world.event('arc', { observedGeneration: 2 }).terminating('arc-4'))).toBe(
    'False PodTerminating, True PodTerminating',
  );
  expect(shown(world.pod('arc-4', 'absent').polledFor(59_000))).toBe('False Settling, True Settling');
  expect(shown(world.after(1000))).toBe('False DeadVoterPending, False DeadVoterPending');
  world.send();
  expect(conditionOf(world, 'MembersInSync')).toMatchObject({ reason: 'RemovingVoter', lastTransitionTime: began });
  expect(shown(world.notMember('arc-4').lastHeartbeat('arc-4', undefined))).toBe('True InSync, True Healthy');
});

test.each<[string, () => Cluster, string]>([
  ['the pod is desired again', () => scaledDown().polledFor(30_000).scale('arc', 5), 'True InSync, True Healthy'],
  ['a desired pod is down', () => five().pod('arc-4', 'absent'), 'True InSync, True VoterNotLive'],
  [
    'the store is being scaled to 0',
    () => cluster().set('arc').voters(3).polledFor(0).scale('arc', 0).pod('arc-0').pod('arc-1').terminating('arc-2'),
    'False PodPresent, True PodPresent',
  ],
  ['one of two StatefulSets was deleted', () => twoZones().missing('zone'), 'False TargetMissing, False TargetMissing'],
  [
    'one of two StatefulSets was recreated without pods',
    () => twoZones().event('zone', { uid: 'new', replicas: 0 }),
    'False TargetReplaced, False TargetReplaced',
  ],
  [
    'a protected ordinal was scaled away',
    () => five().event('arc', { start: 1, replicas: 4 }).leader('arc-1'),
    'False Protected, False Protected',
  ],
  [
    'a member runs without its pod',
    () => scaledDown().polledFor(20_000, (world) => world.lastHeartbeat('arc-4', String(world.monotonic))),
    'False StillAlive, False StillAlive',
  ],
  ['a voter belongs to no StatefulSet', () => five().member('outsider'), 'True InSync, True Unmanaged'],
  ['a non-voter belongs to no StatefulSet', () => five().member('outsider', 'Nonvoter'), 'True InSync, True Healthy'],
  [
    'such a voter is decommissioned',
    () =>
      five()
        .member('outsider')
        .spec({ decommission: ['outsider'] }),
    'False Settling, True Settling',
  ],
])('%s', (_, given, expected) => {
  expect(shown(given())).toBe(expected);
});

describe('beside voters that the operator cannot query', () => {
  const withOutsiders = (proof: 'comparison' | 'quorumRead') =>
    verifiedBy(proof, cluster).set('arc', { replicas: 4 }).voters(4).member('vm-a').member('vm-b').polledFor(0);

  test('a quorum that needs them is unknown, and the message names them and the way on', () => {
    const world = withOutsiders('quorumRead').scale('arc', 3).polledFor(120_000);
    expect(conditionOf(world, 'QuorumHealthy')).toMatchObject({
      status: 'Unknown',
      reason: 'Unmanaged',
      message: expect.stringMatching(
        /Only 3 of 6 voters have a pod.* cannot query vm-a.*, vm-b.*member remove 6172632d33`/,
      ),
    });
    expect(world.reconcile().removal).toBeUndefined();
  });

  test('a store that may keep data on the member gets no command', () => {
    const { message } = conditionOf(withOutsiders('comparison').scale('arc', 3), 'Ready') ?? {};
    expect(message).toMatch(
      /arc-3 is permanently gone and holds no data, then remove it with the store's own tools\.$/,
    );
  });

  test('no removal is advised if the voters that are left cannot be a quorum', () => {
    const world = withOutsiders('quorumRead').scale('arc', 3).polledFor(120_000);
    for (const pod of ['arc-1', 'arc-2']) world.pod(pod, { stopped: 'all', problem: 'Unschedulable' }).hangs(pod);
    const { reason, message } = conditionOf(world, 'QuorumHealthy') ?? {};
    expect([reason, message]).toEqual(['Unmanaged', expect.stringMatching(/before you remove a member\.$/)]);
  });

  test('no removal is advised if no pod is gone', () => {
    const world = cluster().set('arc', { replicas: 2 }).voters(2).member('vm-a').member('vm-b');
    expect(conditionOf(world, 'Ready')?.message).toMatch(/Otherwise change the members with the store's own tools\.$/);
  });

  test('they are not blamed while the pods could form a quorum', () => {
    expect(conditionOf(withOutsiders('quorumRead').hangs('arc-3'), 'Ready')?.reason).toBe('AdminUnreachable');
  });

  test('a majority that has moved away and leads is not a loss of quorum', () => {
    const world = verifiedBy('quorumRead', cluster).set('arc').voters(3).polledFor(0).scale('arc', 1).leader('arc-2');
    expect(conditionOf(world, 'QuorumHealthy')).toMatchObject({ status: 'Unknown', reason: 'LeaderUnmanaged' });
  });
});
