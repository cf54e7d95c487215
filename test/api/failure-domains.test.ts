import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { criticalDomain, describeTolerances, domainTolerances } from '../../src/api/failure-domains.ts';
import type { PlacedVoter } from '../../src/api/failure-domains.ts';

fc.configureGlobal({ seed: 1 });

/** One voter for each letter of `nodes`. A dash is an unknown place. */
function placed(nodes: string, zones = ''): readonly PlacedVoter[] {
  const known = (place = '-') => (place === '-' ? undefined : place);
  return Array.from(nodes, (node, index) => ({ name: `db-${index}`, node: known(node), zone: known(zones[index]) }));
}

/** Tries every set of failed domains. The tolerance is one less than the smallest set that breaks quorum. */
function bruteForce(places: string, quorum: number): number {
  const subsets = [...new Set(places)].reduce((all, next) => all.flatMap((set) => [set, set + next]), ['']);
  const fatal = subsets.filter((failed) => Array.from(places).filter((at) => !failed.includes(at)).length < quorum);
  return Math.min(...fatal.map(({ length }) => length)) - 1;
}

const clusters = fc.integer({ min: 1, max: 11 }).chain((live) => {
  const places = (names: string) =>
    fc.string({ unit: fc.constantFrom(...Array.from(names)), minLength: live, maxLength: live });
  const quorum = fc.integer({ min: Math.floor(live / 2) + 1, max: live });
  return fc.record({ nodes: places('abcdefg'), zones: places('wxyz'), quorum });
});

test('the tolerances equal those found by brute force', () =>
  fc.assert(
    fc.property(clusters, ({ nodes, zones, quorum }) => {
      expect(domainTolerances(placed(nodes, zones), quorum)).toEqual({
        nodeFaultTolerance: bruteForce(nodes, quorum),
        zoneFaultTolerance: bruteForce(zones, quorum),
      });
    }),
    { numRuns: 1000 },
  ));

test('a domain is named exactly if a pod can fail and a domain cannot, and its loss breaks quorum', () =>
  fc.assert(
    fc.property(clusters, ({ nodes, zones, quorum }) => {
      const live = placed(nodes, zones);
      const domain = criticalDomain(live, quorum);
      const fragile = bruteForce(nodes, quorum) === 0 ? 'node' : bruteForce(zones, quorum) === 0 ? 'zone' : undefined;
      expect(domain?.kind).toBe(live.length > quorum ? fragile : undefined);
      const remaining = domain ? live.filter((voter) => voter[domain.kind] !== domain.name) : [];
      expect(remaining.length).toBeLessThan(quorum);
    }),
    { numRuns: 1000 },
  ));

test.each([
  ['a node is unknown', placed('ab-', 'xyz'), { zoneFaultTolerance: 1 }],
  ['a zone is unknown', placed('abc', 'xy-'), { nodeFaultTolerance: 1 }],
  ['quorum is lost', placed('a', 'x'), {}],
])('a tolerance is absent if %s', (_, live, expected) => expect(domainTolerances(live, 2)).toStrictEqual(expected));

test('unknown places are no domain, and do not hide a known one', () => {
  expect(criticalDomain(placed('--c'), 2)).toBeUndefined();
  expect(criticalDomain(placed('a-a'), 2)).toEqual({ kind: 'node', name: 'a', voters: ['db-0', 'db-2'] });
});

test.each([
  [{ faultTolerance: 2, nodeFaultTolerance: 1, zoneFaultTolerance: 0 }, 'Fault tolerance: 2 pods, 1 node, 0 zones'],
  [{ faultTolerance: 1, nodeFaultTolerance: 0 }, 'Fault tolerance: 1 pod, 0 nodes'],
  [{ faultTolerance: 0, nodeFaultTolerance: 0 }, undefined],
  [{ faultTolerance: 1 }, undefined],
])('describes %j as %s', (tolerances, text) => expect(describeTolerances(tolerances)).toBe(text));
