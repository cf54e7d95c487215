import { expect, test } from '@jest/globals';

import { stopRule, stopRuleWithout } from '../../../../../src/membership/plan/disruption/rollout/stop-rule.ts';

test('only the named checks are left out of the stop rule', () => {
  const kept = new Set(stopRuleWithout(['pvcStays', 'lowerPodsReady']).map(([name]) => name));
  expect(stopRule.map(([name]) => name).filter((name) => !kept.has(name))).toEqual(['pvcStays', 'lowerPodsReady']);
});

test('a name that no check has is a type error, and leaves out nothing', () => {
  // @ts-expect-error -- `make check` fails if any string is accepted.
  expect(stopRuleWithout(['renamedCheck'])).toEqual(stopRule);
});
