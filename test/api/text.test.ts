import { expect, test } from '@jest/globals';

import { labelOf } from '../../src/api/text.ts';

test.each([
  [{ id: 'arc-0' }, 'arc-0'],
  [{ id: 'arc-0', name: 'arc-0' }, 'arc-0'],
  [{ id: 'beef', name: 'etcd-0' }, 'etcd-0 (beef)'],
  [{ id: 'beef', name: '' }, 'beef'],
])('%j is labelled %s', (member, label) => {
  expect(labelOf(member)).toBe(label);
});
