import type { Message } from '../../../api/advice/message.ts';
import { ranked } from '../../../api/advice/ranking.ts';
import { evidence, sentences, text } from '../../../api/advice/text.ts';
import { describeCertificate } from '../../../api/advice/certificates.ts';
import { dueCertificates } from '../../../api/certificates.ts';
import type { Reason } from '../../../api/reasons.ts';
import { describeReplicaProblems } from '../../../api/replica-problems.ts';
import { isTested } from '../../../api/stores.ts';
import { formatTime } from '../../../ports/wall-time.ts';
import type { Assessment } from '../../assess/assessment.ts';
import { notLive } from '../../assess/member-liveness.ts';
import type { MemberStanding } from '../../assess/standings.ts';
import { isWhole } from '../../assess/standings.ts';
import { viewLabel } from '../../model/identity.ts';
import { lastingFailureIn } from '../../state/copy-history.ts';
import { lastingProblemOf } from '../../state/replica-problems.ts';
import { startingReason } from '../../views/cold-start.ts';
import { describeDeletingPvcs } from '../../views/volumes.ts';
import { describeObserved } from '../advice/driver-facts.ts';
import type { Draft } from '../advice/explain.ts';
import { inWords } from '../advice/in-words.ts';
import { outsideAdvice } from '../pods/outside.ts';
import { dataLossAdvice, lockoutAdvice, podAdvice, quorumLostAdvice } from '../pods/quorum.ts';
import { startingAdvice } from '../pods/starting.ts';
import { joining } from './joining.ts';
import { blockedDeparture, membershipFault } from './members-sync.ts';
import { whyRemovalsAreUnsupported } from './progress.ts';
import type { Reported, Results } from './results.ts';
import { noPodReady } from './serving.ts';

interface Parts {
  readonly health: Reported;
  /** A stall that stops the operator or the store. */
  readonly failing: Reported | undefined;
  /** Any stall, also that of overdue work. */
  readonly stalled: Reported | undefined;
  readonly reconciling: Reported | undefined;
}

/**
 * The condition that `kubectl get raft` shows. Its reason is that of the first unhealthy condition, or else of the work
 * in progress. A stalled cluster is not Ready. The message always names the voters that are expected back.
 */
export function readiness(results: Results, parts: Parts): Reported {
  const finding = withCertificates(summary(results, parts), results);
  const notes = [
    finding.reason === 'StoreAlarm' ? undefined : replicaProblems(results),
    uncomparedCopies(results),
    describeDeletingPvcs(results.context.facts),
    untestedVersions(results),
    unsupportedRemovals(results, finding),
    expiringToken(results),
    unverifiedAccess(results),
  ].filter((note) => note !== undefined);
  return notes.length === 0 ? finding : { ...finding, message: sentences(finding.message, ...notes) };
}

/** An expired certificate is the cause of unreachable pods, and no new client can connect to them either. */
function withCertificates(finding: Reported, { context: { facts } }: Results): Reported {
  const due = dueCertificates(facts.certificates);
  const notes = due.map(describeCertificate);
  if (finding.reason === 'AdminUnreachable' && due.some(({ state }) => state === 'Expired'))
    return { ...finding, status: 'False', message: notes.join(' ') };
  return { ...finding, message: sentences(finding.message, ...notes) };
}

/** In Automatic mode this stalls the operator instead. */
function unsupportedRemovals({ context }: Results, { status }: Reported): string | undefined {
  return status === 'True' ? whyRemovalsAreUnsupported(context) : undefined;
}

function replicaProblems({ context, assessments }: Results): string | undefined {
  if (!context.memory.replicaProblems && !context.memory.copies?.differences.length) return undefined;
  return describeReplicaProblems(
    assessments.map(({ target: { id, name } }) => ({ id, name, replicaProblem: lastingProblemOf(id, context) })),
  );
}

/** Without a comparison, a copy that has lost messages goes unnoticed. */
export function uncomparedCopies({ context }: Results): Message | undefined {
  const cause = lastingFailureIn(context.memory);
  if (cause === undefined || !context.state.leader) return undefined;
  return text`The operator cannot compare the copies of the streams: ${evidence('the store', cause)}.`;
}

/** While a static token nears its maximum TTL. */
export function expiringToken({ context }: Results): Message | undefined {
  const { tokenExpiresAt } = context.facts;
  if (tokenExpiresAt === undefined) return undefined;
  return sentences(
    `The token in spec.admin.tokenSecretRef cannot be renewed beyond ${formatTime(tokenExpiresAt)}.`,
    inWords('GrantAccess', { context }, 'Replace it with a periodic token, or use spec.admin.kubernetesAuth'),
  );
}

function unverifiedAccess({ context }: Results): string | undefined {
  const cause = removalAccessError(context);
  return cause && `The operator cannot verify that it may remove members: ${cause}.`;
}

/** If a store takes changes on another port than reads, nothing else would show a wrong setting. */
export function removalAccessError({ facts, settings }: Results['context']): string | undefined {
  const failure = settings.store.hasMessagingPort === true && settings.automatic ? facts.probeFailure : undefined;
  return failure && describeObserved(failure, settings.namespace);
}

function untestedVersions({ context: { raft, settings } }: Results): string | undefined {
  const { store } = settings;
  const versions = new Set(raft.views.flatMap(({ view }) => view.version ?? []));
  const untested = [...versions].filter((version) => !isTested(store, version)).toSorted();
  if (untested.length === 0) return undefined;
  const range = `${store.versions.oldest} to ${store.versions.newest}`;
  return `${store.name} ${untested.join(', ')} is outside the tested range (${range}): see docs/stores/README.md.`;
}

