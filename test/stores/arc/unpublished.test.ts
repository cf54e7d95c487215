import { expect, test } from '@jest/globals';
import { mayHoldUnpublished } from '../../../src/stores/arc/unpublished.ts';

const node = (id: string, role?: string, version?: string) => ({ id, role, version });

test.each([
  ['a writer of 27.01.1', true, [node('a', 'writer', '27.01.1')]],
  ['a writer whose version has the full year', true, [node('a', 'writer', 'v2027.01.1')]],
  ['a writer of a development build', true, [node('a', 'writer', 'dev')]],
  ['a node of unknown role and version', true, [node('a')]],
  ['a member that the registry of a 27.01.1 leader lacks', true, [node('leader', 'writer', '27.01.1')]],
  ['a member that the registry of a 26.06.3 leader lacks', false, [node('leader', 'writer', '26.06.3')]],
  ['a writer of 26.09.4', false, [node('a', 'writer', 'v2026.09.4')]],
  ['a reader', false, [node('a', 'reader', '27.01.1')]],
  ['a compactor', false, [node('a', 'compactor', '27.01.1')]],
])('%s may hold unpublished files: %s', (_, expected, nodes) =>
  expect(mayHoldUnpublished([{ id: 'a' }], nodes, 'leader').mayHoldUnpublished?.has('a') ?? false).toBe(expected),
);
