import { expect, test } from '@jest/globals';

import { bytesForConnections, containerMemoryLimit, MemoryBudget } from '../../src/http/memory-budget.ts';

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
