import { text } from '../../api/advice/text.ts';
import type { Reason } from '../../api/reasons.ts';
import { labelOf, someOf } from '../../api/text.ts';
import type { ReadResult } from '../model/evidence.ts';
import { symptom } from '../model/explanation.ts';
import type { Explanation } from '../model/explanation.ts';
import { labelIn, nameOf, podOrdinalOf } from '../model/identity.ts';
import type { Named } from '../model/identity.ts';
import type { Facts } from '../model/observation.ts';
import { isDesired } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';
import { isHibernating } from './hibernation.ts';
import { leaderlessVoters } from './leaderless-voters.ts';
import type { LeaderlessVoters } from './leaderless-voters.ts';
import { describeNotRunning, mayJoin, stuckPods } from './not-running.ts';
import type { NotRunning, PodEvidence } from './not-running.ts';
import { outsideVoters, whyOutOfReach } from './outside-voters.ts';
import { emptyMajority, presumedVoters } from './presumed-voters.ts';
import { asSentence, commaSeparated, quotation, withFact } from './quotation.ts';
import type { RaftState } from './raft-state.ts';
import { tooFewPods } from './too-few-pods.ts';

/** Why the cluster as a whole cannot be relied on. */
export interface Problem {
  readonly reason: Reason;
  readonly message: Explanation;
  /** The loss of quorum is explained by pods that exist and do not run, which is no sign of another history. */
  readonly isOfStoppedPods?: boolean;
}

export function problem(reason: Reason, message: Explanation): Problem {
  return { reason, message };
}

export type NoLeaderProblem = Problem & { readonly quorumHealthy: 'False' | 'Unknown' };

/**
 * Diagnoses a cluster in which no node claims leadership. The loss is verified only if so many voters are deleted, not
 * running, sealed or without a leader that no quorum can exist elsewhere.
 */
export function leaderless(facts: Facts, settings: Settings, raft: RaftState): NoLeaderProblem {
  const present = leaderlessVoters(facts, settings, raft);
  const { voters, quorum, absentVoters, notRunning, silent, sealed, removed, empty, withoutLeader, isShown } = present;
  const unknown = { ...whyUnknown(facts, settings, raft), quorumHealthy: 'Unknown' } as const;
  const tooFew = voters.length === 0 ? tooFewPods(facts, settings, raft) : undefined;
  if (tooFew !== undefined) return { ...problem('NoLeader', tooFew), quorumHealthy: 'False' };
  if (voters.length === 0) return presumedProblem(unknown.reason, { facts, settings, raft }) ?? unknown;
  // The last known voters may be outdated: those that were scaled away may have left. No failed read stops a desired pod.
  const isDown = (id: string) => isDesired(podOrdinalOf(nameOf(id, present.configuration), settings), facts);
  const hasStoppedVoters = isReadFailure(unknown.reason) && present.missing.some(isDown);
  if (!isShown && unknown.reason !== 'AdminUnreachable' && !hasStoppedVoters) return unknown;
  const outside = new Set(outsideVoters(facts, settings, raft).map(({ id }) => id));
  const lost = [...absentVoters.difference(outside), ...sealed, ...removed, ...empty, ...withoutLeader];
  const leavesNoQuorum = (more: readonly string[]) => voters.length - new Set([...lost, ...more]).size < quorum;
  const isOfStoppedPods = !leavesNoQuorum([]);
  const stopped = [...notRunning.keys()];
  // Silence counts only beside a voter that finds no leader either. Otherwise the operator may be what is cut off.
  const hung = withoutLeader.length > 0 ? [...silent.keys()] : [];
  if (leavesNoQuorum([...stopped, ...hung.filter((id) => silent.get(id)?.ready === false)]))
    return { ...verifiedProblem(present), isOfStoppedPods, quorumHealthy: 'False' };
  // A quorum that responds can still elect a leader, or follow one that only the operator cannot reach.
  return present.responding.length < quorum && leavesNoQuorum([...stopped, ...hung])
    ? { ...probableLoss(present), isOfStoppedPods, quorumHealthy: 'Unknown' }
    : unknown;
}

function verifiedProblem(present: LeaderlessVoters): Problem {
  const { voters, quorum, absentVoters, notRunning, responding, withoutLeader, missing, isShown } = present;
  const counts = `${responding.length} of ${voters.length} voters respond`;
  if (responding.length >= quorum)
    return problem(
      'NoLeader',
      text`${counts}, but they have no leader.${describeNotRunning([...notRunning.values()])}`,
    );
  if (isShown || withoutLeader.length > 0)
    return problem('QuorumLost', text`Quorum is lost: ${counts} (quorum: ${quorum}).${describeMissing(present)}`);
  const left = `${voters.length - missing.length} of the ${voters.length} last known voters`;
  const able = missing.length === absentVoters.size ? 'have a pod' : 'can vote';
  return problem('QuorumLost', text`Only ${left} ${able}, and quorum requires ${quorum}.${describeMissing(present)}`);
}

