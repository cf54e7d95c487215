import { afterEach, beforeEach, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { Candidate, LeaseServer } from './lease-candidate.ts';
import { ManualClock } from './manual-clock.ts';
import type { LeaseTimes } from '../../src/kube/lease-elector.ts';

fc.configureGlobal({ seed: 1 });

let server: LeaseServer;
let clock: ManualClock;
const candidates: Candidate[] = [];

beforeEach(() => {
  server = new LeaseServer();
  clock = new ManualClock();
});

afterEach(async () => {
  await end(clock);
});

async function end(at: ManualClock): Promise<void> {
  for (const candidate of candidates.splice(0)) {
    candidate.stop.abort();
    // Longer than any request that may be in flight.
    await at.advance(30_000);
    await candidate.running;
  }
}

function join(host: string, times?: LeaseTimes): Candidate {
  const candidate = new Candidate(server, clock, host, times);
  candidates.push(candidate);
  return candidate;
}

const foreign = { holderIdentity: 'other', leaseDurationSeconds: 15, leaseTransitions: 3 };

test('creates a Lease that is missing and leads', async () => {
  const a = join('a');
  await clock.advance(0);
  expect(a.transitions).toEqual(['started']);
  expect(a.elector.isLeader()).toBe(true);
  expect(server.lease?.['spec']).toEqual({
    holderIdentity: a.elector.identity,
    leaseDurationSeconds: 15,
    acquireTime: expect.stringMatching(/^2027-01-01T\d\d:\d\d:\d\d\.\d{6}Z$/),
    renewTime: expect.stringMatching(/^2027-01-01T\d\d:\d\d:\d\d\.\d{6}Z$/),
    leaseTransitions: 0,
  });
  expect(a.elector.identity).toMatch(/^a_[0-9a-f-]{36}$/);
});

test('renews with one write every two seconds and no reads', async () => {
  const a = join('a');
  await clock.advance(0);
  const acquired = server.spec('acquireTime');
  const renewed = server.spec('renewTime');
  server.requests = '';
  await clock.advance(60_000);
  expect(server.requests).toMatch(/^u{25,30}$/);
  expect(a.transitions).toEqual(['started']);
  expect(server.spec('acquireTime')).toBe(acquired);
  expect(server.spec('renewTime')).not.toBe(renewed);
});

test('waits until another holder’s Lease is unchanged for its duration, by the local clock', async () => {
  // The Lease's own timestamps must be ignored. This one was renewed in 1970.
  server.write({ ...foreign, renewTime: '1970-01-01T00:00:00.000000Z' });
  const a = join('a');
  await clock.advance(14_900);
  expect(a.transitions).toEqual([]);
  await clock.advance(3_000);
  expect(a.transitions).toEqual(['started']);
  expect(server.spec('leaseTransitions')).toBe(4);
});

test('stands by as long as another process renews', async () => {
  const a = join('a');
  for (let round = 0; round < 10; round += 1) {
    server.write({ ...foreign, renewTime: `round ${round}` });
    await clock.advance(14_000);
  }
  expect(a.transitions).toEqual([]);
});

test('acquires a Lease that has no holder', async () => {
  server.write({ leaseTransitions: 3 });
  const a = join('a');
  await clock.advance(0);
  expect(a.transitions).toEqual(['started']);
  expect(server.spec('leaseTransitions')).toBe(4);
});

test('stops leading at the renew deadline, whatever the server does', async () => {
  const a = join('a');
  await clock.advance(0);
  a.fail = 'before';
  // As in client-go, the deadline starts when the renewal is due.
  await clock.advance(2_000 + 9_999);
  expect(a.elector.isLeader()).toBe(true);
  await clock.advance(1);
  expect(a.elector.isLeader()).toBe(false);
  expect(a.transitions).toEqual(['started', 'stopped']);
  a.fail = undefined;
  await clock.advance(3_000);
  expect(a.transitions).toEqual(['started', 'stopped', 'started']);
});

test('keeps leading if each response takes ten seconds and the lease times allow for it', async () => {
  const slow = { leaseDuration: 60_000, renewDeadline: 40_000, retryPeriod: 5_000 };
  const a = join('a', slow);
  a.delay = 10_000;
  await clock.advance(600_000);
  expect(a.transitions).toEqual(['started']);
  expect(server.spec('leaseDurationSeconds')).toBe(60);
  a.fail = 'before';
  await clock.advance(10_000 + 45_000);
  expect(a.elector.isLeader()).toBe(false);
});

test('stops leading a second before the Lease can expire, counted from before the request', async () => {
  const a = join('a');
  await clock.advance(0);
  a.delay = 4_900;
  await clock.advance(2_000);
  a.fail = 'before';
  await clock.advance(13_999);
  expect(a.elector.isLeader()).toBe(true);
  await clock.advance(1);
  expect(a.elector.isLeader()).toBe(false);
});

test('notices immediately that it was frozen beyond the deadline', async () => {
  const a = join('a');
  await clock.advance(0);
  clock.freeze(12_000);
  expect(a.elector.isLeader()).toBe(false);
  await clock.advance(0);
  expect(a.transitions[1]).toBe('stopped');
});

test('does not start leading on a response that it reads after the deadline', async () => {
  server.write({ leaseTransitions: 3 });
  const a = join('a');
  a.delay = 1_000;
  await clock.advance(900);
  expect(server.spec('holderIdentity')).toBe(a.elector.identity);
  clock.freeze(14_000);
  a.fail = 'before';
  await clock.advance(1_000);
  expect(a.transitions).toEqual([]);
});

test('keeps leading if the response to a renewal is lost', async () => {
  const a = join('a');
  await clock.advance(0);
  a.fail = 'after';
  await clock.advance(5_000);
  a.fail = undefined;
  await clock.advance(60_000);
  expect(a.transitions).toEqual(['started']);
});

test('keeps leading if another client changes the Lease but not its holder', async () => {
  const a = join('a');
  await clock.advance(0);
  server.write(server.lease?.['spec'], { labels: { touched: 'yes' } });
  await clock.advance(3_000);
  expect(a.transitions).toEqual(['started']);
  expect(server.lease?.metadata.labels).toEqual({ touched: 'yes' });
});

test('annotates a Lease that it creates', async () => {
  const a = join('a');
  await clock.advance(0);
  expect(server.lease?.metadata.annotations).toEqual({ holder: a.elector.identity });
});

test('replaces the annotations of the last holder, and keeps others', async () => {
  server.write({}, { annotations: { holder: 'other', team: 'a' } });
  const a = join('a');
  await clock.advance(0);
  expect(server.lease?.metadata.annotations).toEqual({ holder: a.elector.identity, team: 'a' });
});

test('stops when another process holds the Lease', async () => {
  const a = join('a');
  await clock.advance(0);
  server.write(foreign);
  await clock.advance(3_000);
  expect(a.transitions).toEqual(['started', 'stopped']);
  expect(server.spec('holderIdentity')).toBe('other');
});

test('creates the Lease again when it was deleted', async () => {
  const a = join('a');
  await clock.advance(0);
  server.lease = undefined;
  await clock.advance(3_000);
  expect(a.transitions).toEqual(['started']);
  expect(server.spec('holderIdentity')).toBe(a.elector.identity);
});

test('releases the Lease on shutdown, so that the next candidate leads immediately', async () => {
  const a = join('a');
  await clock.advance(0);
  const b = join('b');
  await clock.advance(5_000);
  expect(b.transitions).toEqual([]);
  a.stop.abort();
  await clock.advance(0);
  expect(a.transitions).toEqual(['started', 'stopped']);
  expect(server.lease?.['spec']).toMatchObject({ leaseDurationSeconds: 1, leaseTransitions: 0 });
  expect(server.spec('holderIdentity')).toBeUndefined();
  await clock.advance(2_400);
  expect(b.transitions).toEqual(['started']);
});

test('does not release another holder’s Lease', async () => {
  server.write(foreign);
  const a = join('a');
  await clock.advance(0);
  a.stop.abort();
  await clock.advance(0);
  expect(server.spec('holderIdentity')).toBe('other');
});

test('never lets two processes lead at once, whatever fails', async () => {
  const fault = fc.record({
    target: fc.nat(2),
    fail: fc.constantFrom('before' as const, 'after' as const, undefined),
    delay: fc.constantFrom(0, 200, 2_900, 4_900, 6_000),
    steps: fc.integer({ min: 1, max: 40 }),
  });
  await fc.assert(
    fc.property(fc.array(fault, { minLength: 1, maxLength: 8 }), async (faults) => {
      server = new LeaseServer();
      clock = new ManualClock();
      try {
        await injectFaults(
          ['a', 'b', 'c'].map((host) => join(host)),
          faults,
        );
      } finally {
        await end(clock);
      }
    }),
    { numRuns: 50 },
  );
});

interface Fault {
  readonly target: number;
  readonly fail: Candidate['fail'];
  readonly delay: number;
  readonly steps: number;
}

async function injectFaults(all: readonly Candidate[], faults: readonly Fault[]): Promise<void> {
  for (const { target, fail, delay, steps } of faults) {
    const candidate = all[target];
    if (candidate !== undefined) Object.assign(candidate, { fail, delay });
    for (let step = 0; step < steps; step += 1) {
      await clock.advance(500);
      const leaders = all.filter(({ elector }) => elector.isLeader());
      expect(leaders.length).toBeLessThanOrEqual(1);
    }
  }
}
