import { expect, test } from '@jest/globals';

import { projectPod } from '../../../src/controller/observe/projections.ts';
import { pod } from '../fakes/objects.ts';

const ran = (seconds: number): object => ({
  terminated: {
    startedAt: '2027-01-31T12:00:00Z',
    finishedAt: new Date(Date.UTC(2027, 0, 31, 12, 0, seconds)).toISOString(),
  },
});
const container = { restartCount: 2, lastState: ran(30) };

test.each([
  ['was started twice anew and ended within a minute', { containerStatuses: [container] }, true],
  ['does so before its containers start', { initContainerStatuses: [container] }, true],
  ['ended once', { containerStatuses: [{ ...container, restartCount: 1 }] }, undefined],
  ['hung until its liveness probe killed it', { containerStatuses: [{ ...container, lastState: ran(240) }] }, true],
  ['ran for over ten minutes', { containerStatuses: [{ ...container, lastState: ran(601) }] }, undefined],
  ['never ended', { containerStatuses: [{ restartCount: 0, lastState: {} }] }, undefined],
  ['has no status yet', undefined, undefined],
])('of a pod whose container %s is kept whether it ends soon after each start', (_, status, expected) => {
  expect(projectPod({ ...pod('arc-0'), status }).endsSoon).toBe(expected);
});
