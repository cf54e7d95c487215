import { sentences } from '../../api/advice/text.ts';
import { labelOf } from '../../api/text.ts';
import { refuse } from '../model/check.ts';
import type { Refusal } from '../model/check.ts';
import { symptom } from '../model/explanation.ts';
import type { Explanation } from '../model/explanation.ts';
import { candidateOrdinalsOf, memberNameFor, podInAddress, podOrdinalsOf } from '../model/identity.ts';
import { podName } from '../model/observation.ts';
import type { RemovalFacts, PodOrdinal } from '../model/observation.ts';
import type { Settings, MemberSet } from '../model/settings.ts';
import type { RemovalContext } from '../state/context.ts';
import type { Target } from '../state/target.ts';
import { ordinalIn } from '../views/responses.ts';
import { unknownPod } from './anonymous-checks.ts';

/** Passes if the member's name maps to one ordinal, its address agrees, and a pod has confirmed the ID template. */
export function identity(target: Target, context: RemovalContext): Refusal | undefined {
  const { name, decommission } = target;
  const { settings } = context;
  const podOrdinals = decommission === 'open' ? candidateOrdinalsOf(name, settings) : podOrdinalsOf(name, settings);
  const podOrdinal = podOrdinals[0];
  if (podOrdinals.length > 1) return ambiguous(target, podOrdinals);
  if (decommission === 'open') return uniqueName(target, context);
  const refusal = podOrdinal
    ? (addressMismatch(target, podOrdinal, settings) ?? templateMismatch(podOrdinal, context))
    : (unknownPod(target, context) ?? unmanaged(target));
  return refusal && decommission === 'honoured' ? decommissionSpent : refusal;
}

/** If two members share a name, `spec.decommission` must list the ID. */
function uniqueName({ id, name }: Target, { settings, raft: { configuration } }: RemovalContext): Refusal | undefined {
  const others = configuration.filter((member) => member.name === name && member.id !== id);
  if (others.length === 0 || settings.decommission.includes(id)) return undefined;
  const ids = [id, ...others.map((other) => other.id)].toSorted().join(' and ');
  const message = sentences(`Members ${ids} are both named ${name}.`, symptom({ kind: 'NameShared' }));
  return refuse('Blocked', 'IdentityAmbiguous', message);
}

function unmanaged(target: Target): Refusal {
  return refuse(
    'Unmanaged',
    'Unmanaged',
    sentences(
      `Member ${labelOf(target)} does not belong to any StatefulSet in spec.members.`,
      symptom({ kind: 'OutsideSpec', member: target.id }),
    ),
  );
}

/** A `spec.decommission` entry applies only once. */
export const decommissionSpent = refuse(
  'Blocked',
  'DecommissionSpent',
  sentences('The spec.decommission entry for this member was already applied.', symptom({ kind: 'DecommissionSpent' })),
);

/** Even `spec.decommission` does not help: it would not say which pod must be scaled away and deleted. */
function ambiguous(target: Target, podOrdinals: readonly PodOrdinal[]): Refusal {
  const pods = podOrdinals.map(({ set, ordinal }) => podName(set, ordinal)).join(' and ');
  return refuse(
    'Blocked',
    'IdentityAmbiguous',
    sentences(`Member ${labelOf(target)} matches pods ${pods}.`, symptom({ kind: 'TemplatesOverlap' })),
  );
}

function addressMismatch(target: Target, { set, ordinal }: PodOrdinal, settings: Settings): Refusal | undefined {
  const named = podInAddress(target, settings);
  if (named === undefined || named === podName(set, ordinal)) return undefined;
  const message = `Member ${labelOf(target)} has the address ${target.address}, which belongs to pod ${named}.`;
  return refuse('Blocked', 'IdentityAmbiguous', message);
}

/** Refuses if the template is wrong for this StatefulSet, or has never been confirmed. */
function templateMismatch(
  podOrdinal: PodOrdinal,
  { settings, raft, acceptedSets }: RemovalContext,
): Refusal | undefined {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the ordinal belongs to a StatefulSet of the spec
  const { template } = settings.statefulSets.find(({ set }) => set === podOrdinal.set) as MemberSet;
  const stranger = raft.misnamed.find(({ pod }) => ordinalIn(podOrdinal.set, pod) !== undefined);
  if (stranger) {
    return refuse('Blocked', 'IdentityMismatch', describeMisnamed(stranger.pod, stranger.view.name, template));
  }
  if (acceptedSets.get(podOrdinal.set)?.confirmedMemberId === template) return undefined;
  const example = memberNameFor(template, podOrdinal, settings.namespace);
  const message = sentences(
    `No pod of StatefulSet ${podOrdinal.set} has reported an ID like ${example} yet.`,
    symptom({ kind: 'TemplateUnconfirmed' }),
  );
  return refuse('Blocked', 'IdentityMismatch', message);
}

export function describeMisnamed(pod: string, name: string, template: string): Explanation {
  return sentences(
    `Pod ${pod} reports the ID ${name}, which does not match spec.members[].memberId "${template}".`,
    symptom({ kind: 'PodMisnamed', pod, name }),
  );
}

/**
 * Passes if no older RaftCluster lists a StatefulSet of this one. Two RaftClusters that share a StatefulSet manage one
 * store, which must never have two removals in flight, so the newer one removes no member at all. `spec.decommission`
 * does not override this: the entry can be added to the older RaftCluster.
 */
export function soleOwner(_: Target, { facts, settings }: RemovalContext): Refusal | undefined {
  const conflict = conflictIn(facts, settings);
  return conflict === undefined ? undefined : refuse('Blocked', 'TargetConflict', conflict);
}

export function conflictIn(facts: RemovalFacts, settings: Settings): Explanation | undefined {
  const rival = describeRival(facts, settings);
  return rival && sentences(rival, symptom({ kind: 'StatefulSetShared' }));
}

/** Describes an older RaftCluster that lists a StatefulSet of this one. At equal age, the smaller name is older. */
export function describeRival(
  { cluster, otherClusters }: RemovalFacts,
  { statefulSets }: Settings,
): string | undefined {
  if (otherClusters.length === 0) return undefined;
  const [oldest] = otherClusters
    .filter((rival) => isOlder(rival, cluster) && statefulSets.some(({ set }) => rival.sets.includes(set)))
    .toSorted((a, b) => (isOlder(a, b) ? -1 : 1));
  if (!oldest) return undefined;
  const shared = statefulSets.filter(({ set }) => oldest.sets.includes(set)).map(({ set }) => set);
  return `StatefulSet ${shared.join(', ')} is already managed by the older RaftCluster ${oldest.name}.`;
}

interface Named {
  readonly name: string;
  readonly createdAt: string;
}

function isOlder(a: Named, b: Named): boolean {
  return a.createdAt < b.createdAt || (a.createdAt === b.createdAt && a.name < b.name);
}
