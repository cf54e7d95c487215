import { describe, expect, test } from '@jest/globals';

import { commandLine } from '../../../src/api/advice/command.ts';
import { plainShell } from '../../../src/api/advice/commands/builder.ts';
import { render } from '../../../src/api/advice/message.ts';
import { sentences } from '../../../src/api/advice/text.ts';
import { assess } from '../../../src/membership/assess/assess.ts';
import { manualSteps } from '../../../src/membership/data/evacuation-checks.ts';
import { othersNeedUser } from '../../../src/membership/data/manual-steps.ts';
import { explain } from '../../../src/membership/diagnose/advice/explain.ts';
import type { ReplicaGroup } from '../../../src/membership/model/evidence.ts';
import type { UserCommand } from '../../../src/membership/model/user-command.ts';
import type { Context } from '../../../src/membership/state/context.ts';
import { memberTargets } from '../../../src/membership/state/target.ts';
import type { Target } from '../../../src/membership/state/target.ts';
import type { Cluster } from '../cluster.ts';
import { conditionOf, listing, movable, moveOf, moving, natsCluster, reports, stream } from '../replicated.ts';

function withTarget<T>(world: Cluster, id: string, use: (target: Target, context: Context) => T): readonly T[] {
  const context = world.context();
  return memberTargets(context).flatMap((target) => (target.id === id ? [use(target, context)] : []));
}

const listFor = (target: Target, context: Context) =>
  render(explain(sentences(othersNeedUser(target, context)), assess(context)));

describe('the commands that empty a member', () => {
  const plain = movable(stream('PLAIN', [4]));
  const odd = (name: string) =>
    movable(stream(name, [4], { immovable: { cause: 'it is odd', fact: { kind: 'UniqueTag' } as const } }));
  const command: UserCommand = { command: { kind: 'SetLimitsRetention', values: ['LOSSY'] }, user: 'its owner' };
  const lossy = movable(
    stream('LOSSY', [4], {
      immovable: { cause: '', fact: { kind: 'InterestRetention' } as const, losesData: true, command },
    }),
  );
  const underWay = movable({ ...moving('M'), assigned: moving('M').members });

  test.each<[string, readonly ReplicaGroup[], boolean, readonly string[]]>([
    ['leave the rest to the operator', [odd('A'), plain, odd('B')], true, [moveOf('A'), moveOf('B')]],
    [
      'move nothing while a move would lose data',
      [odd('A'), lossy],
      true,
      ['nats stream edit --retention=limits --force LOSSY'],
    ],
    ['move nothing without room', [{ ...odd('A'), footprint: { storage: 'file', bytes: 91 } }], true, []],
    ['omit a name that no command can hold', [{ ...odd('A'), moveCommand: () => undefined }], true, []],
    ['move everything where the store cannot evacuate', [plain], false, [moveOf('PLAIN')]],
    ['wait for a move there', [plain, underWay], false, []],
    ['change nothing there if no move can follow', [{ ...lossy, moveCommand: () => undefined }], false, []],
  ])('%s', (_, groups, canEvacuate, expected) => {
    const world = reports(listing(natsCluster(5), groups), 0, { canEvacuate });
    expect(
      withTarget(world, 'arc-4', manualSteps).map((steps) =>
        steps.map(({ command: each }) => commandLine(each, plainShell)),
      ),
    ).toEqual([expected]);
  });

  test('stay whole in the status, however long the names are', () => {
    const groups = ['A', 'B', 'C'].map((letter) => odd(letter.repeat(115)));
    const world = listing(natsCluster(5).spec({ replicas: 4 }), groups);
    world.reconcile();
    expect(conditionOf(world, 'Scaled')).toMatch(/\.A{115}' '{"peer":"arc-4"}'`\. For all .* --replicas=4`\.$/);
  });

  test.each([
    [5, 'arc-4', /`kubectl raft status sts\/arc -n \S+ --replicas=4`\.$/],
    [4, 'arc-4', /`kubectl raft status sts\/arc -n \S+ -o wide`\.$/],
    [5, 'elsewhere', /^$/],
  ])('are listed by the plugin, with %d pods for %s', (replicas, id, expected) =>
    expect(withTarget(natsCluster(replicas).member('elsewhere'), id, listFor)).toEqual([
      expect.stringMatching(expected),
    ]),
  );
});

describe('a scale-down that is blocked for room', () => {
  const sized = (name: string, ordinals: readonly number[], bytes: number, more: Partial<ReplicaGroup> = {}) =>
    movable(stream(name, ordinals, { footprint: { storage: 'file', bytes }, ...more }));
  const filled = (...loads: readonly number[]) => loads.map((bytes, ordinal) => sized(`F${ordinal}`, [ordinal], bytes));
  const half = filled(50, 50, 50, 50);
  const [small, large] = [sized('A', [4], 15), sized('B', [4], 35)];
  const immovable = { cause: 'it is odd', fact: { kind: 'UniqueTag' } as const };

  function offer(
    groups: readonly ReplicaGroup[],
    replicas = 4,
    options?: Parameters<typeof listing>[2],
  ): string | undefined {
    const world = listing(natsCluster(5).spec({ replicas }), groups, options);
    expect(world.reconcile().action).toBeUndefined();
    return conditionOf(world, 'Scaled')?.split('or free some space.')[1]?.trim();
  }

  test('offers the largest move that fits wherever it lands', () => {
    const start = 'Or move replicas one at a time, until the rest fits. As its owner, run';
    expect(offer([...half, small, large])).toBe(`${start} \`${moveOf('B')}\`.`);
    expect(offer([...filled(56, 50, 50, 50), small, large])).toBe(`${start} \`${moveOf('A')}\`.`);
    expect(offer([...half, small, { ...large, immovable }])).toBe(`${start} \`${moveOf('A')}\`.`);
  });

  test('offers no move while another is in progress', () =>
    expect(offer([...half, small, large, moving('M')])).toMatch(/rest fits\. Waiting for M to finish moving\.$/));

  test('of several pods offers single steps, because a move would fill the pod that stops next', () =>
    expect(offer([...filled(50, 50, 50), small, large], 3)).toMatch(/^Or scale down by one pod at a time/));

  test.each<[string, readonly ReplicaGroup[]]>([
    ['one possible receiver is too full for any stream', [...filled(76, 50, 50, 50), small, large]],
    ['the data does not fit however it is spread', [...filled(70, 70, 70, 70), small, large, sized('C', [4], 35)]],
    [
      'each stream has only one receiver',
      [...half, ...[small, large].map((each) => ({ ...each, receivers: ['arc-0'] }))],
    ],
    ['no command can hold the name', [...half, small, { ...large, moveCommand: () => undefined }]],
  ])('offers nothing if %s', (_, groups) => expect(offer(groups)).toBe(''));

  test('offers nothing while a possible receiver has not reported its storage', () =>
    expect(offer([...half, small, large], 4, { silent: [3] })).toBe(''));
});
