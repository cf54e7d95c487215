import { expect, test } from '@jest/globals';

import { matchesSelector, packLabels, podNameLabel, unpackLabels } from '../../../src/controller/cache/labels.ts';

const labelsOf = (ordinal: number) => ({
  app: 'etcd',
  [podNameLabel]: `my-etcd-${ordinal}`,
  'apps.kubernetes.io/pod-index': String(ordinal),
});

test('pods of one revision share their packed labels, and each gets its own back', () => {
  expect(packLabels(labelsOf(0))).toBe(packLabels(labelsOf(12)));
  expect(Object.fromEntries(unpackLabels('my-etcd-12', packLabels(labelsOf(12))))).toEqual(labelsOf(12));
});

const expression = (key: string, operator: string, ...values: string[]) => ({
  matchExpressions: [{ key, operator, values }],
});

test.each([
  [undefined, false],
  [null, false],
  [{}, true],
  [{ matchLabels: { app: 'etcd' } }, true],
  [{ matchLabels: { app: 'etcd', tier: '' } }, false],
  [expression('app', 'In', 'vault', 'etcd'), true],
  [expression('tier', 'In', 'a'), false],
  [expression('app', 'NotIn', 'etcd'), false],
  [expression('tier', 'NotIn', 'a'), true],
  [expression('app', 'Exists'), true],
  [expression('constructor', 'Exists'), false],
  [expression('app', 'DoesNotExist'), false],
  [expression('tier', 'DoesNotExist'), true],
  [{ matchLabels: { app: 'etcd' }, ...expression(podNameLabel, 'In', 'my-etcd-1') }, false],
])('the selector %j matches: %s', (selector, matches) => {
  expect(matchesSelector(selector, unpackLabels('my-etcd-0', packLabels(labelsOf(0))))).toBe(matches);
});
