import { evidenceOf, findingOf, wholeMessage } from '../../api/advice/finding.ts';
import type { Finding } from '../../api/advice/finding.ts';
import { ranked } from '../../api/advice/ranking.ts';
import { step } from '../../api/advice/step.ts';
import { evidence, sentences, text } from '../../api/advice/text.ts';
import { assess } from '../../membership/assess/assess.ts';
import type { ClusterAssessment } from '../../membership/assess/assess.ts';
import { withAdvice } from '../../membership/diagnose/advice/driver-facts.ts';
import { diagnose } from '../../membership/diagnose/diagnose.ts';
import { explain } from '../../membership/diagnose/advice/explain.ts';
import { dataLossAdvice } from '../../membership/diagnose/pods/quorum.ts';
import type { Reading, ReadResult } from '../../membership/model/evidence.ts';
import { podName } from '../../membership/model/observation.ts';
import { plan } from '../../membership/plan/plan.ts';
import type { Context } from '../../membership/state/context.ts';
import type { MemberRow } from '../../membership/status/status.ts';
import { replicasOf, unsupportedIn } from '../../membership/views/replicas.ts';
import { profiles } from '../discover/stores.ts';
import { inTermsOfFlags } from '../io/arguments.ts';
import { viaStatefulSets } from '../io/steps.ts';
import type { Inspection } from '../inspect/inspect.ts';
import { accessFindings } from './access-advice.ts';
import { certificateFindings } from './certificates.ts';
import { copyFindings, copyProblemOf, whyNotCompared } from './copies.ts';
import { found, inNameOrder, merged, orNoStep, withoutLooks, withVia } from './findings.ts';
import type { ReportFinding } from './findings.ts';
import { byName, dataRisks, memberReport, outdatedFindings, withoutResponders } from './members.ts';
import type { Response } from './members.ts';
import { podCauses, repairs, runningElsewhere } from './pod-causes.ts';
import { failureFindings, podFailures } from './pod-failure.ts';
import type { PodFailure } from './pod-failure.ts';
import { replicaFindings } from './replicas.ts';
import type { DraftReport } from './report.ts';
import { standingReport } from './standings.ts';
import { startFindings } from './vault-setup.ts';
import { conclude, faultsIn, toleranceGain } from './headlines.ts';

/**
 * The start of a diagnosis, for a store that the plugin queried itself. `retry` is the subcommand to repeat with other credentials. `stored`
 * holds the members in the status of its RaftCluster, which remembers what one query cannot show.
 */