/** The silent pods are Ready, so they may have a quorum that neither the operator nor the other voters reach. */
function probableLoss(present: LeaderlessVoters): Problem {
  const { voters, quorum, responding } = present;
  const counts = `${responding.length} of ${voters.length} voters respond (quorum: ${quorum}), with no leader`;
  return problem('QuorumLost', text`Quorum is probably lost: ${counts}.${describeMissing(present)}`);
}

/** ` Not running: a (Unschedulable). Missing: b. Sealed: c.`, without the empty groups. */
function describeMissing({
  configuration,
  missing,
  notRunning,
  sealed,
  removed,
  empty,
}: LeaderlessVoters): Explanation {
  const stuck = new Map([...notRunning].filter(([, { isStuck }]) => isStuck));
  const explained = new Set([...stuck.keys(), ...sealed, ...removed, ...empty]);
  const labels = (ids: readonly string[]) => ids.map((id) => labelIn(configuration, id));
  const groups = describeGroups({
    Missing: labels(missing.filter((id) => !explained.has(id))),
    Sealed: labels(sealed),
    'Marked as removed': labels(removed),
    'Without data': labels(empty),
  });
  return text`${describeNotRunning([...stuck.values()])}${groups}`;
}

function describeGroups(groups: Readonly<Record<string, readonly string[]>>): string {
  return Object.entries(groups)
    .filter(([, names]) => names.length > 0)
    .map(([title, names]) => ` ${title}: ${names.toSorted().join(', ')}.`)
    .join('');
}

/** The verdict without known voters, as for a new RaftCluster or in the plugin. */
function presumedProblem(reason: Reason, evidence: PodEvidence): NoLeaderProblem | undefined {
  if (reason === 'AdminUnreachable') return presumedLoss(evidence);
  const majority = emptyMajority(evidence);
  // Pods that run without clustering show that the others are not voters either.
  const mayBeClustered = reason !== 'NotClustered' && reason !== 'StoreUnsupported';
  if (!majority) return isReadFailure(reason) && mayBeClustered ? presumedLoss(evidence) : undefined;
  const { empty, others } = majority;
  const counts = `at most ${others.length} of ${others.length + empty.length} pods can vote`;
  const message = `There is no quorum: ${counts}.${describeGroups({ 'Without data': empty })}`;
  return { ...problem('QuorumLost', message), quorumHealthy: 'False' };
}

function presumedLoss(evidence: PodEvidence): NoLeaderProblem | undefined {
  const { count, notRunning, uncreated, sealed, lacksQuorum } = presumedVoters(evidence);
  if (!lacksQuorum) return undefined;
  const left = count - notRunning.length - uncreated.length - sealed.length;
  const groups = describeGroups({ 'Not created': [someOf(uncreated)].filter(Boolean), Sealed: sealed });
  const message = text`There is no quorum: at most ${left} of ${count} pods can vote.${describeNotRunning(notRunning)}${groups}`;
  return { ...problem('QuorumLost', message), isOfStoppedPods: true, quorumHealthy: 'False' };
}

/** Why the cluster's state is unknown, which never counts as dead. Returns the cause to check first. */
export function whyUnknown(facts: Facts, settings: Settings, raft: RaftState): Problem {
  const missing = missingSets(facts, settings);
  if (missing !== undefined) return missing;
  if (isHibernating(facts, settings)) return problem('Hibernating', 'All StatefulSets of the cluster are scaled to 0.');
  const [stranger] = raft.misnamed;
  if (stranger && raft.views.length === 0) {
    const names = raft.misnamed.map(({ pod, view }) => text`pod ${pod} reports the ID ${quotation(pod, view.name)}`);
    const mismatch = symptom({ kind: 'NameMismatch', pod: stranger.pod, name: stranger.view.name });
    return problem(
      'IdentityMismatch',
      text`No pod matches spec.members[].memberId: ${commaSeparated(names)}. ${mismatch}`,
    );
  }
  const unmanaged = unmanagedLeader(facts, settings, raft);
  if (unmanaged !== undefined) {
    return problem(
      'LeaderUnmanaged',
      text`The leader ${labelOf(unmanaged)} runs in no pod of spec.members, so the operator cannot query it. ${symptom({ kind: 'LeaderOutside' })}`,
    );
  }
  const outOfReach = whyOutOfReach(facts, settings, raft);
  if (outOfReach !== undefined) return problem('Unmanaged', outOfReach);
  const stuck = stuckPods({ facts, settings, raft });
  const { reason, message } = firstReadFailure(facts, raft, stuck) ?? noResponse(facts, raft);
  const cause = areReadyPodsUnreachable(facts, raft)
    ? text`${asSentence(message)} ${symptom({ kind: 'ReadyPodsUnreachable' })}`
    : message;
  return problem(reason, text`${cause}${describeNotRunning(stuck)}`);
}

/** Whether every pod is Ready and unreachable, for no cause that the driver recognizes. A wrong port looks like this. */
function areReadyPodsUnreachable(facts: Facts, { newest }: RaftState): boolean {
  const pods = [...facts.pods.values()].filter((pod) => pod !== 'absent');
  const isUnreachable = (result: ReadResult | undefined) =>
    result?.kind === 'failed' && result.failure === 'unreachable' && result.isOwnMessage === true && !result.fact;
  return pods.length > 0 && pods.every(({ name, ready }) => ready === true && isUnreachable(newest.get(name)?.result));
}

