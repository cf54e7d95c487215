import { render } from '../../api/advice/message.ts';
import { explain } from '../../membership/diagnose/explain.ts';
import { sh } from '../../api/shell.ts';
import { assess } from '../../membership/assess/assess.ts';
import { memberAdvice } from '../../membership/diagnose/pods/member.ts';
import { dataLossAdvice } from '../../membership/diagnose/pods/quorum.ts';
import { whyNotLive } from '../../membership/assess/member-liveness.ts';
import type { Reading, ReadResult } from '../../membership/model/evidence.ts';
import { podName } from '../../membership/model/observation.ts';
import type { Context } from '../../membership/state/context.ts';
import { showsContact } from '../../membership/state/signs-of-life.ts';
import type { MemberRow } from '../../membership/status/status.ts';
import { hasUnknownPod } from '../../membership/views/anonymous-members.ts';
import { replicasOf, unsupportedIn } from '../../membership/views/replicas.ts';
import { profiles } from '../discover/stores.ts';
import { inTermsOfFlags } from '../io/arguments.ts';
import { withoutRaftCluster, withStoreArguments } from '../io/printed-commands.ts';
import type { Inspection } from '../inspect/inspect.ts';
import { accessAdvice } from './access-advice.ts';
import { certificateNotes } from './certificates.ts';
import { byName, dataRisks, distinct, grouped, memberReport, outdatedNotes, withoutResponders } from './members.ts';
import type { MemberReport, Response } from './members.ts';
import { failureNotes, podFailures } from './pod-failure.ts';
import type { PodFailure } from './pod-failure.ts';
import { replicaNotes } from './replicas.ts';
import { conclude, faultsIn, toleranceGainNotes } from './report.ts';
import type { Report } from './report.ts';
import { startAdvice, unknownPodAdvice } from './vault-setup.ts';

/**
 * The report on a store that the plugin queried itself. `retry` is the subcommand to repeat with other credentials. `stored`
 * holds the members in the status of its RaftCluster, which remembers what one query cannot show.
 */
export function reportFromPods(
  inspection: Inspection,
  retry: readonly string[] = ['status'],
  stored: readonly MemberRow[] = [],
): Report {
  const { status, context, snapshot, discovered } = inspection;
  const [{ set, type, hints }] = discovered.group;
  const { problem } = hints;
  const about = { namespace: set.namespace, name: set.name, store: type, statefulSets: [...snapshot.sets.keys()] };
  const outOfScope = outOfScopeReport(inspection);
  if (outOfScope) return { ...about, ...outOfScope };
  const down = podFailures(snapshot, context.settings);
  const elsewhere = runningElsewhere(inspection, stored);
  const members = (status.members ?? [])
    // One query cannot tell how long a problem has lasted.
    .map((row) => ({ ...row, replicaProblem: replicasOf(row.id, context.raft)?.problem }))
    .map((row) =>
      memberReport(row, status, snapshot, elsewhere.has(row.id) ? 'elsewhere' : responseOf(row, inspection, down)),
    )
    .toSorted(byName);
  const sealedPods = [...context.raft.newest].flatMap(([pod, { result }]) =>
    failureOf(result) === 'sealed' ? pod : [],
  );
  const conclusion = conclude(status, members, snapshot, {
    sealedPods,
    downPods: [...down.keys()],
    readFailure: readFailureOf(inspection),
  });
  const dead = members.filter(({ state }) => state === 'dead');
  const ofPods = podCauses(inspection, members, down, elsewhere);
  const failures = failureNotes(withoutResponders(down, members));
  const messages = [
    ...failures.causes,
    ...faultsIn(status).map(({ message }) => message),
    ...lossNotes(inspection),
    ...(ofPods.length + failures.causes.length === 0 ||
    context.raft.newest.values().some(({ result }) => result.kind === 'view')
      ? stateCause(inspection)
      : []),
    ...ofPods,
    ...repairNotes(inspection, down),
    ...failures.look,
    ...(problem !== undefined && context.raft.views.length === 0 ? [problem] : []),
    ...startAdvice(inspection),
    ...accessAdvice(inspection, retry),
    ...dataRisks(dead, 'removalRisk', context),
    ...replicaNotes(inspection, members),
    ...uncertainLoss(inspection),
  ];
  const causes = distinct(messages).map((cause) => withoutRaftCluster(inTermsOfFlags(cause), inspection.given));
  const unsupported = unsupportedIn(context.raft);
  const remarks = [
    ...certificateNotes(status, causes),
    ...(unsupported === undefined || causes.includes(unsupported) ? [] : [unsupported]),
    ...toleranceGainNotes(conclusion),
    ...outdatedNotes(snapshot).map((note) => withStoreArguments(note, inspection.given)),
  ];
  return {
    ...about,
    ...conclusion,
    ...(unsupported !== undefined && { unsupported }),
    notes: [...causes, ...remarks],
    causes,
  };
}

