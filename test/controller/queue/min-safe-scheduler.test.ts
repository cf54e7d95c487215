import { expect, test } from '@jest/globals';

import { MinSafeScheduler } from '../../../src/controller/queue/min-safe-scheduler.ts';
import { ManualClock } from '../../kube/manual-clock.ts';

/** `attempt` answers whether all is told. */
function setUp(attempt: () => boolean = () => true) {
  const clock = new ManualClock();
  const looks: string[] = [];
  const raise = async (key: string, doubted: ReadonlySet<string>): Promise<boolean> => {
    looks.push([key, ...doubted].join(' '));
    return attempt();
  };
  const failures: string[] = [];
  const onFailure = (key: string, error: unknown): void => void failures.push(`${key} ${String(error)}`);
  const alarm = new MinSafeScheduler({ clock, raise, onFailure });
  const stop = new AbortController();
  alarm.start(stop.signal);
  const after = async (milliseconds: number): Promise<readonly string[]> => {
    await clock.advance(milliseconds);
    return looks.splice(0);
  };
  return { alarm, after, failures, stop, now: () => clock.now().monotonic };
}

test('runs once, shortly after the first of several events', async () => {
  const { alarm, after } = setUp();
  alarm.notify('a');
  alarm.notify('b');
  expect(await after(399)).toEqual([]);
  alarm.notify('a');
  expect(await after(1)).toEqual(['a', 'b']);
  expect(await after(100_000)).toEqual([]);
  alarm.notify('a');
  expect(await after(400)).toEqual(['a']);
});

test('keeps a pod suspect until a reconcile that began later has finished', async () => {
  const { alarm, after, now } = setUp();
  const before = now();
  await after(10);
  alarm.notify('a', 'arc-1');
  alarm.reconciled('a', before);
  alarm.reconciled('b', before);
  expect(await after(400)).toEqual(['a arc-1']);
  alarm.notify('a');
  expect(await after(400)).toEqual(['a arc-1']);
  alarm.reconciled('a', now());
  alarm.notify('a');
  expect(await after(400)).toEqual(['a']);
});

test('ignores notifications before it is started', async () => {
  const clock = new ManualClock();
  const looks: string[] = [];
  const raise = async (key: string): Promise<boolean> => looks.push(key) > 0;
  const alarm = new MinSafeScheduler({ clock, raise, onFailure: () => {} });
  alarm.notify('a');
  alarm.start(new AbortController().signal);
  await clock.advance(10_000);
  alarm.notify('b');
  await clock.advance(10_000);
  expect(looks).toEqual(['b']);
});

test('retries with backoff until minSafeReplicas is written, and reports each failure', async () => {
  let times = 2;
  const { alarm, after, failures } = setUp(() => {
    if (times-- > 0) throw new Error('conflict');
    return true;
  });
  alarm.notify('a');
  expect(await after(400)).toEqual(['a']);
  expect(await after(799)).toEqual([]);
  expect(await after(1)).toEqual(['a']);
  expect(await after(1_600)).toEqual(['a']);
  expect(await after(100_000)).toEqual([]);
  expect(failures).toEqual(['a Error: conflict', 'a Error: conflict']);
});

test('does nothing after it is stopped, even during an attempt', async () => {
  const { alarm, after, failures, stop } = setUp(() => {
    stop.abort();
    throw new Error('the API server is away');
  });
  alarm.notify('a');
  alarm.notify('b');
  expect(await after(400)).toEqual(['a']);
  alarm.notify('c');
  expect(await after(100_000)).toEqual([]);
  expect(failures).toEqual([]);
});
