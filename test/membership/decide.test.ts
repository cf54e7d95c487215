import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { isKnownReason } from '../../src/api/status-values.ts';
import { decide } from '../../src/membership/decide.ts';
import { cluster, scaledDown } from './cluster.ts';
import type { Cluster } from './cluster.ts';
import type { Action, Confirmed } from '../../src/membership/model/action.ts';
import type { Executor } from '../../src/controller/execute/executor.ts';

fc.configureGlobal({ seed: 1 });

describe('a confirmed action', () => {
  test('comes only from uncached reads, which the types enforce', () => {
    const world = scaledDown().settled();
    const { memory, environment } = world;
    const cached = decide(world.observe(), memory, world.now(), environment).action;
    const fresh: Confirmed | undefined = decide(world.fresh(), memory, world.now(), environment).action;
    expect(cached).toMatchObject({ kind: 'RemoveMember', id: 'arc-4', leader: { pod: 'arc-0', podUid: 'arc-0-uid' } });
    expect(fresh).toEqual({ ...cached, firstReadAt: world.monotonic });
    // The type checker fails here if the executor accepts any kind of unconfirmed action, even with a forged time.
    type Accepted<A> = A extends Parameters<Executor['execute']>[0] ? A : never;
    expect(
      cached satisfies [Accepted<Action & { firstReadAt: number }>] extends [never] ? unknown : never,
    ).not.toHaveProperty('firstReadAt');
  });

  test('is as old as the oldest of its facts', () => {
    const world = scaledDown().settled();
    const observation = { ...world.fresh(), firstReadAt: world.monotonic + 3 };
    expect(decide(observation, world.memory, world.now(), world.environment).action?.firstReadAt).toBe(world.monotonic);
    expect(world.freshReconcile().removal?.firstReadAt).toBe(world.monotonic);
  });
});

describe('the order of candidates', () => {
  test('is voters, then non-voters, by the order of the spec and then by highest ordinal', () => {
    const world = cluster().set('arc').voters(3).set('brc', { replicas: 1 }).voters(1, 'brc');
    for (const id of ['brc-4', 'arc-3', 'arc-10', 'arc-9']) world.member(id);
    world.member('brc-7', 'Nonvoter').member('arc-11', 'Staging').leader('arc-0');
    // Keep a quorum of live voters despite the dead ones.
    for (const name of ['arc', 'brc']) world.set(name, { replicas: name === 'arc' ? 3 : 2 });
    world.voters(1, 'brc', 1).settled();
    const order: string[] = [];
    for (let next = world.reconcile().removal; next; next = world.reconcile().removal) {
      order.push(next.id);
      world.notMember(next.id).lastHeartbeat(next.id, undefined);
    }
    expect(order).toEqual(['arc-10', 'arc-9', 'arc-3', 'brc-4', 'arc-11', 'brc-7']);
  });

  test('puts members with failed removals last', () => {
    const world = scaledDown().settled();
    world.send();
    world.after(20_010).reconcile();
    expect(world.after(3_600_000).reconcile().removal?.id).toBe('arc-3');
  });

  test('sorts members without an ordinal by ID', () => {
    const ids = ['m', 'x', 'a'];
    const world = cluster().set('arc', { replicas: 5 }).voters(5).spec({ decommission: ids });
    for (const id of ids) world.member(id);
    world.settled();
    const order = ids.map(() => {
      const next = world.reconcile().removal?.id ?? '';
      world.notMember(next).lastHeartbeat(next, undefined);
      return next;
    });
    expect(order).toEqual(['a', 'm', 'x']);
  });

  test('puts decommissioned IDs without an ordinal last', () => {
    const world = cluster()
      .set('arc')
      .voters(4)
      .member('a')
      .spec({ decommission: ['a'] })
      .settled();
    expect(world.reconcile().removal?.id).toBe('arc-3');
    expect(world.notMember('arc-3').reconcile().removal?.id).toBe('a');
  });
});

