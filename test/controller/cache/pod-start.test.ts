import { expect, test } from '@jest/globals';

import { projectPod } from '../../../src/controller/cache/projections.ts';

const [early, late] = ['2027-01-01T00:00:00Z', '2027-01-01T00:05:00Z'];

test.each([
  [[{ running: { startedAt: late } }, { running: { startedAt: early } }], Date.parse(late)],
  [[{ terminated: { startedAt: early } }, { waiting: {} }], undefined],
])('a pod started with its newest running container: %j', (states, startedAt) => {
  const status = { containerStatuses: states.map((state) => ({ state })) };
  const pod = { metadata: { name: 'arc-0', uid: 'uid', resourceVersion: '1' }, status };
  expect(projectPod(pod).startedAt).toBe(startedAt);
});

test('a pod keeps the time of its creation', () => {
  const pod = { metadata: { name: 'arc-0', uid: 'uid', resourceVersion: '1', creationTimestamp: early } };
  expect(projectPod(pod).createdAt).toBe(Date.parse(early));
});
