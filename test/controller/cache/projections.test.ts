import { describe, expect, test } from '@jest/globals';

import { projectPod, projectSet } from '../../../src/controller/cache/projections.ts';
import { isDataOnPvc } from '../../../src/controller/observe/data-location.ts';
import type * as k8s from '../../../src/kube/models.ts';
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
  const { spec, ...set }: k8s.StatefulSet = statefulSet();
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

describe('beside a PVC, the emptyDir of a pod', () => {
  const volumes = [
    { name: 'disk', persistentVolumeClaim: { claimName: 'disk-db-0' } },
    { name: 'scratch', emptyDir: {} },
  ];
  const volumeMounts = [
    { name: 'disk', mountPath: '/data' },
    { name: 'scratch', mountPath: '/var/run/db' },
  ];

  test.each<[string, string, readonly string[], boolean]>([
    ['does not count if it holds only a pid file', 'nats', ['nats-server'], false],
    ['counts if it holds the data', 'nats', ['nats-server', '--store_dir=/var/run/db'], true],
    ['counts if it holds the WAL', 'etcd', ['etcd', '--data-dir=/data', '--wal-dir=/var/run/db'], true],
    ['counts if the data cannot be located', 'etcd', ['etcd', '--config-file=/etc/etcd.yaml'], true],
    ['counts if the store is not recognised', 'custom', ['serve'], true],
  ])('%s', (_, image, command, counts) => {
    const spec = { volumes, containers: [{ name: 'db', image, command, volumeMounts }] };
    expect(projectPod({ ...pod('arc-3'), spec }, isDataOnPvc).hasEmptyDir).toBe(counts || undefined);
  });

  test.each([
    ['--data-dir=/data', undefined],
    ['--config-file=/etc/etcd.yaml', undefined],
    ['--data-dir=/var/run/db', true],
    ['--data-dir=/var/lib/unmounted', true],
  ])('does not decide whether the data of etcd %s is outside the PVC', (flag, isOutside) => {
    const spec = { volumes, containers: [{ name: 'db', image: 'etcd', command: ['etcd', flag], volumeMounts }] };
    expect(projectPod({ ...pod('arc-3'), spec }, isDataOnPvc).hasDataOutsidePvcs).toBe(isOutside);
  });
});

test('ignores an owner that is not a controller or not a StatefulSet', () => {
  const { metadata, ...rest } = pod('arc-3');
  const owner = { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'arc', uid: 'u' };
  expect(projectPod({ ...rest, metadata: { ...metadata, ownerReferences: [owner] } }).ownerUid).toBeNull();
  const other = { ...owner, kind: 'ReplicaSet', controller: true };
  expect(projectPod({ ...rest, metadata: { ...metadata, ownerReferences: [other] } }).ownerUid).toBeNull();
});
