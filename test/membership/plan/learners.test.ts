import { describe, expect, test } from '@jest/globals';

import type { Cluster } from '../cluster.ts';
import { explained } from '../explained.ts';
import { addingMembers, change, addLearner, starts, urlOf } from './learner-clusters.ts';
import { applyStepDown, scaledText, removeLiveMember } from './scaling-clusters.ts';

/** The next action. */
function next(world: Cluster): string | undefined {
  const { learner, step, removal } = world.reconcile();
  if (learner) return `${learner.kind === 'AddLearner' ? 'add' : 'promote'} ${learner.pod}`;
  if (removal) return `remove ${Buffer.from(removal.id, 'hex').toString()}`;
  return step && `${step.from}→${step.to}`;
}

/** Writes the next action's record, as the operator does before it sends the request. */
function begin(world: Cluster): Cluster {
  const { learner, step } = world.reconcile();
  const scaling = learner?.record ?? step?.record;
  if (scaling) world.status = { ...world.status, scaling };
  return step ? world.scale('arc', step.to).event('arc', { statusReplicas: step.to }) : world;
}

test('each pod in turn is added as a learner, started and promoted', () => {
  const world = addingMembers(5);
  const { learner } = world.reconcile();
  expect(learner).toMatchObject({
    pod: 'arc-3',
    peerUrl: urlOf('arc-3'),
    leader: { pod: 'arc-0' },
    preflight: { to: 4 },
  });
  expect(scaledText(world)).toBe(
    'False ScalingUp: Scaling StatefulSet arc from 3 to 5 replicas. Adding arc-3 as a learner.',
  );
  expect(next(addLearner(begin(world), 'arc-3'))).toBe('3→4');
  expect(world.status.scaling?.admission).toBeUndefined();
  expect(world.after(300).verdictOn('arc-3')).toBe('Waiting Settling');
  expect(world.status.members?.at(-1)?.message).toMatch(/has not been created yet\. Keeping its member for 60s/);
  expect(next(begin(world))).toBeUndefined();
  expect(scaledText(world)).toMatch(/Learner arc-3 \(.*\) is not running yet\.$/);
  expect(next(starts(world, 'arc-3'))).toBe('promote arc-3');
  expect(scaledText(world)).toMatch(/Promoting learner arc-3 to voter\.$/);
  begin(world).member('arc-3');
  change(world, 'arc-3', { peerUrl: urlOf('arc-3') });
  expect(next(world)).toBe('add arc-4');
});

test('the last learner is promoted before the size counts as reached', () => {
  const world = starts(addLearner(addingMembers(4, 4).notMember('arc-3'), 'arc-3'), 'arc-3');
  expect(next(world)).toBe('promote arc-3');
  expect(scaledText(begin(world).member('arc-3'))).toMatch(/^True SizeReached/);
});

describe('a leader whose history is not trusted yet', () => {
  const withEarlierTerm = (world: Cluster): Cluster => {
    world.status = { ...world.status, term: '99' };
    return world;
  };

  test('adds the pods that it needs in order to be trusted', () => {
    const world = withEarlierTerm(addingMembers(3, 3).notMember('arc-2'));
    expect(next(world)).toBe('add arc-2');
    begin(world);
    expect(next(starts(addLearner(withEarlierTerm(world), 'arc-2'), 'arc-2'))).toBe('promote arc-2');
  });

  test('is neither scaled up nor down', () => {
    expect(next(withEarlierTerm(addingMembers(5, 4)).hangs('arc-3'))).toBeUndefined();
    expect(next(withEarlierTerm(addingMembers(2, 4)).hangs('arc-3'))).toBeUndefined();
    const stuck = addLearner(withEarlierTerm(addingMembers(4, 4).notMember('arc-3')), 'arc-3');
    stuck.reconcile();
    expect(next(stuck.after(601_000))).toBeUndefined();
    expect(scaledText(stuck)).toMatch(/already reached term 99/);
  });
});

