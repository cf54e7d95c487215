import { expect, test } from '@jest/globals';

import { projectPod } from '../../../src/controller/cache/projections.ts';
import { pod } from '../fakes/objects.ts';

const ran = (seconds: number): object => ({
  terminated: {
    startedAt: '2027-01-31T12:00:00Z',
    finishedAt: new Date(Date.UTC(2027, 0, 31, 12, 0, seconds)).toISOString(),
  },
});
const container = { restartCount: 2, lastState: ran(30) };

test.each([
  ['restarted twice and exited within a minute', { containerStatuses: [container] }, true],
  ['crash-loops as an init container', { initContainerStatuses: [container] }, true],
  ['exited once', { containerStatuses: [{ ...container, restartCount: 1 }] }, undefined],
  ['hung until its liveness probe killed it', { containerStatuses: [{ ...container, lastState: ran(240) }] }, true],
  ['ran for over ten minutes', { containerStatuses: [{ ...container, lastState: ran(601) }] }, undefined],
  ['never exited', { containerStatuses: [{ restartCount: 0, lastState: {} }] }, undefined],
  ['has no status yet', undefined, undefined],
])('detects whether a pod is crash-looping if its container %s', (_, status, expected) => {
  expect(projectPod({ ...pod('arc-0'), status }).crashLooping).toBe(expected);
});

const [running, waiting] = [{ running: {} }, { waiting: { reason: 'CrashLoopBackOff' } }];
const states = (store: object | undefined, sidecar: object) => ({
  phase: 'Running',
  containerStatuses: [
    { name: 'store', state: store },
    { name: 'sidecar', state: sidecar },
  ],
});

test.each([
  ['is not scheduled', { phase: 'Pending' }, 'all'],
  ['runs no container', states(waiting, { terminated: {} }), 'all'],
  ['runs only its sidecar', states(waiting, running), [2379]],
  ['runs all but its sidecar', states(running, waiting), []],
  ['runs every container', states(running, running), undefined],
  ['reports no state for a container', states(undefined, running), undefined],
  ['reports no container', { phase: 'Running' }, undefined],
])('a pod that %s has the stopped containers %j', (_, status, expected) => {
  const spec = { containers: [{ name: 'store', ports: [{ containerPort: 2379 }] }, { name: 'sidecar' }] };
  expect(projectPod({ ...pod('arc-0'), spec, status }).stopped).toEqual(expected);
});

test.each([
  ['Running', '10.0.0.7'],
  ['Failed', null],
  ['Succeeded', null],
])('a pod that is %s has the address %s, because another pod may have been given its IP', (phase, ip) => {
  expect(projectPod({ ...pod('arc-0'), status: { phase, podIP: '10.0.0.7' } }).ip).toBe(ip);
});