/** A missing StatefulSet is reported before one that is being deleted, because that state lasts. */
function missingSets(facts: Facts, { statefulSets, namespace }: Settings): Problem | undefined {
  const sets = statefulSets.map(({ set }) => ({ set, found: facts.sets.get(set) }));
  const absent = sets.filter(({ found }) => found === 'absent');
  const deleted = sets.filter(({ found }) => found !== undefined && found !== 'absent' && found.deleting);
  const named = (some: typeof sets) => `StatefulSet ${some.map(({ set }) => set).join(', ')}`;
  if (absent.length > 0) {
    return problem(
      'TargetMissing',
      text`${named(absent)} does not exist in namespace ${namespace}. ${symptom({ kind: 'StatefulSetMissing' })}`,
    );
  }
  return deleted.length > 0 ? problem('TargetMissing', `${named(deleted)} is being deleted.`) : undefined;
}

/** A leader outside the spec that, counting itself, has a quorum of followers. */
function unmanagedLeader(facts: Facts, settings: Settings, raft: RaftState): Named | undefined {
  const { views, quorum, configuration } = raft;
  const outside = outsideVoters(facts, settings, raft);
  return views
    .flatMap(({ view: { leaderId: id, leaderName } }) =>
      id === null ? [] : { id, name: leaderName ?? nameOf(id, configuration) },
    )
    .filter(({ id, name }) => podOrdinalOf(name, settings) === undefined || outside.some((each) => each.id === id))
    .find(({ id }) => views.filter(({ view }) => view.leaderId === id).length >= quorum - 1);
}

/** Failures that a user can fix come before those that may be transient. */
const reasons = [
  ['unauthorized', 'AdminUnauthorized'],
  ['forbidden', 'AdminForbidden'],
  ['unsupported', 'StoreUnsupported'],
  ['invalid', 'StoreAnswerInvalid'],
  ['notClustered', 'NotClustered'],
  ['sealed', 'AdminUnreachable'],
  ['removed', 'AdminUnreachable'],
  ['leaderless', 'AdminUnreachable'],
  ['tls', 'AdminUnreachable'],
  ['unreachable', 'AdminUnreachable'],
  ['timeout', 'AdminUnreachable'],
] as const;

function isReadFailure(reason: Reason): boolean {
  return reasons.some(([, each]) => each === reason);
}

/** The error from a pod that is not running would blame the network. A pod that stays outside says nothing of the cluster. */
function firstReadFailure(facts: Facts, { newest }: RaftState, stuck: readonly NotRunning[]): Problem | undefined {
  const failures = [...newest].flatMap(([pod, { result }]) =>
    result.kind === 'view' || stuck.some((each) => each.pod === pod) || !mayJoin(pod, facts)
      ? []
      : [
          result.kind === 'failed'
            ? { pod, kind: result.failure, words: describeFailure(pod, result) }
            : {
                pod,
                kind: result.kind,
                words: withFact(text`not clustered: ${quotation(pod, result.message)}`, result.fact),
              },
        ],
  );
  for (const [kind, reason] of reasons) {
    const [first, ...others] = failures.filter((failure) => failure.kind === kind);
    if (!first) continue;
    // Each sealed pod needs its own action.
    if (kind === 'sealed')
      return problem(reason, text`${[first, ...others].map(({ pod }) => pod).join(', ')}: ${asSentence(first.words)}`);
    const more = others.length > 0 ? ` (and ${others.length} more)` : '';
    return problem(reason, text`${first.pod}${more}: ${asSentence(first.words)}`);
  }
  return undefined;
}

function describeFailure(pod: string, { message, login, fact }: Extract<ReadResult, { kind: 'failed' }>): Explanation {
  return login ? text`${message}. ${symptom(login)}` : withFact(quotation(pod, message), fact);
}

function noResponse(facts: Facts, { views, leader, misnamed: [renamed] }: RaftState): Problem {
  if (leader && renamed) {
    const { pod, view } = renamed;
    const cause = text`Pod ${pod} reports the ID ${quotation(pod, view.name)}, which does not match spec.members[].memberId.`;
    return problem('IdentityMismatch', text`${cause} ${symptom({ kind: 'VoterRenamed', pod })}`);
  }
  if (leader) return problem('AdminUnreachable', 'The other voters do not respond.');
  if (views.some(({ view }) => view.leaderId !== null)) {
    return problem('AdminUnreachable', 'The voters report a leader, but it does not respond.');
  }
  if (views.length > 0)
    return problem('AdminUnreachable', 'Too few voters respond to determine whether there is a leader.');
  const exist = [...facts.pods.values()].some((pod) => pod !== 'absent');
  return problem(
    'AdminUnreachable',
    exist ? 'No pod of the cluster can be queried yet.' : 'No pod of the cluster exists.',
  );
}
