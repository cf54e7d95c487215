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