export function diagnosisFromPods(
  inspection: Inspection,
  retry: readonly string[] = ['status'],
  stored: readonly MemberRow[] = [],
): DraftReport {
  const { status, context, snapshot, discovered, given } = inspection;
  const [{ set, type }] = discovered.group;
  const about = { namespace: set.namespace, name: set.name, store: type, statefulSets: [...snapshot.sets.keys()] };
  const outOfScope = outOfScopeDiagnosis(inspection);
  if (outOfScope) return { ...about, ...outOfScope };
  const down = podFailures(snapshot, context.settings);
  const elsewhere = runningElsewhere(inspection, stored);
  const members = (status.members ?? [])
    // One query cannot tell how long a problem has lasted.
    .map((row) => ({
      ...row,
      replicaProblem: replicasOf(row.id, context.raft)?.problem ?? copyProblemOf(row.id, context),
    }))
    .map((row) =>
      memberReport(row, status, snapshot, elsewhere.has(row.id) ? 'elsewhere' : responseOf(row, inspection, down)),
    )
    .toSorted(byName);
  const sealedPods = [...context.raft.newest].flatMap(([pod, { result }]) =>
    failureOf(result) === 'sealed' ? pod : [],
  );
  const standings = standingReport(status, snapshot, context.settings);
  const { outsiders } = standings;
  const conclusion = conclude(status, members, snapshot, {
    sealedPods,
    downPods: [...down.keys()],
    standings,
    readFailure: readFailureOf(inspection),
    hasUncomparedCopies: whyNotCompared(context) !== undefined,
  });

  const cluster = assess(context);
  const faults = faultFindings(inspection, cluster);
  const explained = new Set(faults.flatMap((fault) => (quotesError(fault, context) ? fault.subjects : [])));
  const ofPods = podCauses(inspection, { members, down, elsewhere, explained: explained.union(outsiders) });
  const ofMembers = repairs(inspection, cluster, down);
  const failures = failureFindings(withoutResponders(down, members), ofMembers);
  const hasView = context.raft.newest.values().some(({ result }) => result.kind === 'view');
  const isStateSaid = faults.some(({ source }) => source === 'QuorumUnknown');
  const dead = members.filter(({ state }) => state === 'dead');
  const causes = [
    ...failures.causes,
    ...faults,
    ...lossFindings(context),
    ...(!isStateSaid && (hasView || ofPods.length + failures.causes.length === 0) ? stateCause(cluster) : []),
    ...ofPods,
    ...ofMembers,
    ...copyFindings(context),
    ...failures.look,
    ...configurationProblem(inspection),
    ...startFindings(inspection),
    ...accessFindings(inspection, retry, outsiders),
    ...dataRisks(dead, 'removalRisk', cluster).map(([name, risk]) =>
      orNoStep(found('Data', 'DataAtRisk', risk, name), 'The plugin cannot tell whether you still need that data.'),
    ),
    ...replicaFindings(inspection, members),
    ...uncertainLoss(inspection),
  ].map(inTermsOfThisRun);
  const unsupported = unsupportedIn(context.raft);
  const isUnsupportedSaid = causes.some(({ cause }) => cause === 'StoreUnsupported');
  const remarks = [
    ...certificateFindings(status, causes),
    ...(unsupported === undefined || isUnsupportedSaid ? [] : [found('Remark', 'StoreUnsupported', unsupported)]),
    ...toleranceGain(conclusion),
    ...outdatedFindings(snapshot),
  ];
  const findings = ranked([...causes, ...standings.findings, ...remarks]).map((finding) =>
    withVia(finding, viaStatefulSets(given)),
  );
  return { ...about, ...conclusion, ...(unsupported !== undefined && { unsupported }), findings };
}

/** A direct query has flags instead of a spec. */
function inTermsOfThisRun(finding: ReportFinding): ReportFinding {
  const { state, steps } = findingOf(finding, inTermsOfFlags(wholeMessage(finding)));
  return { ...finding, state, steps };
}

