import { expect, test } from '@jest/globals';

import { projectPod } from '../../../src/controller/cache/projections.ts';
import { pod } from '../fakes/objects.ts';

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
