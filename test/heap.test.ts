import { spawnSync } from 'node:child_process';

import { expect, test } from '@jest/globals';
import { fitHeap } from '../src/heap.ts';
import { ManualClock } from './kube/manual-clock.ts';

test('V8 is tuned for memory with few RaftClusters, and for speed with many or an unknown number', async () => {
  const clock = new ManualClock();
  const flags: string[] = [];
  let clusters: number | undefined;
  fitHeap(
    clock,
    () => clusters,
    (flag) => void flags.push(flag),
  );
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

test('this Node.js knows each of these flags', () => {
  const flags = new Set<string>();
  for (const clusters of [0, 1000, 10_000])
    fitHeap(
      new ManualClock(),
      () => clusters,
      (flag) => void flags.add(flag),
    );
  const { status, stderr } = spawnSync(process.execPath, [...flags, '--eval', ''], { encoding: 'utf8' });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
});