describe('an invalid spec', () => {
  const invalid = () => scaledDown().facts({ invalid: 'spec.members: is empty' });

  test('sends nothing, reports Unknown with the cause, and waits for an event', () => {
    const world = scaledDown().settled();
    world.reconcile();
    const { status, removal, requeueAt } = world.facts({ invalid: 'spec.members: is empty' }).reconcile();
    expect({ removal, requeueAt }).toEqual({ removal: undefined, requeueAt: Infinity });
    expect(status).not.toHaveProperty('leader');
    expect(status.members?.every(({ verdict, reason }) => `${verdict} ${reason}` === 'Blocked InvalidSpec')).toBe(true);
    expect(status.statefulSets).toEqual([expect.objectContaining({ uid: 'arc-uid', replicas: 3, minSafeReplicas: 3 })]);
    expect(
      Object.fromEntries(status.conditions?.map((each) => [each.type, `${each.status} ${each.reason}`]) ?? []),
    ).toEqual({
      Ready: 'False InvalidSpec',
      QuorumHealthy: 'Unknown InvalidSpec',
      MembersInSync: 'Unknown InvalidSpec',
      ScaleDownSafe: 'Unknown InvalidSpec',
      RemovalBlocked: 'Unknown InvalidSpec',
      Stalled: 'True InvalidSpec',
    });
    expect(world.after(60_000).reconcile().status).toEqual(status);
  });

  test('of a new RaftCluster lists no members', () => {
    expect(invalid().reconcile().status).not.toHaveProperty('members');
  });

  test('keeps the removal in flight', () => {
    const world = scaledDown().settled();
    world.send();
    expect(world.facts({ invalid: 'spec' }).reconcile().status.removal?.member).toBe('arc-4');
  });
});

describe('a suspended RaftCluster', () => {
  test('is not polled, and only raises minSafeReplicas once', () => {
    const world = cluster().set('arc').voters(3);
    const before = world.reconcile().status;
    expect(before.statefulSets?.[0]?.minSafeReplicas).toBe(2);
    const { status, removal, requeueAt } = world.spec({ suspend: true }).hangs('arc-0').reconcile();
    expect({ removal, requeueAt }).toEqual({ removal: undefined, requeueAt: Infinity });
    const { conditions, statefulSets, observedGeneration, ...rest } = status;
    expect(before).toMatchObject(rest);
    expect(statefulSets?.[0]).toMatchObject({ uid: 'arc-uid', replicas: 3, minSafeReplicas: 3 });
    expect(observedGeneration).toBe(2);
    expect(conditions?.at(-1)).toMatchObject({ type: 'Suspended', status: 'True' });
    expect(world.scale('arc', 5).reconcile().status).toEqual(status);
  });

  test('drops Reconciling once no removal is in flight', () => {
    const types = (world: Cluster) => world.reconcile().status.conditions?.map(({ type }) => type);
    const world = scaledDown().settled();
    world.send();
    expect(types(world)).toContain('Reconciling');
    expect(types(world.spec({ suspend: true }))).toContain('Reconciling');
    world.notMember('arc-4').reconcile();
    expect(types(world)).not.toContain('Reconciling');
  });

  test('that was never reconciled shows its replicas', () => {
    const world = cluster().set('arc').missing('brc').spec({ suspend: true });
    expect(world.reconcile().status.statefulSets).toEqual([
      { name: 'arc', replicas: 3, voters: 0, liveVoters: 0, minSafeReplicas: 3 },
      { name: 'brc', replicas: 0, voters: 0, liveVoters: 0, minSafeReplicas: 0 },
    ]);
  });

  test('only verifies a removal that is in flight', () => {
    const world = scaledDown().settled();
    world.send();
    const { requeueAt, status } = world.spec({ suspend: true }).after(100).reconcile();
    expect(status.removal?.member).toBe('arc-4');
    expect(requeueAt).toBeLessThan(world.now().monotonic + 100);
    const ended = world.notMember('arc-4').reconcile();
    expect(ended).toMatchObject({
      removal: undefined,
      requeueAt: Infinity,
      status: { removals: [{ member: 'arc-4', result: 'Removed' }] },
    });
    expect(ended.status).not.toHaveProperty('removal');
    expect(ended.status.conditions?.at(-1)).toMatchObject({ type: 'Suspended', status: 'True' });
  });

  test('waits for the removal delay again when resumed', () => {
    const world = scaledDown().settled();
    world.spec({ suspend: true }).reconcile();
    expect(
      world
        .spec({ suspend: false })
        .reconcile()
        .status.conditions?.map(({ type }) => type),
    ).not.toContain('Suspended');
    expect(world.reconcile().removal).toBeUndefined();
    expect(world.after(60_000).reconcile().removal?.id).toBe('arc-4');
  });
});

