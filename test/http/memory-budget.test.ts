import { describe, expect, test } from '@jest/globals';

import { ConnectionPool } from '../../src/http/connection-pool.ts';
import {
  bytesForConnections,
  containerMemoryLimit,
  MemoryBudget,
  memoryLimitFor,
} from '../../src/http/memory-budget.ts';
import { ManualClock } from '../kube/manual-clock.ts';

const MiB = 2 ** 20;

function socketsKept(scheme: string, memoryLimit: number | undefined, raftClusters: number): number {
  const budget = new MemoryBudget(() => bytesForConnections(memoryLimit, raftClusters));
  let sockets = 0;
  while (budget.reserveSocket(`${scheme}://10.0.0.1`, 'ifItFits')) sockets++;
  return sockets;
}

test('the bound on TLS connections grows with the memory limit and shrinks with the number of RaftClusters', () => {
  const usual = socketsKept('https', 512 * MiB, 1000);
  expect(socketsKept('https', 1024 * MiB, 1000)).toBeGreaterThan(2 * usual);
  expect(socketsKept('https', 512 * MiB, 10_000)).toBeLessThan(usual);
  expect(socketsKept('https', undefined, 1000)).toBe(usual);
});

test('a few RaftClusters keep their connections under any limit', () => {
  expect(socketsKept('https', 96 * MiB, 10)).toBeGreaterThanOrEqual(50);
});

test('at most 5,000 plain connections are kept', () => {
  expect(socketsKept('http', 8192 * MiB, 10_000)).toBe(5000);
});

test('a cgroup without a limit has none', () => {
  expect([0, 2 ** 64, 256 * MiB].map((reported) => containerMemoryLimit(reported))).toEqual([
    undefined,
    undefined,
    256 * MiB,
  ]);
});

describe('the demand for connections', () => {
  function polled(scheme: string, pods: number, memoryLimit: number, clock = new ManualClock()): ConnectionPool {
    const pool = new ConnectionPool(new MemoryBudget(() => bytesForConnections(memoryLimit, pods / 5)), clock);
    for (let pod = 0; pod < pods; pod++) {
      const origin = `${scheme}://pod-${pod}`;
      pool.recordKept(origin, pool.budget.reserveSocket(origin, 'ifItFits'));
    }
    return pool;
  }

  test.each([
    ['https', 512 * MiB],
    ['http', 200 * MiB],
  ])('over %s names the smallest limit that keeps them all', (scheme, limit) => {
    const { overBudget, bytes } = polled(scheme, 5000, limit).demand();
    expect(overBudget).toBe(5000 - socketsKept(scheme, limit, 1000));
    const needed = memoryLimitFor(bytes, 1000);
    expect(polled(scheme, 5000, needed).demand().overBudget).toBe(0);
    expect(polled(scheme, 5000, needed - 64 * MiB).demand().overBudget).toBeGreaterThan(0);
  });

  test('leaves out plain connections that no limit would keep', () =>
    expect(polled('http', 6000, 512 * MiB).demand().overBudget).toBe(0));

  test('leaves out pods that are no longer polled', async () => {
    const clock = new ManualClock();
    const pool = polled('https', 5000, 512 * MiB, clock);
    await clock.advance(151_000);
    expect(pool.demand().overBudget).toBe(0);
  });
});