/** For a store whose pods all respond that they use no Raft, or use it in a way that is not supported. */
function outOfScopeDiagnosis({
  context,
  discovered: { group },
}: Inspection): Pick<DraftReport, 'headlines' | 'members' | 'findings' | 'usesRaft'> | undefined {
  const results = [...context.raft.newest.values()].map(({ result }) => result);
  const foreign = results.find((result) => result.kind === 'failed' && result.hasForeignVoters);
  const first = foreign ?? results[0];
  if (first === undefined || first.kind === 'view') return undefined;
  const message = inTermsOfFlags(
    withAdvice(text`${evidence('the pod', first.message)}.`, first.fact, context.settings.namespace),
  );
  const { summary = 'Does not use Raft storage.' } = profiles[group[0].type].withoutRaft ?? {};
  if (results.every((result) => result.kind === 'notClustered' && result.usesRaft === false)) {
    const findings = [found('Pod', 'NotClustered', message)];
    return { headlines: [{ verdict: 'healthy', text: summary }], usesRaft: false, members: [], findings };
  }
  if (foreign === undefined && !results.every((result) => failureOf(result) === 'unsupported')) return undefined;
  return {
    headlines: [{ verdict: 'unknown', text: 'Not supported (StoreUnsupported).' }],
    members: [],
    findings: [orNoStep(found('Pod', 'StoreUnsupported', message), 'The plugin cannot assess this setup.')],
  };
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

/** The operator's findings behind the faults of the summary. Its others advise on a RaftCluster, which a query makes up. */
function faultFindings({ status }: Inspection, cluster: ClusterAssessment): readonly ReportFinding[] {
  const { scaling, guard, waits } = plan(cluster, cluster.context.facts.cluster.uid);
  const { findings } = diagnose({ ...cluster, scaling, guard, waits });
  return faultsIn(status).flatMap(({ source }) => {
    const own = findings.filter((finding) => finding.source === source).map(withoutLooks);
    return source === 'Membership' ? merged(inNameOrder(own.map((each) => [each.subjects[0] ?? '', each]))) : own;
  });
}

function quotesError(finding: Finding, { raft }: Context): boolean {
  const errors = new Set(
    raft.newest.values().flatMap(({ result }) => (result.kind === 'view' ? [] : [result.message])),
  );
  return evidenceOf(finding).some((quotation) => errors.has(quotation.text));
}

/** Why no leader is verified, unless the cause is a pod that `podCauses` names. */
function stateCause(cluster: ClusterAssessment): readonly Finding[] {
  const { state } = cluster.context;
  if (state.quorumHealthy !== 'Unknown') return [];
  const { reason, message } = state.problem;
  if (reason === 'LeaderUnmanaged') {
    const name = step(
      { kind: 'NameLeaderStatefulSet' },
      { condition: 'If its StatefulSet is in this namespace', lead: 'name that one too' },
    );
    return [found('QuorumUnknown', reason, text`The leader runs in none of these pods. ${name}`)];
  }
  const finding = found('QuorumUnknown', reason, explain(message, cluster));
  return quotesError(finding, cluster.context) ? [] : [finding];
}

/** Data that is lost or was not compared. The conditions omit both, because the plugin has no history. */
function lossFindings(context: Context): readonly Finding[] {
  const { facts, settings, raft } = context;
  const { comparison } = facts;
  if (comparison?.kind === 'failed') {
    const state = text`The data of the members was not compared: ${evidence('the store', comparison.cause)}.`;
    const message = withAdvice(state, comparison.fact, settings.namespace);
    return [orNoStep(found('QuorumUnknown', 'DataNotCompared', message), 'The plugin compares it at each query.')];
  }
  const loss = isSilent(context) ? dataLossAdvice(facts, settings, raft) : undefined;
  return loss === undefined ? [] : [found('QuorumUnknown', 'QuorumUncertain', loss)];
}

/** Why the pod template keeps the admin API out of reach. */
function configurationProblem({ discovered, context }: Inspection): readonly Finding[] {
  const [{ set, hints }] = discovered.group;
  if (hints.problem === undefined || context.raft.views.length > 0) return [];
  const edit = step({ kind: 'EditPodTemplate', statefulSet: set.name }, { lead: hints.problem, tail: '' });
  return [found('Access', 'AdminUnreachable', text`${edit}`)];
}

/** The warning for a store whose silence may be a lost quorum. */
function uncertainLoss({ context, unreached }: Inspection): readonly Finding[] {
  if (!isSilent(context) || lossFindings(context).length > 0) return [];
  // A sealed pod has its data. A pod that was not reached, or with which TLS fails, says nothing about quorum.
  const isExplained = ({ pod, result }: Reading) =>
    unreached.has(pod) || ['sealed', 'tls'].includes(failureOf(result) ?? '');
  if (context.raft.newest.values().every(isExplained)) return [];
  const message = sentences(
    'Cannot determine whether quorum is lost, or which voters still have their data (docs/runbooks/quorum-lost.md).',
    step(
      { kind: 'ListPvcs', namespace: context.settings.namespace },
      { lead: 'Before you scale up or restart a pod, check that the PVCs predate the outage', form: 'parentheses' },
    ),
  );
  return [found('Data', 'QuorumUncertain', message)];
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