describe('a learner is not promoted', () => {
  test('unless it responds itself', () => {
    expect(next(addLearner(addingMembers(2, 1).scale('arc', 2), 'arc-1', { neverRan: false }))).toBeUndefined();
  });

  test('while one more failure would break quorum', () => {
    const world = starts(addLearner(addingMembers(4, 4).notMember('arc-3'), 'arc-3'), 'arc-3').hangs('arc-1');
    expect(next(world)).toBeUndefined();
    expect(scaledText(world)).toMatch(/Only 2 of 3 voters are live/);
  });

  test('if another tool adds the members', () => {
    expect(next(addingMembers(4).spec({ scaling: {} }))).toBe('3→4');
    const world = addingMembers(4);
    const { holder, traits } = world.environment;
    world.environment = { holder, traits: { ...traits, addsLearners: false } };
    expect(next(world)).toBe('3→4');
  });
});

describe('a learner change may still take effect', () => {
  test('so nothing else is sent until it is observed or expires', () => {
    const world = begin(addingMembers(4));
    expect(next(world)).toBeUndefined();
    expect(scaledText(world)).toMatch(/Waiting for a learner to be added or promoted\.$/);
    expect(next(world.after(17_000))).toBeUndefined();
    expect(next(world.after(2000))).toBe('add arc-3');
  });

  test('even if its record disappears and there is no leader', () => {
    const world = begin(addingMembers(4));
    world.reconcile();
    world.status = { ...world.status, scaling: undefined };
    expect(next(world)).toBeUndefined();
    expect(next(begin(addingMembers(4)).leader(undefined))).toBeUndefined();
  });

  test('and a promotion is observed by the suffrage', () => {
    const world = begin(starts(addLearner(addingMembers(4, 4).notMember('arc-3'), 'arc-3'), 'arc-3'));
    expect(next(world)).toBeUndefined();
    expect(world.status.scaling?.admission).toMatchObject({ pod: 'arc-3', member: world.id('arc-3') });
    world.member('arc-3').reconcile();
    expect(world.status.scaling?.admission).toBeUndefined();
  });
});

describe('a pod that never starts', () => {
  const stuck = () => {
    const world = addLearner(
      addingMembers(4, 4)
        .notMember('arc-3')
        .set('arc', { claims: ['data'] }),
      'arc-3',
    );
    world.reconcile();
    return world;
  };

  test('has its learner removed after ten minutes, and is recreated', () => {
    const world = stuck();
    expect(next(world.after(599_000))).toBeUndefined();
    expect(next(world.after(2000))).toBe('remove arc-3');
    expect(scaledText(world)).toMatch(
      /Removing learner arc-3, which did not start within 10 minutes\. Scaling has made no progress/,
    );
    removeLiveMember(world, 'arc-3');
    expect(scaledText(world)).toMatch(/Pod arc-3 must be recreated .* Deleting pod arc-3\.$/);
    applyStepDown(world);
    world.pvcs.set('data-arc-3', { createdAt: 0 });
    const { learner } = world.reconcile();
    expect(explained(learner?.preflight.oldData?.message, world)).toMatch(/kubectl delete pvc data-arc-3/);
  });

  test('is Stalled from its second attempt on, although the operator keeps trying', () => {
    const world = applyStepDown(removeLiveMember(stuck().after(601_000), 'arc-3'));
    world.reconcile();
    world.scale('arc', 4).event('arc', { statusReplicas: 4 }).pod('arc-3', { uid: 'another' });
    expect(scaledText(addLearner(world, 'arc-3'))).toMatch(
      /^False ScalingBlocked: .*kubectl describe pod arc-3 -n db$/,
    );
    expect(next(world.after(601_000))).toBe('remove arc-3');
  });

  test('keeps its learner even if another process recorded an old start time', () => {
    const world = stuck();
    const long = '2020-01-01T00:00:00Z';
    world.status = { ...world.status, members: world.status.members?.map((member) => ({ ...member, since: long })) };
    expect(next(world)).toBeUndefined();
  });

  test('keeps its learner while the members are unknown', () => {
    const world = stuck().after(599_000).leader(undefined);
    world.reconcile();
    expect(next(world.after(2000).leader('arc-0'))).toBe('remove arc-3');
  });

  test('keeps its learner while removals are not allowed', () => {
    const observing = { removal: { mode: 'Observe' } };
    expect(next(stuck().after(601_000).spec(observing))).toBeUndefined();
    const startedAt = '2027-01-31T12:00:00Z';
    const one = { member: 'x', startedAt, finishedAt: startedAt, result: 'Removed' as const, answer: '', evidence: '' };
    const limited = stuck()
      .after(601_000)
      .spec({ removal: { maxPerHour: 1 } });
    limited.status = { ...limited.status, removals: [one] };
    expect(scaledText(limited)).toMatch(/1 removals in the last hour/);
  });

  test('keeps a learner that has run before, because it returns on its disk', () => {
    expect(next(change(stuck(), 'arc-3', { neverRan: false }).after(601_000))).toBeUndefined();
  });
});