/** The report on a store whose pods all respond that they use no Raft, or use it in a way that is not supported. */
function outOfScopeReport({
  context,
  discovered: { group },
}: Inspection): Pick<Report, 'verdict' | 'summary' | 'members' | 'notes' | 'causes' | 'usesRaft'> | undefined {
  const results = [...context.raft.newest.values()].map(({ result }) => result);
  const foreign = results.find((result) => result.kind === 'failed' && result.hasForeignVoters);
  const first = foreign ?? results[0];
  if (first === undefined || first.kind === 'view') return undefined;
  const causes = [`${inTermsOfFlags(first.message)}.`];
  const details = { members: [], notes: causes, causes };
  const { summary = 'Does not use Raft storage.' } = profiles[group[0].type].withoutRaft ?? {};
  if (results.every((result) => result.kind === 'notClustered' && result.usesRaft === false))
    return { verdict: 'healthy', summary, usesRaft: false, ...details };
  const isUnsupported = foreign !== undefined || results.every((result) => failureOf(result) === 'unsupported');
  return isUnsupported ? { verdict: 'unknown', summary: 'Not supported (StoreUnsupported).', ...details } : undefined;
}

/** By ID, why each member without a pod may run all the same. */
function runningElsewhere(
  { context: { raft } }: Inspection,
  stored: readonly MemberRow[],
): ReadonlyMap<string, string> {
  const risk = 'on a lost node or in another cluster. Do not remove it unless it is permanently gone.';
  const causeOf = (id: string) => {
    if (raft.views.some(({ view }) => showsContact(view.records.get(id))))
      return `The leader still hears from the member, so it may run ${risk}`;
    const hasOutlived = stored.some((row) => row.id === id && row.outlivedPod === true);
    return hasOutlived ? `The member kept running after its pod was deleted, so it may return ${risk}` : undefined;
  };
  const causes = new Map<string, string>();
  for (const id of raft.absentVoters) {
    const cause = causeOf(id);
    if (cause !== undefined) causes.set(id, cause);
  }
  return causes;
}

function responseOf(
  { id, statefulSet = '', ordinal = -1 }: MemberRow,
  { context: { raft } }: Inspection,
  down: ReadonlyMap<string, PodFailure>,
): Response {
  const pod = podName(statefulSet, ordinal);
  const failure = failureOf(raft.newest.get(pod)?.result) ?? '';
  if (failure === 'sealed') return 'sealed';
  if (down.has(pod)) return 'down';
  if (failure === 'leaderless' || raft.views.some(({ view }) => view.memberId === id)) return 'view';
  return ['removed', 'notClustered'].includes(failure) ? 'not live' : 'none';
}

function failureOf(result: ReadResult | undefined) {
  return result?.kind === 'failed' ? result.failure : result?.kind;
}

/** Why no leader is verified, unless the cause is a pod that `podCauses` names. */
function stateCause({ context }: Inspection): readonly string[] {
  const { state, raft } = context;
  if (state.quorumHealthy !== 'Unknown') return [];
  const { reason } = state.problem;
  const message = render(explain(state.problem.message, assess(context)));
  const isOfPod = raft.newest.values().some(({ result }) => result.kind !== 'view' && message.includes(result.message));
  if (reason === 'LeaderUnmanaged')
    return ['The leader runs in none of these pods. If its StatefulSet is in this namespace, name that one too.'];
  return isOfPod ? [] : [message];
}

/** Data that is lost or was not compared. The conditions omit both, because the plugin has no history. */
function lossNotes({ context }: Inspection): readonly string[] {
  const { facts, settings, raft } = context;
  const { comparison } = facts;
  if (comparison?.kind === 'failed') return [`The data of the members was not compared: ${comparison.cause}.`];
  return isSilent(context) ? [dataLossAdvice(facts, settings, raft) ?? []].flat().map((each) => render(each)) : [];
}

