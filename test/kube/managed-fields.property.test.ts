import { expect, test } from '@jest/globals';
import fc from 'fast-check';

import { withoutManagedFields } from '../../src/kube/managed-fields.ts';

const opening = ',"managedFields":[';
const text = fc.string({
  unit: fc.constantFrom(opening, 'managedFields', '"', '\\', '[', ']', '{', '}', ',', ':', 'ä', '\n'),
});
const texts = fc.dictionary(text, text);
const managers = fc.array(fc.oneof(texts, fc.array(fc.array(text)), fc.jsonValue()));
const runs = { seed: 1, numRuns: 500 };

test('takes out the list and nothing else, whatever people have written before it, in it, and behind it', () => {
  const property = fc.property(texts, managers, texts, (annotations, managedFields, spec) => {
    const whole = JSON.stringify({ metadata: { annotations, managedFields, name: 'arc' }, spec });
    const without = JSON.stringify({ metadata: { annotations, name: 'arc' }, spec });
    expect(withoutManagedFields(whole)).toBe(without);
    expect(withoutManagedFields(without)).toBe(without);
  });
  fc.assert(property, runs);
});

test('an answer that was cut off does not become JSON', () => {
  const property = fc.property(managers, fc.nat(), (managedFields, end) => {
    const whole = JSON.stringify({ metadata: { name: 'arc', managedFields } });
    const left = withoutManagedFields(whole.slice(0, end % whole.length));
    expect(() => JSON.parse(left) as unknown).toThrow(/JSON/);
  });
  fc.assert(property, runs);
});

test('of any text one piece is missing at most, which begins and ends like the list', () => {
  const property = fc.property(text, text, (before, behind) => {
    const any = before + opening + behind;
    const left = withoutManagedFields(any);
    const start = any.indexOf(opening);
    const piece = any.slice(start, start + any.length - left.length);
    expect(piece).toMatch(/^(,"managedFields":\[.*\])?$/s);
    expect(left.slice(0, start) + piece + left.slice(start)).toBe(any);
  });
  fc.assert(property, runs);
});

test('JSON with blanks, as a proxy may write it, stays as it is', () => {
  const spacious = JSON.stringify({ metadata: { name: 'arc', managedFields: [{}] } }, undefined, 2);
  expect(withoutManagedFields(spacious)).toBe(spacious);
});
