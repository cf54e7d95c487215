import type { Row } from './row.ts';
import { create, mergePatch, remove, removeMany, scale } from './requests.ts';

const annotations = { 'raftcluster.dev/allow-hibernation': 'true' };
const suspended = { spec: { suspend: true } };
const erasing = { annotations, ...suspended, deletesPvcs: 'whenScaled' } as const;

export const hibernation: readonly Row[] = [
  {
    what: 'a refusal that explains hibernation',
    request: scale(0),
    outcome: 'refused',
    message: 'To hibernate the cluster, first run `kubectl patch',
  },
  { what: 'hibernation', given: { annotations, ...suspended }, request: scale(0), outcome: 'allowed' },
  {
    what: 'hibernation by a patch',
    given: { annotations, ...suspended },
    request: mergePatch({ replicas: 0, template: true }),
    outcome: 'allowed',
  },
  {
    what: 'hibernation with whenScaled: Delete',
    given: erasing,
    request: scale(0),
    outcome: 'refused',
    message: 'whenScaled: Delete, a scale-down deletes the PVCs',
  },
  {
    what: 'hibernation by a patch, before the status shows whenScaled: Delete',
    given: { ...erasing, row: { scaleDownDeletesPVCs: false } },
    request: mergePatch({ replicas: 0 }),
    outcome: 'refused',
  },
  {
    what: 'a safe step with whenScaled: Delete',
    given: { deletesPvcs: 'whenScaled' },
    request: scale(3),
    outcome: 'allowed',
  },
  { what: 'hibernation to 1', given: { annotations, ...suspended }, request: scale(1), outcome: 'refused' },
  { what: 'hibernation without suspend', given: { annotations }, request: scale(0), outcome: 'refused' },
  { what: 'hibernation without the annotation', given: suspended, request: scale(0), outcome: 'refused' },
  {
    what: 'kubectl delete before hibernation',
    given: { annotations, ...suspended },
    request: remove(),
    outcome: 'warned',
  },
];

const orphaned = true;

export const recreations: readonly Row[] = [
  {
    what: 'recreated smaller',
    given: { orphaned },
    request: create(2),
    outcome: 'refused',
    message: '-4. Create it with replicas: 5. To override',
  },
  {
    what: 'recreated with other ordinals',
    given: { orphaned, start: 2, row: { replicas: 0, lastOrdinals: { start: 1, replicas: 6 } } },
    request: create(4),
    outcome: 'refused',
    message: 'replicas: 6 and ordinals.start: 1.',
  },
  {
    what: 'recreated without voters that were already scaled away',
    given: { orphaned, row: { replicas: 0, lastOrdinals: { start: 0, replicas: 3 } } },
    request: create(3),
    outcome: 'warned',
  },
  {
    what: 'recreated during hibernation',
    given: { orphaned, annotations, ...suspended },
    request: create(0),
    outcome: 'warned',
  },
  {
    what: 'recreated during hibernation, with whenScaled: Delete',
    given: { orphaned, ...erasing },
    request: create(0),
    outcome: 'refused',
    message: 'whenScaled: Delete deletes the PVCs',
  },
  {
    what: 'Warn: recreated smaller',
    given: { orphaned, mode: 'Warn' },
    request: create(4),
    outcome: 'warned',
    message: '-4. Change',
  },
  { what: 'Off: recreated smaller', given: { orphaned, mode: 'Off' }, request: create(2), outcome: 'allowed' },
  { what: 'recreated with the same ordinals', given: { orphaned, start: 2 }, request: create(5), outcome: 'allowed' },
  { what: 'created before any status', given: { orphaned, status: 'none' }, request: create(1), outcome: 'allowed' },
];

export const deletions: readonly Row[] = [
  { what: 'kubectl delete', request: remove(), outcome: 'warned', message: 'StatefulSet arc stops all its pods (5)' },
  {
    what: 'kubectl delete, foreground',
    request: remove('foreground'),
    outcome: 'warned',
    message: 'Recreate the StatefulSet',
  },
  {
    what: 'Warn: kubectl delete',
    given: { mode: 'Warn' },
    request: remove(),
    outcome: 'warned',
    message: 'count is now 3',
  },
  { what: 'Off: kubectl delete', given: { mode: 'Off' }, request: remove(), outcome: 'allowed' },
  {
    what: 'kubectl delete that orphans the pods',
    request: remove('orphan'),
    outcome: 'warned',
    message: 'leaves its pods running. Recreating it with fewer than 3 replicas',
  },
  {
    what: 'kubectl delete of a StatefulSet that deletes its PVCs',
    given: { deletesPvcs: 'whenDeleted' },
    request: remove(),
    outcome: 'warned',
    message: 'PVCs are deleted with the pods',
  },
  {
    what: 'kubectl delete without a status',
    given: { status: 'none' },
    request: remove(),
    outcome: 'warned',
    message: 'has not written a status yet',
  },
  {
    what: 'kubectl delete of ordinals from 2',
    given: { start: 2 },
    request: remove(),
    outcome: 'warned',
    message: 'too few live voters',
  },
  {
    what: 'deleting a collection of StatefulSets',
    request: removeMany,
    outcome: 'warned',
    message: 'Deleting StatefulSet arc ',
  },
  {
    what: 'kubectl delete of a StatefulSet without voters',
    given: { minSafeReplicas: 0, live: 0 },
    request: remove(),
    outcome: 'allowed',
  },
  {
    what: 'kubectl delete of a StatefulSet without pods',
    given: { replicas: 0 },
    request: remove(),
    outcome: 'allowed',
  },
];
