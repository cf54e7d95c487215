import { describe, expect, test } from '@jest/globals';

import { lower, next, said, scaled, takeVote, toOne, wanting } from './expelling.ts';

const run = (startedAt: number, hasEnded: boolean) => ({ run: { startedAt, hasEnded } });

describe('of two voters', () => {
  test('one goes where a person says that a removed member stays out', () => {
    const world = wanting(1, 2, toOne);
    expect(next(world)).toBe('vote of arc-1');
    takeVote(world, 'arc-1');
    expect(world.status.statefulSets).toMatchObject([{ replicas: 2, minSafeReplicas: 1 }]);
    expect(said(lower(world))).toBe('True SizeReached: StatefulSet arc has 1 pod, each a live member.');
  });

  test('none goes where nobody knows that, nor where one came back', () => {
    expect(said(wanting(1, 2))).toMatch(
      /ScalingBlocked: .* one of two voters, and can go only where .* set spec\.scaling\.removedMembersStayOut to true/,
    );
    expect(said(wanting(1, 2, { removedMembersStayOut: false }))).toMatch(/ScalingBlocked: .* is added again here/);
  });

  test('the guard is told that one can be spared before the set is lowered', () => {
    const world = wanting(1, 2, toOne);
    world.send();
    world.notMember('arc-1').hangs('arc-1').after(1000);
    const { wakeAt } = world.pass();
    expect(scaled(world)?.message).toMatch(/is published first/);
    expect(wakeAt).toBeLessThanOrEqual(world.now().monotonic + 100);
    expect(next(world)).toBe('2→1');
  });
});

describe('whether removed members stay out is learnt on the way to one', () => {
  /** The vote of the last of three pods is gone, and its container runs as it did. */
  const asked = () => {
    const world = wanting(1, 3).pod('arc-2', run(1, false));
    return takeVote(world, 'arc-2');
  };

  test('from a container that has started again and ended again', () => {
    const world = asked();
    expect(said(world)).toMatch(/ScalingWaits: .* whether it stays so shows when it has started again/);
    expect(next(world.pod('arc-2', run(1, true)))).toBeUndefined();
    expect(next(world.pod('arc-2', run(2, false)))).toBeUndefined();
    world.pod('arc-2', run(2, true)).pass();
    expect(world.status.scaling).toMatchObject({ removedMembers: { revision: 'old', comeBack: false } });
    expect(next(lower(world))).toBe('vote of arc-1');
  });

  test('of another template it says nothing', () => {
    const world = asked();
    world.pod('arc-2', run(2, true)).pass();
    expect(said(lower(world).pod('arc-1', { revision: 'newer' }))).toMatch(/which is not known here/);
  });

  test('from a member that is listed again: then pods go first', () => {
    const world = asked().member('arc-2~2');
    world.configuration = world.configuration.map((member) =>
      member.id === 'arc-2~2' ? { ...member, name: 'arc-2', neverRan: true } : member,
    );
    expect(next(world)).toBe('3→2');
    expect(world.status.scaling).toMatchObject({ removedMembers: { comeBack: true } });
    lower(world).notMember('arc-2~2');
    expect(said(world)).toMatch(/ScalingBlocked: .* a removed member is added again here/);
  });

  test('also by an operator that has just come', () => {
    const world = asked().member('arc-2~2');
    world.memory = { ...world.memory, watched: undefined };
    world.configuration = world.configuration.map((member) =>
      member.id === 'arc-2~2' ? { ...member, name: 'arc-2', neverRan: true } : member,
    );
    world.pass();
    expect(world.status.scaling).toMatchObject({ removedMembers: { comeBack: true } });
  });

  test('never from a pod that was wanted again meanwhile: its member is to be there', () => {
    const world = lower(takeVote(wanting(2, 3).pod('arc-2', run(1, false)), 'arc-2')).spec({ replicas: 3 });
    world
      .scale('arc', 3)
      .event('arc', { statusReplicas: 3 })
      .pod('arc-2', { uid: 'another', ...run(5, false) });
    world.member('arc-2~2');
    world.configuration = world.configuration.map((member) =>
      member.id === 'arc-2~2' ? { ...member, name: 'arc-2' } : member,
    );
    world.spec({ replicas: 1 }).pass();
    expect(world.status.scaling?.removedMembers).toBeUndefined();
  });

  test('also while it is not proven for a moment who leads', () => {
    const world = asked();
    world.hangs('arc-0').hangs('arc-1').after(100).pass();
    world.answers('arc-0', {}).answers('arc-1', {}).pod('arc-2', run(2, true)).after(1000).pass();
    expect(world.pass().status.scaling).toMatchObject({ removedMembers: { comeBack: false } });
  });

  test('in vain where it does not start again, or has several containers', () => {
    const world = asked();
    expect(next(world)).toBeUndefined();
    expect(next(world.after(60_000))).toBe('3→2');
    const several = takeVote(wanting(1, 3), 'arc-2');
    expect(next(several)).toBe('3→2');
  });

  test('by nobody who wants two', () => {
    const world = takeVote(wanting(2, 3).pod('arc-2', run(1, false)), 'arc-2');
    expect(next(world)).toBe('3→2');
  });
});
