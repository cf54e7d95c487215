import type { Row } from './row.ts';
import { create, mergePatch, remove, removeMany, scale } from './ways.ts';

const annotations = { 'raftcluster.dev/allow-hibernation': 'true' };
const suspended = { spec: { suspend: true } };

export const hibernation: readonly Row[] = [
  {
    what: 'a refusal that explains hibernation',
    asks: scale(0),
    answer: 'refused',
    says: 'To hibernate the cluster, first run `kubectl patch',
  },
  { what: 'hibernation', given: { annotations, ...suspended }, asks: scale(0), answer: 'allowed' },
  {
    what: 'hibernation by a patch',
    given: { annotations, ...suspended },
    asks: mergePatch({ replicas: 0, template: true }),
    answer: 'allowed',
  },
  { what: 'hibernation to 1', given: { annotations, ...suspended }, asks: scale(1), answer: 'refused' },
  { what: 'hibernation without suspend', given: { annotations }, asks: scale(0), answer: 'refused' },
  { what: 'hibernation without the annotation', given: suspended, asks: scale(0), answer: 'refused' },
  { what: 'kubectl delete before hibernation', given: { annotations, ...suspended }, asks: remove(), answer: 'warned' },
];

const orphaned = true;

export const recreations: readonly Row[] = [
  {
    what: 'recreated smaller',
    given: { orphaned },
    asks: create(2),
    answer: 'warned',
    says: 'Creating StatefulSet arc with replicas: 2 risks the quorum',
  },
  {
    what: 'Warn: recreated smaller',
    given: { orphaned, mode: 'Warn' },
    asks: create(4),
    answer: 'warned',
    says: '-4. Change',
  },
  { what: 'Off: recreated smaller', given: { orphaned, mode: 'Off' }, asks: create(2), answer: 'allowed' },
  { what: 'recreated with the same ordinals', given: { orphaned, start: 2 }, asks: create(5), answer: 'allowed' },
  { what: 'created before any status', given: { orphaned, status: 'none' }, asks: create(1), answer: 'allowed' },
];

export const deletions: readonly Row[] = [
  { what: 'kubectl delete', asks: remove(), answer: 'warned', says: 'StatefulSet arc stops all its pods (5)' },
  {
    what: 'kubectl delete, foreground',
    asks: remove('foreground'),
    answer: 'warned',
    says: 'Recreate the StatefulSet',
  },
  { what: 'Warn: kubectl delete', given: { mode: 'Warn' }, asks: remove(), answer: 'warned', says: 'count is now 3' },
  { what: 'Off: kubectl delete', given: { mode: 'Off' }, asks: remove(), answer: 'allowed' },
  {
    what: 'kubectl delete that orphans the pods',
    asks: remove('orphan'),
    answer: 'warned',
    says: 'leaves its pods running. Recreating it with fewer than 3 replicas',
  },
  {
    what: 'kubectl delete of a StatefulSet that deletes its PVCs',
    given: { dropsVolumes: true },
    asks: remove(),
    answer: 'warned',
    says: 'PVCs are deleted with the pods',
  },
  {
    what: 'kubectl delete without a status',
    given: { status: 'none' },
    asks: remove(),
    answer: 'warned',
    says: 'has not written a status yet',
  },
  {
    what: 'kubectl delete of ordinals from 2',
    given: { start: 2 },
    asks: remove(),
    answer: 'warned',
    says: 'too few live voters',
  },
  {
    what: 'deleting a collection of StatefulSets',
    asks: removeMany,
    answer: 'warned',
    says: 'Deleting StatefulSet arc ',
  },
  {
    what: 'kubectl delete of a StatefulSet without voters',
    given: { floor: 0, live: 0 },
    asks: remove(),
    answer: 'allowed',
  },
  { what: 'kubectl delete of a StatefulSet without pods', given: { replicas: 0 }, asks: remove(), answer: 'allowed' },
];