function summary(results: Results, { health, failing: stall, stalled, reconciling }: Parts): Reported {
  const { context, standings, waits } = results;
  const failing = stall && ({ ...stall, status: 'False' } as const);
  const faults = [
    { source: health.status === 'False' ? 'QuorumLost' : 'QuorumUnknown', fault: health.status !== 'True' && health },
    { source: failing?.reason === 'StoreAlarm' ? 'StoreAlarm' : 'Stalled', fault: failing },
    { source: 'Serving', fault: noPodReady(context) },
    { source: 'Membership', fault: membershipFault(results) },
    { source: 'Member', fault: blockedDeparture(results) ?? reconciling },
  ];
  const [finding] = ranked(faults).flatMap(({ fault }) => fault || []);
  if (finding) return { ...finding, message: text`${finding.message}${notLive(missingVoters(results), context)}` };
  if (isWhole(standings) && waits.length === 0 && !stalled) return health;
  const { reason, message } = shortfall(results, stalled);
  return { ...health, reason, message: sentences(health.message, message) };
}

/** Why a store that is Ready is not Healthy. */
function shortfall(results: Results, stalled: Reported | undefined): { reason: Reason; message?: Draft } {
  const { context, assessments, standings } = results;
  const having = (...some: readonly (MemberStanding | undefined)[]) =>
    assessments.find(({ target }) => some.includes(standings.members.get(target.id)));
  if (having('NotLive', 'Behind')) {
    const isTight = missingVoters(results).length > 0 && context.raft.liveVoters.length <= context.raft.quorum;
    return { reason: 'VoterNotLive', ...(isTight && { message: 'Losing one more voter will break quorum.' }) };
  }
  if (having('Unmanaged')) return { reason: 'Unmanaged' };
  const known = stalled ?? joining(results) ?? having('Departing')?.refusal;
  if (known) return known;
  return results.waits.some(({ kind }) => kind === 'Rollout')
    ? { reason: 'RolloutWaiting', message: 'A guarded rollout is unfinished.' }
    : { reason: 'Settling', message: 'A change of the members is not verified to be complete.' };
}

/** Voters with desired pods that are not live. */
function missingVoters({ assessments, standings }: Results): readonly Assessment[] {
  return assessments.filter(
    ({ suffrage, target }) => suffrage === 'Voter' && standings.members.get(target.id) === 'NotLive',
  );
}

/** True if a quorum of live voters follows a leader. */
export function quorumHealth(results: Results): Reported {
  const { context, assessments } = results;
  const { raft, state } = context;
  if (state.leader) {
    const { liveVoters, voters, quorum } = raft;
    const counts = `${liveVoters.length} of ${voters.length} voters are live (quorum: ${quorum})`;
    return {
      status: 'True',
      reason: 'Healthy',
      message: `${counts}. ${viewLabel(state.leader.view)} is the leader.${notLive(assessments, context)}`,
    };
  }
  const { reason, message } = state.problem;
  return { status: state.quorumHealthy, reason, message: sentences(message, adviceOn(reason, results)) };
}

/** The remedy, if the problem's own message has none. */
function adviceOn(reason: Reason, results: Results): Message | undefined {
  const { context } = results;
  const { facts, settings, raft } = context;
  if (reason === 'QuorumLost') return quorumLostAdvice(results);
  if (reason === 'Unmanaged') return outsideAdvice(context);
  if (reason === 'AdminUnauthorized' || reason === 'AdminForbidden') return lockoutAdvice(facts, settings);
  const loss = raft.claims.highest ? undefined : dataLossAdvice(facts, settings, raft);
  if (reason === startingReason) return loss ?? startingAdvice(context);
  return loss ?? (reason === 'AdminUnreachable' ? podAdvice(context) : undefined);
}

/** True if every StatefulSet whose highest ordinal is not protected can lose one pod. */
export function scaleDownSafety(results: Results): Reported {
  const { context, setRows } = results;
  const { state, raft } = context;
  if (!state.leader) return { status: 'Unknown', ...state.problem };
  const tight = setRows.filter(({ row, mayShrink }) => mayShrink && row.minSafeReplicas >= row.replicas);
  const { voters, liveVoters, quorum } = raft;
  const counts = `${liveVoters.length} of ${voters.length} voters are live (quorum: ${quorum})`;
  const finding: Reported =
    tight.length > 0
      ? {
          status: 'False',
          reason: 'NoMargin',
          message: `StatefulSet ${tight.map(({ row }) => row.name).join(', ')} cannot be scaled down safely. ${counts}.`,
        }
      : {
          status: 'True',
          reason: 'ScaleDownPossible',
          message: 'Every StatefulSet can be scaled down by one pod safely.',
        };
  const warnings = [
    ...(tight.length > 0 ? memberlessSets(results) : []),
    ...tight.flatMap(({ minSafeCause }) => minSafeCause ?? []),
    ...setRows.flatMap(({ scaleDownWarning }) => scaleDownWarning ?? []),
  ];
  return { ...finding, message: sentences(finding.message, ...warnings) };
}

/** Explains a limit that the voter counts do not, as beside an Arc compactor that never joins. */
function memberlessSets({ setRows, assessments }: Results): readonly string[] {
  const withMembers = new Set(assessments.map(({ target }) => target.podOrdinal?.set));
  return setRows
    .filter(({ row }) => row.replicas > 0 && !withMembers.has(row.name))
    .map(
      ({ row }) =>
        `StatefulSet ${row.name} has no member, so its pods count as voters that are about to join. ` +
        'If they never will, remove it from spec.members.',
    );
}
