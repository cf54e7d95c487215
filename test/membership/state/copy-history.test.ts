import { describe, expect, test } from '@jest/globals';

import { render } from '../../../src/api/advice/message.ts';
import { shortCopyAdvice } from '../../../src/membership/diagnose/pods/short-copy.ts';
import type {
  ComparedCopies,
  CopyComparison,
  CopyDifference,
  UncomparedGroup,
} from '../../../src/membership/model/copies.ts';
import { processesToCompare } from '../../../src/membership/state/copy-history.ts';
import { afterFailover } from '../../../src/membership/state/memory.ts';
import type { Cluster } from '../cluster.ts';
import { conditionOf, difference, natsCluster, reports } from '../replicated.ts';

const short = difference('LOG', [2], [0, 1]);
const known = (...differences: CopyDifference[]): ComparedCopies => ({
  kind: 'known',
  reporters: ['arc-0', 'arc-1', 'arc-2'],
  ...(differences.length > 0 && { differences }),
});
const uncompared = (group: UncomparedGroup): CopyComparison => ({ ...known(), uncompared: [group] });
const busy = uncompared({ group: 'LOG', why: 'busy' });
const timeout = { kind: 'unknown', cause: 'timeout' } as const;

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
    ['is undecided', uncompared({ group: 'LOG', why: 'unconfirmed' })],
  ])('less and less often while that %s', (_, result) => {
    const world = holding();
    expect(poll(world, 160, () => result)).toEqual([0, 10, 30, 70, 150]);
    expect(problems(world)).toEqual([]);
  });

  test('once if a stream is too busy', () => expect(poll(holding(), 600, () => busy)).toEqual([0]));
});

test('a comparison that keeps failing is reported, also by the next operator, until one succeeds', () => {
  const world = holding();
  const reported = () => world.status.findings?.map(({ cause }) => cause);
  poll(world, 145, () => timeout);
  expect(reported()).toBeUndefined();
  poll(world, 0, () => timeout);
  expect(reported()).toEqual(['DataNotCompared']);
  expect(conditionOf(world, 'Ready')).toMatch(/^True Healthy: .*cannot compare the copies of the streams: timeout/);
  world.memory = afterFailover(world.memory);
  poll(world, 0, () => timeout);
  expect(reported()).toEqual(['DataNotCompared']);
  poll(world, 20, () => busy);
  expect([reported(), world.status.copyCheck]).toEqual([undefined, undefined]);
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
    ['is of consumed messages', () => uncompared({ group: 'LOG', why: 'consumed', lastHolders: [] })],
    ['is only traffic', () => busy],
  ])('that %s is none', (_, result) => {
    const world = holding();
    poll(world, 120, result);
    expect(problems(world)).toEqual([]);
  });

  describe.each<[string, (world: Cluster) => void]>([
    ['', () => {}],
    [' after a failover', (world) => void (world.memory = afterFailover(world.memory))],
  ])('that was reported%s', (_, interrupt) => {
    test.each<[string, CopyComparison, readonly string[]]>([
      ['stays if it is found again', known(short), ['arc-2 MessagesMissing']],
      ['stays while the stream is busy', busy, ['arc-2 MessagesMissing']],
      ['stays while the comparison fails', timeout, ['arc-2 MessagesMissing']],
      ['stays while its copy is not read', { ...known(), reporters: ['arc-0', 'arc-1'] }, ['arc-2 MessagesMissing']],
      ['ends once the copies are equal', known(), []],
    ])('%s', (__, result, expected) => {
      const world = holding();
      poll(world, 30, () => known(short));
      interrupt(world);
      expect(poll(world, 120, () => result)).not.toEqual([]);
      expect(problems(world)).toEqual(expected);
      expect(world.status.copyCheck?.differences?.length ?? 0).toBe(expected.length);
    });
  });

  test('that traffic hides before 30 s is reported all the same', () => {
    const world = holding();
    poll(world, 30, (second) => (second === 0 ? known(short) : busy));
    expect(problems(world)).toEqual(['arc-2 MessagesMissing']);
  });

  test('that an older version reported without its stream is not timed again', () => {
    const world = holding();
    poll(world, 30, () => known(short));
    const { copyCheck: _, ...status } = world.status;
    Object.assign(world, { status, memory: afterFailover(world.memory) });
    poll(world, 0, () => known(short));
    expect(problems(world)).toEqual(['arc-2 MessagesMissing']);
  });

  test('ends when its stream is deleted, although the member then holds nothing', () => {
    const world = holding();
    poll(world, 30, () => known(short));
    for (const ordinal of [0, 1, 2]) reports(world, ordinal, { count: 0, startedAt: 'first' });
    poll(world, 30, () => known());
    expect(problems(world)).toEqual([]);
  });

  test('is kept without a leader, and forgotten once its member is removed', () => {
    const world = holding();
    poll(world, 0, () => known(difference('LOG', [9], [0, 1]), short));
    world.facts({ copies: undefined }).reconcile();
    expect(world.status.copyCheck?.differences).toMatchObject([{ short: ['arc-2'] }]);
    world.hangs('arc-0', 'arc-1', 'arc-2').reconcile();
    expect(world.status.copyCheck?.differences).toMatchObject([{ short: ['arc-2'] }]);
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
