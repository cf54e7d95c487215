import { deletions, hibernation, recreations } from './lifecycle-rows.ts';
import { replicaGroups } from './replica-rows.ts';
import { rollouts } from './rollout-rows.ts';
import type { Row } from './row.ts';
import { jsonPatch, label, mergePatch, replace, restart, scale, scaleSubresource } from './ways.ts';
import { serverSideApply, strategicPatch } from './ways.ts';

/** Five voters, the floor is 3. */
const ways: readonly Row[] = [
  { what: 'kubectl scale to 2', asks: scale(2), answer: 'refused', says: 'arc from 5 to 2 risks the quorum' },
  { what: 'kubectl scale to 0', asks: scale(0), answer: 'refused', says: 'from 5 to 0' },
  { what: 'the scale subresource to 2', asks: scaleSubresource(2), answer: 'refused', says: 'from 5 to 2' },
  { what: 'the scale subresource to 0', asks: scaleSubresource(0), answer: 'refused', says: 'from 5 to 0' },
  {
    what: 'a merge patch to 2',
    asks: mergePatch({ replicas: 2 }),
    answer: 'refused',
    says: 'safe replica count is now 3',
  },
  { what: 'a merge patch to 0', asks: mergePatch({ replicas: 0 }), answer: 'refused', says: 'from 5 to 0' },
  { what: 'a strategic merge patch to 2', asks: strategicPatch({ replicas: 2 }), answer: 'refused' },
  { what: 'a JSON patch to 2', asks: jsonPatch(2), answer: 'refused', says: 'from 5 to 2' },
  { what: 'kubectl replace with 2', asks: replace(2), answer: 'refused', says: 'from 5 to 2' },
  { what: 'kubectl replace without replicas', asks: replace(undefined), answer: 'refused', says: 'from 5 to 1' },
  { what: 'server-side apply of 2', asks: serverSideApply(2), answer: 'refused', says: 'from 5 to 2' },
  {
    what: 'server-side apply that omits replicas',
    asks: serverSideApply(undefined),
    answer: 'refused',
    says: 'to 1',
  },
];

const harmless: readonly Row[] = [
  { what: 'kubectl scale to minSafeReplicas', asks: scale(3), answer: 'allowed' },
  { what: 'a merge patch to minSafeReplicas', asks: mergePatch({ replicas: 3 }), answer: 'allowed' },
  { what: 'kubectl scale up', asks: scale(7), answer: 'allowed' },
  { what: 'kubectl scale to the current replicas', asks: scale(5), answer: 'allowed' },
  { what: 'kubectl rollout restart', given: { floor: 5 }, asks: restart, answer: 'allowed' },
  { what: 'a label', given: { status: 'none' }, asks: label, answer: 'allowed' },
  { what: 'scaling up without a status', given: { status: 'none' }, asks: scale(6), answer: 'allowed' },
  {
    what: 'scaling a StatefulSet without voters to 0',
    given: { floor: 0, live: 0, voters: 3 },
    asks: scale(0),
    answer: 'allowed',
  },
];

const modes: readonly Row[] = [
  { what: 'Off: scale to 2', given: { mode: 'Off' }, asks: scale(2), answer: 'allowed' },
  {
    what: 'Off: no status',
    given: { mode: 'Off', status: 'none' },
    asks: mergePatch({ replicas: 0 }),
    answer: 'allowed',
  },
  {
    what: 'Warn: scale to 2',
    given: { mode: 'Warn' },
    asks: scale(2),
    answer: 'warned',
    says: 'safe replica count is now 3',
  },
  { what: 'Warn: scale to 0', given: { mode: 'Warn' }, asks: scale(0), answer: 'warned', says: 'from 5 to 0' },
  { what: 'Warn: merge patch', given: { mode: 'Warn' }, asks: mergePatch({ replicas: 1 }), answer: 'warned' },
  {
    what: 'Warn: no status',
    given: { mode: 'Warn', status: 'none' },
    asks: scale(4),
    answer: 'warned',
    says: 'is unknown because',
  },
  { what: 'Warn: scale to minSafeReplicas', given: { mode: 'Warn' }, asks: scale(3), answer: 'allowed' },
];

const statuses: readonly Row[] = [
  {
    what: 'no status',
    given: { status: 'none' },
    asks: scale(4),
    answer: 'refused',
    says: 'has not written a status yet',
  },
  {
    what: 'no status entry for the StatefulSet',
    given: { status: 'no row' },
    asks: scale(4),
    answer: 'refused',
    says: 'no entry for this',
  },
  {
    what: 'minSafeReplicas equal to the replicas',
    given: { floor: 5 },
    asks: scale(4),
    answer: 'refused',
    says: 'cannot lose a voter now',
  },
  {
    what: 'a status for an older spec',
    given: { status: 'of an older spec' },
    asks: scale(4),
    answer: 'refused',
    says: 'latest RaftCluster spec',
  },
  {
    what: 'a status for fewer replicas',
    given: { status: 'of fewer pods' },
    asks: scale(4),
    answer: 'refused',
    says: 'latest scale-up',
  },
  { what: 'a status for more replicas', given: { status: 'of more pods' }, asks: scale(3), answer: 'allowed' },
  {
    what: 'a status for more replicas, and a request below its minSafeReplicas',
    given: { status: 'of more pods' },
    asks: scale(2),
    answer: 'refused',
  },
  {
    what: 'a status for an earlier StatefulSet',
    given: { status: 'of another set' },
    asks: scale(4),
    answer: 'refused',
    says: 'an earlier StatefulSet',
  },
  {
    what: 'a suspended RaftCluster',
    given: { spec: { suspend: true } },
    asks: scale(4),
    answer: 'refused',
    says: 'suspend',
  },
];

