import { expect, test } from '@jest/globals';

import { projectPod, projectSet } from '../../../src/controller/cache/projections.ts';
import { pod, statefulSet } from '../fakes/objects.ts';

test('keeps a StatefulSet’s ordinal range, observed generation and update strategy', () => {
  const set = statefulSet({ replicas: 3, generation: 7, observedGeneration: 6 });
  expect(projectSet(set)).toMatchObject({
    replicas: 3,
    start: 0,
    generation: 7,
    observedGeneration: 6,
    revision: 'a',
    deleting: false,
  });
  const status = { currentRevision: 'a', updateRevision: 'b', replicas: 4 };
  expect(projectSet({ ...set, spec: { replicas: 2, ordinals: { start: 5 } }, status })).toMatchObject({
    replicas: 2,
    start: 5,
    observedGeneration: 0,
    statusReplicas: 4,
    revision: 'b',
  });
});

test.each([
  [undefined, 7, 1],
  [{ rollingUpdate: { maxUnavailable: 2 } }, 7, 2],
  [{ rollingUpdate: { maxUnavailable: '30%' } }, 7, 2],
  [{ rollingUpdate: { maxUnavailable: '29%' } }, 7, 2],
  [{ rollingUpdate: { maxUnavailable: '10%' } }, 7, 1],
  [{ type: 'Recreate' }, 7, 7],
  [{ type: 'OnDelete' }, 3, 0],
])('a rolling update with %j and %i pods may take %i down at once', (updateStrategy, replicas, down) => {
  expect(projectSet({ ...statefulSet(), spec: { replicas, updateStrategy } }).rolling).toBe(down);
});

test('keeps the partition of a rolling update', () => {
  const of = (updateStrategy?: object) => projectSet({ ...statefulSet(), spec: { updateStrategy } }).partition;
  expect([of(), of({ type: 'OnDelete' }), of({ rollingUpdate: { partition: 2 } })]).toEqual([0, 0, 2]);
});

test('keeps the names of a StatefulSet’s volume claim templates', () => {
  const { spec, ...set } = statefulSet();
  const volumeClaimTemplates = [{ metadata: { name: 'data' } }, {}];
  expect(projectSet({ ...set, spec: Object.assign({}, spec, { volumeClaimTemplates }) }).claims).toEqual(['data']);
  expect(projectSet({ ...set, spec }).claims).toEqual([]);
});

test('a StatefulSet without replicas defaults to one', () => {
  expect(projectSet({ ...statefulSet(), spec: {} }).replicas).toBe(1);
});

test('keeps a pod’s owner, IP and whether it is terminating', () => {
  expect(projectPod(pod('arc-3'))).toMatchObject({
    ownerUid: 'uid-set-arc',
    ownerName: 'arc',
    terminating: false,
    ip: '10.0.0.4',
    subdomain: 'peers',
    ready: true,
    revision: 'a',
  });
  expect(projectPod({ ...pod('arc-3', { ip: null, deletionTimestamp: 'now' }), spec: {} })).toMatchObject({
    terminating: true,
    ip: null,
    subdomain: null,
  });
});

test.each([
  [{ emptyDir: {} }, true],
  [{ secret: {} }, undefined],
])('a pod with the volume %j has an emptyDir: %s', (volume, expected) =>
  expect(projectPod({ ...pod('arc-3'), spec: { volumes: [volume] } }).hasEmptyDir).toBe(expected),
);

test('ignores an owner that is not a controller or not a StatefulSet', () => {
  const { metadata, ...rest } = pod('arc-3');
  const owner = { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'arc', uid: 'u' };
  expect(projectPod({ ...rest, metadata: { ...metadata, ownerReferences: [owner] } }).ownerUid).toBeNull();
  const other = { ...owner, kind: 'ReplicaSet', controller: true };
  expect(projectPod({ ...rest, metadata: { ...metadata, ownerReferences: [other] } }).ownerUid).toBeNull();
});
