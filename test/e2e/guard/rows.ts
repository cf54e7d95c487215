import type { Situation } from './situation.ts';
import { jsonPatch, label, mergePatch, remove, removeMany, replace, restart, scale, scaleSubresource } from './ways.ts';
import { create, serverSideApply, strategicPatch } from './ways.ts';
import type { Way } from './ways.ts';

/** What somebody asks for in a situation, and what becomes of it. */
export interface Row {
  readonly what: string;
  readonly given?: Situation;
  readonly asks: Way;
  readonly answer: 'allowed' | 'warned' | 'refused';
  /** In what the person reads. */
  readonly says?: string;
}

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
    what: 'server-side apply that gives the field up',
    asks: serverSideApply(undefined),
    answer: 'refused',
    says: 'to 1',
  },
];

const harmless: readonly Row[] = [
  { what: 'kubectl scale to the floor', asks: scale(3), answer: 'allowed' },
  { what: 'a merge patch to the floor', asks: mergePatch({ replicas: 3 }), answer: 'allowed' },
  { what: 'kubectl scale up', asks: scale(7), answer: 'allowed' },
  { what: 'kubectl scale to the same', asks: scale(5), answer: 'allowed' },
  { what: 'kubectl rollout restart', given: { floor: 5 }, asks: restart, answer: 'allowed' },
  { what: 'a label', given: { status: 'none' }, asks: label, answer: 'allowed' },
  { what: 'scaling up without a status', given: { status: 'none' }, asks: scale(6), answer: 'allowed' },
  { what: 'a set without voters to 0', given: { floor: 0, live: 0, voters: 3 }, asks: scale(0), answer: 'allowed' },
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
  { what: 'Warn: to the floor', given: { mode: 'Warn' }, asks: scale(3), answer: 'allowed' },
];

const statuses: readonly Row[] = [
  {
    what: 'no status',
    given: { status: 'none' },
    asks: scale(4),
    answer: 'refused',
    says: 'has not written a status yet',
  },
  { what: 'no row', given: { status: 'no row' }, asks: scale(4), answer: 'refused', says: 'no entry for this' },
  {
    what: 'a floor as high as the set',
    given: { floor: 5 },
    asks: scale(4),
    answer: 'refused',
    says: 'cannot lose a voter now',
  },
  {
    what: 'an older spec',
    given: { status: 'of an older spec' },
    asks: scale(4),
    answer: 'refused',
    says: 'latest RaftCluster spec',
  },
  {
    what: 'fewer pods than there are',
    given: { status: 'of fewer pods' },
    asks: scale(4),
    answer: 'refused',
    says: 'latest scale-up',
  },
  { what: 'more pods than there are', given: { status: 'of more pods' }, asks: scale(3), answer: 'allowed' },
  { what: 'more pods, below its floor', given: { status: 'of more pods' }, asks: scale(2), answer: 'refused' },
  {
    what: 'another set',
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
    what: 'start up by 3',
    asks: mergePatch({ start: 3 }),
    answer: 'refused',
    says: '5 (ordinals from 0) to 5 (ordinals from 3)',
  },
  { what: 'start up by 2', asks: mergePatch({ start: 2 }), answer: 'allowed' },
  {
    what: 'start over a protected ordinal',
    given: { protectedOrdinals: [0] },
    asks: mergePatch({ start: 1 }),
    answer: 'refused',
    says: 'protected',
  },
  {
    what: 'start up while a voter is down',
    given: { live: 4 },
    asks: mergePatch({ start: 1 }),
    answer: 'refused',
    says: 'every pod is a live voter',
  },
  {
    what: 'start up of a set without voters',
    given: { floor: 0, live: 0 },
    asks: mergePatch({ start: 9 }),
    answer: 'allowed',
  },
  { what: 'one off each end', asks: mergePatch({ start: 1, replicas: 3 }), answer: 'allowed' },
  { what: 'two off one end and one off the other', asks: mergePatch({ start: 2, replicas: 2 }), answer: 'refused' },
  {
    what: 'start down by 2',
    given: { start: 2 },
    asks: mergePatch({ start: 0 }),
    answer: 'refused',
    says: 'unless replicas grows by the same number',
  },
  {
    what: 'start down by 2, with 2 replicas more',
    given: { start: 2 },
    asks: mergePatch({ start: 0, replicas: 7 }),
    answer: 'allowed',
  },
  {
    what: 'start down of a set without voters',
    given: { start: 2, floor: 0, live: 0 },
    asks: mergePatch({ start: 0 }),
    answer: 'allowed',
  },
  {
    what: 'start up again, before the operator has seen the first time',
    given: { start: 2, status: 'of other ordinals' },
    asks: mergePatch({ start: 4 }),
    answer: 'refused',
    says: 'latest ordinals.start',
  },
  {
    what: 'replicas, before the operator has seen the ordinals',
    given: { start: 2, status: 'of other ordinals' },
    asks: mergePatch({ replicas: 4 }),
    answer: 'refused',
    says: 'latest ordinals.start',
  },
];

const rolling = (rollingUpdate: object) => ({ type: 'RollingUpdate', rollingUpdate });
const withTemplate = (replicas: number) => mergePatch({ replicas, template: true });

