import { expect, test } from '@jest/globals';

import { MemberNames } from './member-names.ts';

test('replaces a member’s ID, or its name and ID, with its name', () => {
  const names = new MemberNames();
  names.learn([{ id: '8e9e05c52164694d', name: 'arc-4' }]);
  expect(names.in('Missing: arc-4 (8e9e05c52164694d), and 8e9e05c52164694d.')).toBe('Missing: arc-4, and arc-4.');
  expect(names.in('other-1 (8e9e05c52164694d)')).toBe('other-1 (arc-4)');
  expect(names.in('7394810759d40752')).toBe('7394810759d40752');
});
