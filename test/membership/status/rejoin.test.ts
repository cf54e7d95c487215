import { describe, expect, test } from '@jest/globals';

import type { Cluster } from '../cluster.ts';
import { conditionOf, listing, natsCluster } from '../replicated.ts';
import { withoutPvc } from '../storage.ts';

const absenteeIn = (world: Cluster) => world.reconcile().status.absentees?.[0];
const removedItself = { kind: 'failed', failure: 'removed', message: 'JetStream is off' } as const;

/** arc-4 is empty and dead, and its removal is sent to arc-0. */
function removing(): Cluster {
  const world = listing(natsCluster(4).set('arc', { claims: ['data'] }), []).settled();
  world.send();
  return world;
}

describe('a pod whose member was removed', () => {
  function returned(): Cluster {
    const world = removing().notMember('arc-4');
    world.reconcile();
    return world.scale('arc', 5).event('arc', { statusReplicas: 5 });
  }

  test('is reported as waiting while the store refuses it, and as missing afterwards', () => {
    const world = returned();
    expect(absenteeIn(world.after(290_000))).toMatchObject({
      why: 'RejoinDelay',
      message: expect.stringMatching(/for 5 minutes\. The pod joins by itself at about 2027-01-31T12:06:00Z/),
    });
    expect(conditionOf(world, 'MembersInSync')).toMatch(/^False Settling: arc-4: NATS refuses/);
    expect(conditionOf(world, 'Reconciling')).toMatch(/^True Settling/);
    expect(absenteeIn(world.after(41_000))).toMatchObject({ why: 'Joining' });
    expect(conditionOf(world, 'MembersInSync')).toMatch(/^False MemberMissing/);
  });

  test('is not taken for one that was never a member', () =>
    expect(absenteeIn(natsCluster(6))).toMatchObject({ pod: 'arc-5', why: 'Joining' }));

  test('needs a restart if it was running then', () => {
    const world = returned().responds('arc-4', removedItself);
    expect(absenteeIn(world)).toMatchObject({ why: 'Removed' });
    expect(conditionOf(world, 'Ready')).toMatch(/^False MemberMissing: arc-4: .*`kubectl delete pod arc-4 -n db`/);
  });

  test('is not advised to restart without a warning if it has no PVC', () => {
    const world = returned().responds('arc-4', removedItself);
    world.storage.set('arc-4', withoutPvc);
    world.environment = { ...world.environment, traits: { ...world.environment.traits, data: { kind: 'files' } } };
    expect(absenteeIn(world)?.message).toMatch(/That may lose data\. .*it has no PVC/);
  });

  test('is not advised to restart if it has no PVC, and no quorum is verified', () => {
    const world = returned().responds('arc-4', removedItself).leader(undefined);
    world.storage.set('arc-4', withoutPvc);
    expect(absenteeIn(world)?.message).toMatch(/^[^`]*Back that up first\.$/);
  });

  test('keeps its volume if it is still listed', () => {
    const world = natsCluster(5).responds('arc-4', removedItself);
    expect(world.reconcile().status.members?.at(-1)?.message).toContain('after a removal or a storage failure');
  });
});

describe('a removal whose receiver is frozen', () => {
  function frozen(): Cluster {
    const world = removing();
    const { attempt } = world.memory;
    world.memory = { ...world.memory, attempt: attempt && { ...attempt, isOver: false } };
    world.leader('arc-1').hangs('arc-0').reconcile();
    world.after(20_010).reconcile();
    return world;
  }

  const advice = /lose its streams\. Before you scale up, run `kubectl delete pod arc-0 -n db`/;

  test('keeps planned scaling from restoring the pod', () => {
    const world = frozen().spec({ replicas: 5 });
    expect(world.reconcile().action).toBeUndefined();
    expect(conditionOf(world, 'Scaled')).toMatch(advice);
  });

  test('does not advise deleting a receiver that has no PVC', () => {
    const { status } = frozen().set('arc', { claims: [] }).reconcile();
    expect(status.members?.at(-1)?.message).toContain('Do not scale up until then.');
  });

  test('does not tell the user to wait while quorum is lost', () => {
    const world = frozen().hangs('arc-1', 'arc-2');
    const messageOf = () => world.reconcile().status.members?.at(-1)?.message;
    expect(messageOf()).toMatch(/`kubectl delete pod arc-0 -n db`\.$/);
    world.pod('arc-0', { uid: 'new' });
    expect(messageOf()).not.toContain('scale up');
  });

  test('is repeated through the new leader, unless the scale-down was taken back', () => {
    const retried = (replicas: number) => frozen().spec({ replicas }).after(60_000).verdictOn('arc-4');
    expect(retried(4)).toBe('Removing RemovingVoter, to be removed');
    expect(retried(5)).toBe('Waiting Queued');
  });

  test('is reported, and holds a scale-up, even after another request has removed the member', () => {
    const world = frozen().notMember('arc-4');
    world.reconcile();
    expect(conditionOf(world, 'Reconciling')).toMatch(advice);
    world.spec({ replicas: 5 }).pod('arc-0', { uid: 'new' }).responds('arc-0', {});
    expect(world.reconcile().action).toBeUndefined();
    expect(conditionOf(world, 'Scaled')).toMatch(/Do not scale up until then\.$/);
    expect(world.after(20_010).reconcile().step).toMatchObject({ to: 5 });
  });
});
