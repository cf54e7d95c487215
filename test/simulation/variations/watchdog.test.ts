import type { Worker } from 'node:worker_threads';

import { expect, test } from '@jest/globals';

import { Watchdog } from './watchdog.ts';

/** What a worker did between two looks, milliseconds. */
interface Look {
  readonly computed: number;
  readonly waited: number;
}

test('a task that computes forever is reported', async () => {
  expect(await complaints({ computed: 200_000, waited: 0 }, { computed: 200_000, waited: 0 })).toEqual([
    undefined,
    'no end within 300 s of processor time',
  ]);
});

test('a task that waits forever is reported', async () => {
  const looks = Array.from({ length: 6 }, () => ({ computed: 1, waited: 10_000 }));
  expect((await complaints(...looks)).at(-1)).toBe('it waits for something that never comes');
  expect((await complaints(...looks.slice(1))).at(-1)).toBeUndefined();
});

test('a task that is only short of CPU is not reported', async () => {
  const looks = Array.from({ length: 100 }, () => ({ computed: 1, waited: 0 }));
  expect((await complaints(...looks)).filter((complaint) => complaint !== undefined)).toEqual([]);
});

async function complaints(...looks: readonly Look[]): Promise<readonly (string | undefined)[]> {
  let [user, idle, active] = [0, 0, 0];
  const utilization = (now?: Utilization, before?: Utilization): Utilization => {
    const [waited, worked] = [
      (now?.idle ?? idle) - (before?.idle ?? 0),
      (now?.active ?? active) - (before?.active ?? 0),
    ];
    return { idle: waited, active: worked, utilization: worked / (waited + worked || 1) };
  };
  const worker = {
    cpuUsage: () => Promise.resolve({ user: user * 1_000, system: 0 }),
    performance: { eventLoopUtilization: utilization },
  };
  const watchdog = new Watchdog(worker as unknown as Worker);
  // Its first look at what was computed before.
  await Promise.resolve();
  const said: (string | undefined)[] = [];
  for (const { computed, waited } of looks) {
    [user, idle, active] = [user + computed, idle + waited, active + computed];
    said.push(await watchdog.complaint());
  }
  return said;
}

interface Utilization {
  readonly idle: number;
  readonly active: number;
  readonly utilization: number;
}
