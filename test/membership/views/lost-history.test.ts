import { describe, expect, test } from '@jest/globals';
import { cluster, scaledDown } from '../cluster.ts';

const orders = [
  { order: 'arc-3, arc-4', pods: ['arc-3', 'arc-4'] },
  { order: 'arc-4, arc-3', pods: ['arc-4', 'arc-3'] },
];

test.each(orders)('names the first pod that is not a live member, in any order: $order', ({ pods }) => {
  const world = cluster().set('arc', { replicas: 5 }).voters(5);
  for (const pod of pods) world.pod(pod).hangs(pod);
  world.status = { term: '99' };
  world.reconcile();
  const message = world.status.conditions?.find(({ type }) => type === 'QuorumHealthy')?.message;
  expect(message).toMatch(/but the cluster already reached term 99\. .*, and arc-3 is not\.$/);
  expect(world.status.term).toBe('99');
});

test('names a desired pod that does not exist', () => {
  const world = cluster().set('arc', { replicas: 3 }).voters(2).pod('arc-2', 'absent');
  world.status = { term: '99' };
  world.reconcile();
  const message = world.status.conditions?.find(({ type }) => type === 'QuorumHealthy')?.message;
  expect(message).toMatch(/, and arc-2 is not\.$/);
});

test('accepts the leader once every pod is a live member, whatever became of another StatefulSet', () => {
  const world = cluster().set('arc').voters(3).missing('reader');
  world.status = { term: '99' };
  world.reconcile();
  expect(world.status).toMatchObject({ leader: 'arc-0', liveVoters: 3 });
  expect(world.status.term).not.toBe('99');
});

test('recognises another history by the leader’s pod if the terms are equal', () => {
  const world = cluster().set('arc', { replicas: 3 }).voters(3);
  world.reconcile();
  const { term, leaderPodUid } = world.status;
  expect(term).toBeDefined();
  world.status = { term, leaderPodUid: 'another' };
  world.reconcile();
  expect(world.status).toMatchObject({ leader: 'arc-0', term, leaderPodUid });
  world.status = { term, leaderPodUid: 'another' };
  world.hangs('arc-2').reconcile();
  const message = world.status.conditions?.find(({ type }) => type === 'QuorumHealthy')?.message;
  expect(message).toMatch(/but another pod was already the leader in that term\. .*, and arc-2 is not\.$/);
  expect(world.status).toMatchObject({ term, leaderPodUid: 'another' });
});

test('an accepted leader verifies a removal that was sent to the previous history', () => {
  const world = scaledDown().settled();
  world.send();
  world.notMember('arc-4');
  for (const pod of ['arc-0', 'arc-1', 'arc-2']) world.responds(pod, { term: 6n, lastLogTerm: 6n });
  expect(world.after(500).reconcile().status.removals?.[0]?.result).toBe('Removed');
});

describe('a sole voter that leads a later term', () => {
  /** arc-2 is the recorded leader. Then arc-0 leads a cluster of its own, and the others do not respond. */
  function strayed() {
    const world = cluster().set('arc').voters(3).leader('arc-2');
    world.reconcile();
    return world.notMember('arc-1').notMember('arc-2').hangs('arc-1', 'arc-2').leader('arc-0').after(1000);
  }

  test('is not trusted while the previous leader’s pod runs, and its term is not recorded', () => {
    const world = strayed();
    const { term, leaderPodUid } = world.status;
    world.reconcile();
    expect(world.status.conditions?.find(({ type }) => type === 'QuorumHealthy')).toMatchObject({
      status: 'Unknown',
      reason: 'ViewsDisagree',
      message: expect.stringContaining("the previous leader's pod arc-2 still runs"),
    });
    expect(world.status).toMatchObject({ term, leaderPodUid });
  });

  test.each([
    ['is gone', 'absent'],
    ['is Terminating', { terminating: true }],
    ['is stopped', { stopped: 'all' }],
  ] as const)('is trusted once the pod of every former voter %s', (_, facts) => {
    const world = strayed().pod('arc-2', facts);
    expect(world.reconcile().status.leader).toBeUndefined();
    expect(world.after(1000).reconcile().status.leader).toBeUndefined();
    expect(world.pod('arc-1', facts).reconcile().status.leader).toBe('arc-0');
  });

  test('is trusted if its pod was the previous leader', () => {
    const world = cluster().set('arc').voters(3);
    world.reconcile();
    world.notMember('arc-1').notMember('arc-2').hangs('arc-1', 'arc-2').leader('arc-0').after(1000);
    expect(world.reconcile().status.leader).toBe('arc-0');
  });
});

describe('a sole voter whose former peers are scaled away', () => {
  function alone(term: bigint) {
    const world = cluster().set('arc').voters(3).leader('arc-2');
    world.reconcile();
    world.set('arc', { replicas: 1, statusReplicas: 1 }).leader('arc-0');
    for (const pod of ['arc-1', 'arc-2']) world.notMember(pod).pod(pod, 'absent');
    world.responds('arc-0', { term, lastLogTerm: term }).after(1000).reconcile();
    return world;
  }
  const readyOf = ({ status }: ReturnType<typeof alone>) => status.conditions?.find(({ type }) => type === 'Ready');

  test('is healthy if it continues the terms, as after a scale-down or a recovery', () =>
    expect(readyOf(alone(99n))?.reason).toBe('Healthy'));

  test('is not trusted in an earlier term, nor after restarts have raised its term', () => {
    const world = alone(2n);
    expect(readyOf(world)?.message).toMatch(/former voters: arc-1, arc-2\..*Keep their PVCs.*spec\.decommission/);
    world.responds('arc-0', { term: 99n, lastLogTerm: 99n }).after(1000).reconcile();
    expect(readyOf(world)?.reason).toBe('ViewsDisagree');
  });

  test('is healthy once the user has decommissioned them all, as after a restore', () => {
    const world = alone(2n);
    world.spec({ decommission: ['arc-1'] }).reconcile();
    expect(readyOf(world)?.reason).toBe('ViewsDisagree');
    world.spec({ decommission: ['arc-1', 'arc-2'] }).reconcile();
    expect(readyOf(world)?.reason).toBe('Healthy');
    expect(world.status.dataCheck).toBeUndefined();
  });

  test('is not confirmed by entries that were used before', () => {
    const decommission = ['arc-1', 'arc-2'];
    const world = alone(2n).spec({ decommission });
    world.status = { ...world.status, decommissioned: decommission };
    world.reconcile();
    expect(readyOf(world)?.message).toMatch(/delete the used entries/);
  });

  test('does not keep the real cluster from being trusted again, even without one of them', () => {
    const world = alone(2n).set('arc', { replicas: 2, statusReplicas: 2 }).pod('arc-1').voters(2);
    for (const pod of ['arc-0', 'arc-1']) world.responds(pod, { term: 99n, lastLogTerm: 99n });
    expect(world.after(1000).reconcile().status).toMatchObject({ leader: 'arc-0', liveVoters: 2 });
  });
});
