import { expect, test } from '@jest/globals';

import { projectPod } from '../../../src/controller/cache/projections.ts';
import { pod } from '../fakes/objects.ts';

const container = (state: object) => ({ phase: 'Running', containerStatuses: [{ state }] });
const waiting = (reason: string) => container({ waiting: { reason } });
const unready = (reason: string | undefined, containersReady: string) => ({
  ...container({ running: {} }),
  conditions: [
    { type: 'Ready', status: 'False', reason },
    { type: 'ContainersReady', status: containersReady },
  ],
});

test.each([
  ['runs', container({ running: {} }), undefined],
  ['is being created', waiting('ContainerCreating'), undefined],
  ['waits for its next start', waiting('CrashLoopBackOff'), 'CrashLoopBackOff'],
  ['has just crashed', container({ terminated: { exitCode: 1, reason: 'Error' } }), 'CrashLoopBackOff'],
  ['has just failed to pull its image', waiting('ErrImagePull'), 'ImagePullBackOff'],
  ['lacks a Secret', waiting('CreateContainerConfigError'), 'CreateContainerConfigError'],
  ['has a reason that is not a word', waiting('a\u001B[2J'), undefined],
  [
    'has finished one init container and fails in the next',
    {
      ...waiting('PodInitializing'),
      initContainerStatuses: [
        { state: { terminated: { exitCode: 0 } } },
        { state: { waiting: { reason: 'ImagePullBackOff' } } },
      ],
    },
    'ImagePullBackOff',
  ],
  ['fits no node', { phase: 'Pending', conditions: [{ type: 'PodScheduled', status: 'False' }] }, 'Unschedulable'],
  ['was evicted by its kubelet', { phase: 'Failed', reason: 'Evicted' }, 'Evicted'],
  ['was marked by the node controller', unready(undefined, 'True'), 'NodeLost'],
  ['fails its readiness probe', unready('ContainersNotReady', 'False'), undefined],
  ['waits for a readiness gate', unready('ReadinessGatesNotReady', 'True'), undefined],
])('the problem of a pod that %s', (_, status, expected) =>
  expect(projectPod({ ...pod('arc-0'), status }).problem).toBe(expected),
);

const oom = { terminated: { exitCode: 137, reason: 'OOMKilled' } };
const error = { terminated: { exitCode: 1, reason: 'Error' } };
const done = { terminated: { exitCode: 0 } };
const backsOff = (name: string, lastState: object) => ({
  name,
  state: { waiting: { reason: 'CrashLoopBackOff' } },
  lastState,
});

test.each<[string, object[], object[], { outOfMemory?: string; failingInit?: string }]>([
  ['was just OOMKilled', [], [{ name: 'etcd', state: oom }], { outOfMemory: 'etcd' }],
  ['waits after it was OOMKilled', [], [backsOff('etcd', oom)], { outOfMemory: 'etcd' }],
  ['runs for a moment', [], [{ name: 'etcd', state: { running: {} }, lastState: oom }], { outOfMemory: 'etcd' }],
  ['has recovered', [], [{ name: 'etcd', ready: true, state: { running: {} }, lastState: oom }], {}],
  ['exits by itself', [], [backsOff('etcd', error)], {}],
  ['exits beside a sidecar that was OOMKilled', [], [backsOff('backup', oom), backsOff('etcd', error)], {}],
  ['waits for a failing init container', [{ name: 'a', state: done }, backsOff('b', error)], [], { failingInit: 'b' }],
  ['waits for an init container that was OOMKilled', [backsOff('a', oom)], [], { outOfMemory: 'a' }],
  ['follows an init container that failed once', [{ name: 'a', state: done, lastState: error }], [], {}],
])('the cause of the crashes of a store that %s', (_, initContainerStatuses, containerStatuses, expected) => {
  const { outOfMemory, failingInit } = projectPod({
    ...pod('arc-0'),
    status: { initContainerStatuses, containerStatuses },
  });
  expect({ outOfMemory, failingInit }).toEqual(expected);
});