describe('deciding again a moment later', () => {
  const anyFault = fc.constantFrom(
    'ok',
    'hangs',
    'noLeader',
    'otherTerm',
    'lags',
    'claims',
    'other',
    'terminating',
    'absent',
  );

  /** Builds a small cluster from generated values. */
  function worldOf(
    replicas: number,
    voters: number,
    faults: readonly string[],
    leader: number,
    observe: boolean,
  ): Cluster {
    const world = cluster().set('arc', { replicas: replicas }).voters(voters).leader(`arc-${leader}`);
    world.spec({ removal: { mode: observe ? 'Observe' : 'Automatic' }, decommission: ['arc-6', 'foreign'] });
    for (const [ordinal, fault] of faults.entries()) {
      const pod = `arc-${ordinal}`;
      if (fault === 'hangs') world.hangs(pod);
      if (fault === 'noLeader') world.responds(pod, { leaderId: null, role: 'Candidate' });
      if (fault === 'otherTerm') world.responds(pod, { term: 3n });
      if (fault === 'lags') world.responds(pod, { lastLogIndex: 1n });
      if (fault === 'claims') world.responds(pod, { role: 'Leader', leaderId: pod });
      if (fault === 'other') world.responds(pod, { memberId: `x-${ordinal}` });
      if (fault === 'terminating') world.terminating(pod);
      if (fault === 'absent') world.pod(pod, 'absent');
    }
    return world;
  }

  const worlds = fc.tuple(
    fc.nat(5),
    fc.integer({ min: 1, max: 6 }),
    fc.array(anyFault, { maxLength: 6 }),
    fc.nat(5),
    fc.boolean(),
  );

  test('does not change the status unless a timer expired', async () => {
    await fc.assert(
      fc.property(worlds, fc.nat(200), (given, moment) => {
        const world = worldOf(...given);
        world.reconcile();
        const { status, requeueAt } = world.after(1_500).reconcile();
        fc.pre(world.now().monotonic + moment < requeueAt);
        expect(world.after(moment).reconcile().status).toEqual(status);
      }),
      { numRuns: 300 },
    );
  });

  test('emits only documented reasons, and no removal without a verified leader', async () => {
    await fc.assert(
      fc.property(worlds, (given) => {
        const world = worldOf(...given).settled();
        const { status, removal } = world.freshReconcile();
        const emitted = [...(status.members ?? []), ...(status.conditions ?? [])].map(({ reason }) => reason);
        expect(emitted.filter((reason) => !isKnownReason(reason))).toEqual([]);
        if (removal) expect(status).toMatchObject({ leader: removal.leader.memberId });
      }),
      { numRuns: 300 },
    );
  });

  test('does not depend on the order of the responses', async () => {
    await fc.assert(
      fc.property(worlds, fc.array(fc.nat(), { minLength: 30, maxLength: 30 }), (given, order) => {
        const world = worldOf(...given);
        world.reconcile();
        const { status } = world.after(2_000).reconcile();
        const shuffled = worldOf(...given);
        shuffled.reconcile();
        shuffled.after(2_000);
        const keyed = shuffled.readings().map((reading, index) => ({ reading, key: order[index] ?? 0 }));
        shuffled.poll = () => keyed.toSorted((a, b) => a.key - b.key).map(({ reading }) => reading);
        expect(shuffled.reconcile().status).toEqual(status);
      }),
      { numRuns: 200 },
    );
  });
});
