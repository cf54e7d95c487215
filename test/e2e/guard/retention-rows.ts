import { expect } from '@jest/globals';

import type { Bed } from '../../testbed/bed.ts';
import type { Manifest } from '../../testbed/kube-object.ts';
import { raftClusters } from '../harness/invariants/histories.ts';
import { raftCluster, statefulSet, statusOf } from './fixture.ts';
import type { Fixture } from './fixture.ts';
import { create, label, mergePatch, remove, removeMany, scale } from './requests.ts';
import type { RequestBuilder } from './requests.ts';

interface Retention extends Fixture {
  /** Default: the PVC of one of its pods. */
  readonly listed?: readonly string[];
}

const whenDeleted = { deletesPvcs: 'whenDeleted' } as const;
const whenScaled = { deletesPvcs: 'whenScaled' } as const;
const onlyPods = { spec: { deletionGuard: { pods: true } } };
const deletes = { persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete' } };
const retains = { persistentVolumeClaimRetentionPolicy: { whenScaled: 'Retain' } };

/** Requests for a StatefulSet of five voters under the deletion guard alone, and a part of the refusal if there is one. */
export const retentionRows: readonly (readonly [what: string, Retention, RequestBuilder, refusal?: string])[] = [
  ['a deletion that retains the PVCs', whenScaled, remove()],
  ['a deletion', whenDeleted, remove(), 'whenDeleted: Delete'],
  ['a deletion at 0 replicas', { ...whenDeleted, replicas: 0 }, remove('foreground'), 'whenDeleted: Delete'],
  ['a deletion of the collection', whenDeleted, removeMany, 'whenDeleted: Delete'],
  ['a deletion that orphans', whenDeleted, remove('orphan')],
  ['a deletion without a listed PVC', { ...whenDeleted, listed: ['data-db-reader-0'] }, remove()],
  ['a deletion without volumes: true', { ...whenDeleted, ...onlyPods }, remove()],
  ['scaling to 0 that retains the PVCs', whenDeleted, scale(0)],
  ['scaling to minSafeReplicas', whenScaled, scale(3)],
  ['scaling below minSafeReplicas', whenScaled, scale(2), 'count is now 3'],
  ['scaling without volumes: true', { ...whenScaled, ...onlyPods }, scale(0)],
  ['scaling without a listed PVC', { ...whenScaled, listed: [] }, scale(0)],
  ['scaling under an outdated status', { ...whenScaled, status: 'of an older spec' }, scale(4), 'is unknown because'],
  ['a label under an outdated status', { ...whenScaled, status: 'no row' }, label],
  ['raising ordinals.start', whenScaled, mergePatch({ start: 3 }), 'may not be a quorum'],
  ['setting Delete', {}, mergePatch(deletes)],
  ['setting Delete and 0 replicas', {}, mergePatch({ replicas: 0, ...deletes }), 'whenScaled: Delete'],
  ['setting Retain and 0 replicas', whenScaled, mergePatch({ replicas: 0, ...retains })],
  ['a smaller recreation', { ...whenScaled, orphaned: true }, create(1), 'Create it with replicas: 5'],
  ['an equal recreation', { ...whenScaled, orphaned: true }, create(5)],
  ['a smaller recreation that retains the PVCs', { orphaned: true }, create(1)],
];

export const setDelete = mergePatch(deletes);

/** Creates StatefulSet `db` and its RaftCluster in a new namespace. */
export async function arrangeRetention(bed: Bed, namespace: string, given: Retention): Promise<Manifest> {
  const { listed = ['data-db-0'], orphaned = false } = given;
  const bare = statefulSet(namespace, 'db', given);
  const pvc = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const set = {
    ...bare,
    spec: { ...(bare['spec'] as object), volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: pvc }] },
  };
  await bed.namespace(namespace);
  const raft = raftCluster(namespace, 'db', { mode: 'Off', spec: { deletionGuard: { volumes: true } }, ...given });
  await bed.kube.apply(orphaned ? [raft] : [set, raft]);
  const status = {
    ...(statusOf('db', undefined, 1, given) as object),
    deletionGuard: { persistentVolumeClaims: listed, pods: [] },
  };
  await bed.kube.patch({ ...raftClusters, namespace, name: 'db' }, { status }, 'merge', 'status');
  return set;
}

export async function expectDecision(
  bed: Bed,
  { args, input = '' }: ReturnType<RequestBuilder>,
  refusal?: string,
): Promise<void> {
  const expected = refusal === undefined ? { code: 0 } : { code: 1, stderr: expect.stringContaining(refusal) };
  expect(await bed.kubectl(args, { input })).toMatchObject(expected);
}