/** Ordinals 0 to 4, unless `start` says otherwise. */
const ordinals: readonly Row[] = [
  {
    what: 'raising ordinals.start by 3',
    asks: mergePatch({ start: 3 }),
    answer: 'refused',
    says: '5 (ordinals from 0) to 5 (ordinals from 3)',
  },
  { what: 'raising ordinals.start by 2', asks: mergePatch({ start: 2 }), answer: 'allowed' },
  {
    what: 'raising ordinals.start past a protected ordinal',
    given: { protectedOrdinals: [0] },
    asks: mergePatch({ start: 1 }),
    answer: 'refused',
    says: 'protected',
  },
  {
    what: 'raising ordinals.start while a voter is down',
    given: { live: 4 },
    asks: mergePatch({ start: 1 }),
    answer: 'refused',
    says: 'every pod is a live voter',
  },
  {
    what: 'raising ordinals.start of a StatefulSet without voters',
    given: { floor: 0, live: 0 },
    asks: mergePatch({ start: 9 }),
    answer: 'allowed',
  },
  { what: 'removing one ordinal at each end', asks: mergePatch({ start: 1, replicas: 3 }), answer: 'allowed' },
  {
    what: 'removing two ordinals at one end and one at the other',
    asks: mergePatch({ start: 2, replicas: 2 }),
    answer: 'refused',
  },
  {
    what: 'lowering ordinals.start by 2',
    given: { start: 2 },
    asks: mergePatch({ start: 0 }),
    answer: 'refused',
    says: 'unless replicas grows by the same number',
  },
  {
    what: 'lowering ordinals.start by 2 with 2 more replicas',
    given: { start: 2 },
    asks: mergePatch({ start: 0, replicas: 7 }),
    answer: 'allowed',
  },
  {
    what: 'lowering ordinals.start of a StatefulSet without voters',
    given: { start: 2, floor: 0, live: 0 },
    asks: mergePatch({ start: 0 }),
    answer: 'allowed',
  },
  {
    what: 'raising ordinals.start again before the operator has observed the first change',
    given: { start: 2, status: 'of other ordinals' },
    asks: mergePatch({ start: 4 }),
    answer: 'refused',
    says: 'latest ordinals.start',
  },
  {
    what: 'lowering replicas before the operator has observed the new ordinals',
    given: { start: 2, status: 'of other ordinals' },
    asks: mergePatch({ replicas: 4 }),
    answer: 'refused',
    says: 'latest ordinals.start',
  },
];

const messages: readonly Row[] = [
  {
    what: '7 to 3',
    given: { replicas: 7, floor: 4 },
    asks: scale(3),
    answer: 'refused',
    says: '(7, 4, 3), and wait after each until the dead voters are removed. With planned scaling enabled, `kubectl scale raft/arc -n guarded --replicas=3` does this for you. To override',
  },
  {
    what: '9 to 1',
    given: { replicas: 9, floor: 5 },
    asks: scale(1),
    answer: 'refused',
    says: '(9, 5, 3, 2 and no lower)',
  },
  {
    what: '9 to 1 with minVoters 3',
    given: { replicas: 9, floor: 5, spec: { removal: { minVoters: 3 } } },
    asks: scale(1),
    answer: 'refused',
    says: '(9, 5, 3 and no lower)',
  },
  {
    what: '2 to 1',
    given: { replicas: 2, floor: 2 },
    asks: scale(1),
    answer: 'refused',
    says: 'a cluster of two voters needs both',
  },
  {
    what: 'a refusal that explains the override',
    asks: scale(1),
    answer: 'refused',
    says: `-n guarded --type=merge -p '{"spec":{"scaleDownGuard":"Off"}}'`,
  },
];

const outside: readonly Row[] = [
  { what: 'a StatefulSet that no RaftCluster lists', given: { named: false }, asks: scale(0), answer: 'allowed' },
  {
    what: 'an unlisted StatefulSet without a status',
    given: { named: false, status: 'none' },
    asks: replace(undefined),
    answer: 'allowed',
  },
  { what: 'a namespace without the label', given: { labelled: false }, asks: scale(0), answer: 'allowed' },
  {
    what: 'Warn in a namespace without the label',
    given: { labelled: false, mode: 'Warn' },
    asks: mergePatch({ replicas: 1 }),
    answer: 'allowed',
  },
  { what: 'a RaftCluster that is being deleted', given: { deleted: 'RaftCluster' }, asks: scale(0), answer: 'allowed' },
  {
    what: 'a StatefulSet that is being deleted',
    given: { deleted: 'StatefulSet' },
    asks: mergePatch({ replicas: 0 }),
    answer: 'allowed',
  },
];

export const rows: readonly Row[] = [
  ...ways,
  ...harmless,
  ...modes,
  ...statuses,
  ...ordinals,
  ...replicaGroups,
  ...rollouts,
  ...hibernation,
  ...recreations,
  ...messages,
  ...deletions,
  ...outside,
];