test('a pod at any ordinal whose member was removed gets a new learner, which is kept until it starts', () => {
  const world = addingMembers(3).notMember('arc-1').hangs('arc-1');
  expect(world.reconcile().learner).toMatchObject({ kind: 'AddLearner', pod: 'arc-1', to: 3 });
  expect(next(addLearner(world, 'arc-1').after(601_000))).toBeUndefined();
  expect(next(starts(world.after(601_000), 'arc-1'))).toBe('promote arc-1');
});

test.each([
  ['is added first if the last pod leads', 'arc-4', 'add arc-3'],
  ['is not added if the last pod can leave without it', 'arc-0', 'remove arc-4'],
])('a pod without a member that a scale-down deletes later %s', (_, leader, action) => {
  expect(next(addingMembers(3, 5).notMember('arc-3').hangs('arc-3').leader(leader))).toBe(action);
});

test('a pod without a member is added before one of two voters leaves', () => {
  expect(next(addingMembers(1, 3).notMember('arc-1').hangs('arc-1'))).toBe('add arc-1');
});

test('a rolling update that waits for a non-voter’s pod does not keep it from being added and promoted', () => {
  const world = addingMembers(4, 4).notMember('arc-3').hangs('arc-3').event('arc', { rolling: 1 });
  expect(world.reconcile().action?.kind).toBe('AddLearner');
  expect(starts(addLearner(world, 'arc-3'), 'arc-3').reconcile().action?.kind).toBe('PromoteLearner');
  expect(addingMembers(4, 3).event('arc', { rolling: 1 }).reconcile().action).toBeUndefined();
});

test('a pod from another client’s scale-up is also added as a learner', () => {
  const world = addingMembers(4, 4).notMember('arc-3').hangs('arc-3');
  const { learner } = world.reconcile();
  expect(learner).toMatchObject({ kind: 'AddLearner', pod: 'arc-3', to: 4 });
  expect(learner).not.toHaveProperty('step');
  expect(next(addingMembers(4, 4).notMember('arc-3').hangs('arc-1'))).toBeUndefined();
});

test('the first pod of a StatefulSet has no peer to derive its URL from', () => {
  const world = addingMembers(1).foreignSet('other', { replicas: 3 }).set('more', { replicas: 0 });
  world.spec({ scaling: { addMembers: true, statefulSet: 'more' } });
  expect(scaledText(world)).toMatch(/ScalingBlocked: .*peer URL of more-0 cannot be derived/);
});

test('an existing learner is not added again', () => {
  expect(next(addingMembers(4).member('arc-3'))).toBeUndefined();
});

test.each([
  ['another port for one of them', 'http://arc-2.etcd:2390'],
  ['an address', 'http://10.0.0.7:2380'],
  ['none that is known', undefined],
])('no learner is added if its peer URL cannot be derived: %s', (_, peerUrl) => {
  const world = addingMembers(4).member('elsewhere');
  world.configuration = world.configuration.map(({ peerUrl: own, ...member }) => {
    const url = member.name === 'arc-2' ? peerUrl : own;
    return { ...member, ...(url !== undefined && { peerUrl: url }) };
  });
  expect(scaledText(world)).toMatch(/ScalingBlocked: .*peer URL of arc-3 cannot be derived/);
});