/** The warning for a store whose silence may be a lost quorum. */
function uncertainLoss(inspection: Inspection): readonly string[] {
  const { context, unreached } = inspection;
  if (!isSilent(context) || lossNotes(inspection).length > 0) return [];
  // A sealed pod has its data. A pod that was not reached, or with which TLS fails, says nothing about quorum.
  const isExplained = ({ pod, result }: Reading) =>
    unreached.has(pod) || ['sealed', 'tls'].includes(failureOf(result) ?? '');
  if (context.raft.newest.values().every(isExplained)) return [];
  const pvcs = sh`kubectl get pvc -n ${context.settings.namespace}`;
  return [
    'Cannot determine whether quorum is lost, or which voters still have their data (docs/runbooks/quorum-lost.md). ' +
      `Before you scale up or restart a pod, check that the PVCs predate the outage (${pvcs}).`,
  ];
}

/** No pod claims leadership, and too few respond to verify that there is no leader. */
function isSilent({ state, raft }: Context): boolean {
  return state.problem?.reason === 'AdminUnreachable' && !raft.claims.highest;
}

const readFailures: Readonly<Record<string, string>> = {
  tls: 'TLS fails',
  unauthorized: 'Authentication fails',
  forbidden: 'Access is denied',
};

/** The headline for a store that runs, but lets no query in. */
function readFailureOf({ context: { raft, state } }: Inspection): string | undefined {
  const [failure] = raft.newest.values().flatMap(({ result }) => [readFailures[failureOf(result) ?? ''] ?? []].flat());
  return failure && raft.views.length === 0 ? `${failure} (${state.problem?.reason}).` : undefined;
}

/** One line for each distinct reason why members are not live or pods returned no view. */
function podCauses(
  inspection: Inspection,
  members: readonly MemberReport[],
  down: ReadonlyMap<string, PodFailure>,
  elsewhere: ReadonlyMap<string, string>,
): readonly string[] {
  const { context, status, unreached } = inspection;
  const { raft } = context;
  const causes = new Map<string, string>();
  const faults = faultsIn(status).map(({ message }) => message);
  for (const [pod, { result }] of raft.newest) {
    if (result.kind === 'view') continue;
    if (!unreached.has(pod) && faults.some((fault) => fault.includes(`${pod}: ${result.message}`))) continue;
    // Strip the address, so that pods with the same problem share a line.
    const message = result.message.replace(/^(GET|POST) https?:\S+: /, '');
    causes.set(pod, unreached.get(pod) ?? (/[.?!]$/.test(message) ? message : `${message}.`));
  }
  // What Kubernetes reports is a better cause than the error of the query.
  for (const pod of down.keys()) causes.delete(pod);
  for (const member of raft.configuration) {
    const { name, pod, state } = members.find(({ id }) => id === member.id) ?? {};
    if (name === undefined || state === 'live' || state === 'dead' || causes.has(pod ?? name) || down.has(pod ?? ''))
      continue;
    const why = pod === undefined ? 'belongs to none of these StatefulSets' : whyNotLive(member, context);
    const ofElsewhere = state === 'unknown' ? elsewhere.get(member.id) : undefined;
    if (ofElsewhere !== undefined) causes.set(name, ofElsewhere);
    else if (hasUnknownPod(member)) causes.set(name, unknownPodAdvice(member, inspection));
    else if (why !== undefined) causes.set(name, `The member ${why}.`);
  }
  return grouped(causes);
}

/** What the operator would advise for each member that is not live. A tunnel that failed says nothing about its member. */
function repairNotes({ context, unreached }: Inspection, down: ReadonlyMap<string, PodFailure>): readonly string[] {
  const cluster = assess(context);
  const entries = cluster.assessments.flatMap((assessment) => {
    const { pod, name } = assessment.target;
    const isAssessed = !assessment.live && (down.has(pod ?? '') || !unreached.has(pod ?? ''));
    const advice = isAssessed ? memberAdvice(assessment, cluster) : undefined;
    return advice === undefined ? [] : [[pod ?? name, render(advice)] as const];
  });
  return grouped(entries.toSorted(([a], [b]) => a.localeCompare(b, 'en', { numeric: true })));
}
