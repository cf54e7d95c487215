import { spawnSync } from 'node:child_process';

import { expect, test } from '@jest/globals';
import { fitHeap } from '../src/heap.ts';
import { ManualClock } from './kube/manual-clock.ts';

const ampleMemory = { memoryLimit: 1000, memoryUsage: () => ({ rss: 100, heapUsed: 10 }), collect: () => {} };

test('V8 is tuned for memory with few RaftClusters, and for speed with many or an unknown number', async () => {
  const clock = new ManualClock();
  const flags: string[] = [];
  let clusters: number | undefined;
  fitHeap(clock, { clusters: () => clusters, ...ampleMemory, setFlag: (flag) => void flags.push(flag) });
  const [small, fast, faster] = [
    ['--optimize-for-size', '--heap-growing-percent=0', '--parallel-scavenge'],
    ['--no-optimize-for-size', '--heap-growing-percent=20', '--no-parallel-scavenge'],
    ['--no-optimize-for-size', '--heap-growing-percent=40', '--no-parallel-scavenge'],
  ];
  expect(flags.splice(0, 3)).toEqual([
    '--no-allocation-site-pretenuring',
    '--no-maglev-destroy-on-background',
    '--no-concurrent-sparkplug',
  ]);
  expect(flags).toEqual(fast);
  for (clusters of [0, 200, 201, 10_000, 3]) await clock.advance(1000);
  expect(flags).toEqual([...fast, ...small, ...fast, ...faster, ...small]);
});

test.each([
  ['doubles while a large fleet keeps the process busy', { clusters: 1000, busy: 0.9, rss: 600 }, 100],
  ['grows slowly at rest', { clusters: 1000, busy: 0.2, rss: 600 }, 20],
  ['grows slowly near the memory limit', { clusters: 1000, busy: 0.9, rss: 601 }, 20],
  ['stays small with few RaftClusters', { clusters: 10, busy: 0.9, rss: 100 }, 0],
])('the heap %s', async (_, { clusters, busy, rss }, percent) => {
  const clock = new ManualClock();
  const flags: string[] = [];
  const growth = () => flags.findLast((flag) => flag.startsWith('--heap-growing-percent'));
  const busyUntil = clock.now().monotonic + 2000;
  clock.busyTime = () => busy * Math.min(clock.now().monotonic, busyUntil);
  fitHeap(clock, {
    clusters: () => clusters,
    ...ampleMemory,
    memoryUsage: () => ({ rss, heapUsed: 200 }),
    setFlag: (flag) => void flags.push(flag),
  });
  const usual = growth();
  await clock.advance(2000);
  expect(growth()).toBe(`--heap-growing-percent=${percent}`);
  await clock.advance(1000);
  expect(growth()).toBe(usual);
});

test.each([
  ['a long busy time', 10_000, 1],
  ['a moment', 2000, 0],
])('after %s, the heap is collected only if it may have doubled', async (_, duration, expected) => {
  const clock = new ManualClock();
  const busyUntil = clock.now().monotonic + duration;
  clock.busyTime = () => Math.min(clock.now().monotonic, busyUntil);
  let collections = 0;
  fitHeap(clock, { clusters: () => 1000, ...ampleMemory, setFlag: () => {}, collect: () => collections++ });
  await clock.advance(duration + 3000);
  expect(collections).toBe(0);
  await clock.advance(60_000);
  expect(collections).toBe(expected);
});

test('this Node.js knows each of these flags', () => {
  const flags = new Set<string>();
  for (const clusters of [0, 1000, 10_000])
    fitHeap(new ManualClock(), { clusters: () => clusters, ...ampleMemory, setFlag: (flag) => flags.add(flag) });
  const { status, stderr } = spawnSync(process.execPath, [...flags, '--eval', ''], { encoding: 'utf8' });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
});
