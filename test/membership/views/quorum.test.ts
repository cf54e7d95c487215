import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { faultTolerance, quorumOf } from '../../../src/membership/views/quorum.ts';

const voters = fc.integer({ min: 1, max: 64 });

test('a quorum is a majority, and no smaller number is', async () => {
  await fc.assert(
    fc.property(voters, (n) => {
      expect(2 * quorumOf(n)).toBeGreaterThan(n);
      expect(2 * (quorumOf(n) - 1)).toBeLessThanOrEqual(n);
    }),
  );
});

test('two quorums always overlap', async () => {
  await fc.assert(fc.property(voters, (n) => expect(2 * quorumOf(n) - n).toBeGreaterThanOrEqual(1)));
});

test('removing a dead voter never lowers fault tolerance', async () => {
  await fc.assert(
    fc.property(voters, fc.nat(), (n, seed) => {
      const live = seed % n;
      expect(faultTolerance(n - 1, live)).toBeGreaterThanOrEqual(faultTolerance(n, live));
    }),
  );
});

test('removing dead voters one after another keeps a quorum that was there', async () => {
  await fc.assert(
    fc.property(voters, fc.nat(), (n, seed) => {
      const live = Math.max(seed % (n + 1), quorumOf(n));
      for (let left = n; left >= live; left--) expect(live).toBeGreaterThanOrEqual(quorumOf(left));
    }),
  );
});

test('removing a live voter of three while another is dead loses the quorum', () => {
  expect(faultTolerance(3, 2)).toBe(0);
  expect(faultTolerance(2, 1)).toBe(-1);
});

test('a cluster without voters has no quorum', () => {
  expect(faultTolerance(0, 0)).toBe(-1);
});