/** One update scales down and starts a rollout. */
const rollouts: readonly Row[] = [
  {
    what: '5 to 3 with a template',
    asks: withTemplate(3),
    answer: 'refused',
    says: 'starts a rollout, which stops 1 of the remaining pods at a time. Change only the replicas first, with `kubectl scale statefulset/arc -n guarded --replicas=3`',
  },
  { what: 'Warn: 5 to 3 with a template', given: { mode: 'Warn' }, asks: withTemplate(3), answer: 'warned' },
  { what: '5 to 4 with a template', asks: withTemplate(4), answer: 'allowed' },
  { what: '5 to 2 with a template', asks: withTemplate(2), answer: 'refused', says: 'is now 3, without the rollout' },
  { what: '5 to 6 with a template', given: { floor: 5 }, asks: withTemplate(6), answer: 'allowed' },
  { what: 'a template without a status', given: { status: 'none' }, asks: withTemplate(5), answer: 'allowed' },
  { what: 'kubectl replace with 3 and the same template', asks: replace(3), answer: 'allowed' },
  { what: 'server-side apply of 3 and the same template', asks: serverSideApply(3), answer: 'allowed' },
  {
    what: '5 to 4 with a template while the voter below is down',
    given: { down: [3] },
    asks: withTemplate(4),
    answer: 'refused',
  },
  {
    what: '5 to 3 with a template, both voters down',
    given: { down: [3, 4] },
    asks: withTemplate(3),
    answer: 'refused',
  },
  {
    what: '5 to 3 with a template, both members removed by a hook',
    given: { live: 3, voters: 3 },
    asks: withTemplate(3),
    answer: 'allowed',
  },
  {
    what: '5 to 4 with a template, members unknown',
    given: { status: 'no members' },
    asks: withTemplate(4),
    answer: 'refused',
  },
  { what: 'a template for a set that can go entirely', given: { floor: 0 }, asks: withTemplate(1), answer: 'allowed' },
  {
    what: 'start up by 2 with a template',
    asks: mergePatch({ start: 2, template: true }),
    answer: 'refused',
    says: 'Change only ordinals.start and the replicas first.',
  },
  ...[
    { to: 3, updateStrategy: { type: 'OnDelete' }, answer: 'allowed' as const },
    { to: 3, updateStrategy: rolling({ partition: 3 }), answer: 'allowed' as const },
    { to: 3, updateStrategy: rolling({ partition: 2 }), answer: 'refused' as const },
    { to: 4, updateStrategy: rolling({ maxUnavailable: 2 }), answer: 'refused' as const },
    { to: 4, updateStrategy: rolling({ maxUnavailable: '50%' }), answer: 'refused' as const },
    { to: 4, updateStrategy: rolling({ maxUnavailable: '49%' }), answer: 'allowed' as const },
    { to: 3, updateStrategy: rolling({ maxUnavailable: '1%' }), answer: 'refused' as const },
  ].map(({ to, updateStrategy, answer }) => ({
    what: `5 to ${to} with a template and ${JSON.stringify(updateStrategy)}`,
    given: { updateStrategy },
    asks: withTemplate(to),
    answer,
  })),
  {
    what: '5 to 3 with a lower partition',
    given: { updateStrategy: rolling({ partition: 5 }) },
    asks: mergePatch({ replicas: 3, updateStrategy: rolling({ partition: 0 }) }),
    answer: 'refused',
  },
];

const annotations = { 'raftcluster.dev/allow-hibernation': 'true' };
const suspended = { spec: { suspend: true } };

const hibernation: readonly Row[] = [
  {
    what: 'how to hibernate',
    asks: scale(0),
    answer: 'refused',
    says: 'To hibernate the cluster, first run `kubectl patch',
  },
  { what: 'hibernation', given: { annotations, ...suspended }, asks: scale(0), answer: 'allowed' },
  { what: 'hibernation by a patch', given: { annotations, ...suspended }, asks: withTemplate(0), answer: 'allowed' },
  { what: 'hibernation to 1', given: { annotations, ...suspended }, asks: scale(1), answer: 'refused' },
  { what: 'hibernation without suspend', given: { annotations }, asks: scale(0), answer: 'refused' },
  { what: 'hibernation without the annotation', given: suspended, asks: scale(0), answer: 'refused' },
  { what: 'kubectl delete before hibernation', given: { annotations, ...suspended }, asks: remove(), answer: 'warned' },
];

const orphaned = true;

const recreations: readonly Row[] = [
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
    what: 'how to override',
    asks: scale(1),
    answer: 'refused',
    says: `-n guarded --type=merge -p '{"spec":{"scaleDownGuard":"Off"}}'`,
  },
];

const deletions: readonly Row[] = [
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
    what: 'kubectl delete that leaves the pods',
    asks: remove('orphan'),
    answer: 'warned',
    says: 'leaves its pods running. Recreating it with fewer than 3 replicas',
  },
  {
    what: 'kubectl delete of a set whose volumes go with it',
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
  { what: 'a request to delete many sets', asks: removeMany, answer: 'warned', says: 'Deleting StatefulSet arc ' },
  { what: 'kubectl delete of a set without voters', given: { floor: 0, live: 0 }, asks: remove(), answer: 'allowed' },
  { what: 'kubectl delete of a set without pods', given: { replicas: 0 }, asks: remove(), answer: 'allowed' },
];

const outside: readonly Row[] = [
  { what: 'a set that no RaftCluster names', given: { named: false }, asks: scale(0), answer: 'allowed' },
  {
    what: 'not named, without a status',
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
  ...rollouts,
  ...hibernation,
  ...recreations,
  ...messages,
  ...deletions,
  ...outside,
];
