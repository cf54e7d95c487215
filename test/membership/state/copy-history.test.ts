import { describe, expect, test } from '@jest/globals';

import { render } from '../../../src/api/advice/message.ts';
import { shortCopyAdvice } from '../../../src/membership/diagnose/pods/short-copy.ts';
import type { CopyComparison, CopyDifference } from '../../../src/membership/model/copies.ts';
import { processesToCompare } from '../../../src/membership/state/copy-history.ts';
import type { Cluster } from '../cluster.ts';
import { conditionOf, difference, natsCluster, reports } from '../replicated.ts';

const short = difference('LOG', [2], [0, 1]);
const known = (...differences: CopyDifference[]): CopyComparison => ({
  kind: 'known',
  reporters: [],
  ...(differences.length > 0 && { differences }),
});

function holding(): Cluster {
  const world = natsCluster(5);
  for (const ordinal of [0, 1, 2]) reports(world, ordinal, { count: 1, startedAt: 'first' });
  return world;
}

/** Polls every 5 s as the observer does, and returns the seconds at which it compared. */
function poll(world: Cluster, seconds: number, result: (second: number) => CopyComparison): readonly number[] {
  const compared: number[] = [];
  for (let second = 0; second <= seconds; second += 5) {
    const due = processesToCompare(world.observe().readings, world.memory, world.now().monotonic);
    if (due) compared.push(second);
    world.facts({ copies: due && { processes: new Set(due.values()), comparison: result(second) } }).reconcile();
    world.after(5000);
  }
  return compared;
}

const problems = ({ status }: Cluster) =>
  status.members?.flatMap(({ id, replicaProblem }) => (replicaProblem ? `${id} ${replicaProblem}` : []));

describe('copies are compared', () => {
  test('once for each process, after it has caught up', () => {
    const world = holding();
    expect(poll(world, 600, () => known())).toEqual([0]);
    reports(world, 2, { count: 1, startedAt: 'second', isCurrent: false, problem: 'NotCurrent' });
    expect(poll(world, 20, () => known())).toEqual([]);
    expect(poll(reports(world, 2, { count: 1, startedAt: 'second' }), 60, () => known())).toEqual([0]);
  });

  test('never if one member holds everything, or none responds', () => {
    expect(poll(reports(natsCluster(5), 0, { count: 9 }), 20, () => known())).toEqual([]);
    expect(poll(holding().hangs('arc-1', 'arc-2'), 20, () => known())).toEqual([]);
  });

  test('less often once a difference is reported', () =>
    expect(poll(holding(), 90, () => known(short))).toEqual([0, 10, 20, 30, 60, 90]));

  test.each<[string, CopyComparison]>([
    ['fails', { kind: 'unknown', cause: 'timeout' }],
    ['is undecided', known({ ...short, doubt: 'unconfirmed' })],
  ])('less and less often while that %s', (_, result) => {
    const world = holding();
    expect(poll(world, 160, () => result)).toEqual([0, 10, 30, 70, 150]);
    expect(problems(world)).toEqual([]);
  });
});

describe('a difference', () => {
  test('is a finding once it has lasted 30 s, until it ends', () => {
    const world = holding();
    poll(world, 25, () => known(short));
    expect(conditionOf(world, 'Ready')).toMatch(/^True Healthy/);
    poll(world, 0, () => known(short));
    expect(problems(world)).toEqual(['arc-2 MessagesMissing']);
    expect(conditionOf(world, 'Ready')).toMatch(/^True VoterNotLive: .*Messages are missing on arc-2/);
    expect(world.status.findings).toMatchObject([
      { cause: 'MessagesMissing', subjects: ['arc-2'], steps: [{ kind: 'ReplaceMember', pods: ['arc-2'] }] },
    ]);
    poll(world, 30, () => ({ kind: 'unknown', cause: 'timeout' }));
    expect(problems(world)).toEqual(['arc-2 MessagesMissing']);
    poll(world, 30, () => known());
    expect(conditionOf(world, 'Ready')).toMatch(/^True Healthy/);
  });

  test.each<[string, (second: number) => CopyComparison]>([
    ['moves from stream to stream', (second) => known({ ...short, group: `S${second}` })],
    ['moves from member to member', (second) => known(second % 20 === 0 ? short : difference('LOG', [1], [0, 2]))],
    ['is of consumed messages', () => known({ ...short, doubt: 'consumed' })],
  ])('that %s is none', (_, result) => {
    const world = holding();
    poll(world, 120, result);
    expect(problems(world)).toEqual([]);
  });

  test('survives a restart of the operator only if it is found again', () => {
    const restarted = (result: CopyComparison) => {
      const world = holding();
      poll(world, 30, () => known(short));
      world.memory = { ...world.memory, copies: undefined };
      poll(world, 0, () => result);
      return problems(world);
    };
    expect([restarted(known(short)), restarted(known())]).toEqual([['arc-2 MessagesMissing'], []]);
  });

  test('is not reported for a member that is down', () => {
    const world = holding();
    poll(world, 30, () => known(short));
    world.facts({ copies: undefined }).hangs('arc-2').reconcile();
    expect(problems(world)).toEqual([]);
  });

  test('on three members is no alarm, and none of them is to be replaced', () => {
    const world = holding();
    poll(world, 30, () => known(short, difference('B', [0], [1, 2]), difference('C', [1], [0, 2])));
    expect(conditionOf(world, 'Ready')).toMatch(/^True VoterNotLive/);
    expect(world.status.findings?.map(({ steps }) => steps?.[0]?.kind)).toEqual(Array(3).fill('CompareData'));
  });

  test('with one fuller copy may be a missed deletion', () => {
    const advice = shortCopyAdvice('arc-2', [difference('LOG', [1, 2], [0])], holding().context(), true);
    expect(render(advice)).toMatch(/arc-2 lacks messages that arc-0 kept, in LOG \(71 of 100\).*missed a deletion/);
  });
});
