import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { bypassRequestOf, requestedAt } from '../../../src/controller/cache/annotation-keys.ts';
import { printableStatus } from '../../../src/controller/report/printable-status.ts';
import { raftClusterStatus } from '../../../src/api/status.ts';

const ours = 'raftcluster.dev/requestedAt';
const flux = 'reconcile.fluxcd.io/requestedAt';

test('there is no request without one of the two annotations', () => {
  expect(requestedAt(undefined)).toBeUndefined();
  expect(requestedAt({})).toBeUndefined();
});

test('honours the Flux annotation, and prefers the operator’s own if both are set', () => {
  expect(requestedAt({ [flux]: '1' })).toBe('1');
  expect(requestedAt({ [flux]: '1', [ours]: '2' })).toBe('2');
});

test('a value that ends in a line break is still the one that version 0.3.0 recorded', () =>
  expect(requestedAt({ [ours]: '1\n' })).toBe('1 '));

test.each(['v1\n', 'v1\r\n', ' v1 ', '\uFEFFv1'])('the bypass annotation %j is the same request as v1', (value) =>
  expect(bypassRequestOf(value)).toBe('v1'),
);

test.each([undefined, '', '\n', 'false', 'False\n', 'no', 'OFF', '0'])(
  'the bypass annotation %j requests nothing',
  (value) => expect(bypassRequestOf(value)).toBeUndefined(),
);

test('a key survives the status, and two values never share one', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', '\n', '\t', '\u200B', '\u0007', '\uFFFD', 'é'), maxLength: 3 });
  const value = fc.tuple(fc.constantFrom('v', 'v'.repeat(1022)), text).map(([start, rest]) => `${start}${rest}.`);
  const keys = [bypassRequestOf, (each: string) => requestedAt({ [ours]: each })];
  await fc.assert(
    fc.property(value, value, fc.constantFrom(...keys), (a, b, keyOf) => {
      const stored = raftClusterStatus.parse(printableStatus({ lastHandledReconcileAt: keyOf(a) }));
      expect(stored.lastHandledReconcileAt).toBe(keyOf(a));
      expect(stored.lastHandledReconcileAt === keyOf(b)).toBe(a === b);
    }),
    { seed: 1, numRuns: 500 },
  );
});
