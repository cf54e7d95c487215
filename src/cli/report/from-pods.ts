import { sh } from '../../api/shell.ts';
import { stores } from '../../api/stores.ts';
import type { Store } from '../../api/stores.ts';
import { dataLossAdvice } from '../../membership/assess/quorum-advice.ts';
import { whyNotLive } from '../../membership/assess/member-liveness.ts';
import type { ReadResult } from '../../membership/model/evidence.ts';
import { podName } from '../../membership/model/observation.ts';
import type { MemberRow } from '../../membership/status/status.ts';
import { replicasOf, unsupportedIn } from '../../membership/views/replicas.ts';
import { profiles } from '../discover/stores.ts';
import { describeSource } from '../discover/values.ts';
import { inTermsOfFlags } from '../io/arguments.ts';
import { storeWords, withoutLogin, withStoreArguments } from '../io/printed-commands.ts';
import type { StoreArguments } from '../io/printed-commands.ts';
import type { Inspection } from '../inspect/inspect.ts';
import { byName, dataRisks, grouped, memberReport, outdatedNotes } from './members.ts';
import type { MemberReport, Response } from './members.ts';
import { describePodFailure, podFailures } from './pod-failure.ts';
import type { PodFailure } from './pod-failure.ts';
import { replicaNotes } from './replicas.ts';
import { conclude, faultsIn, toleranceGainNotes } from './report.ts';
import type { Report } from './report.ts';
import { startAdvice } from './vault-setup.ts';

/** The report on a store that the plugin queried itself. */
export function reportFromPods(inspection: Inspection): Report {
  const { status, context, snapshot, discovered } = inspection;
  const [{ set, type, hints }] = discovered.group;
  const { problem } = hints;
  const about = { namespace: set.namespace, name: set.name, store: type, statefulSets: [...snapshot.sets.keys()] };
  const outOfScope = outOfScopeReport(inspection);
  if (outOfScope) return { ...about, ...outOfScope };
  const down = podFailures(snapshot, discovered.port);
  const members = (status.members ?? [])
    // One query cannot tell how long a problem has lasted.
    .map((row) => ({ ...row, replicaProblem: replicasOf(row.id, context.raft)?.problem }))
    .map((row) => memberReport(row, status, snapshot, responseOf(row, inspection, down)))
    .toSorted(byName);
  const sealedPods = [...context.raft.newest].flatMap(([pod, { result }]) =>
    failureOf(result) === 'sealed' ? pod : [],
  );
  const conclusion = conclude(status, members, snapshot, { sealedPods, downPods: [...down.keys()] });
  const dead = members.filter(({ state }) => state === 'dead');
  const causes = podCauses(inspection, members, down);
  const notes = [
    ...outdatedNotes(snapshot).map((note) => withStoreArguments(note, inspection.given)),
    ...faultsIn(status).map(({ message }) => message),
    ...(causes.length === 0 || context.raft.newest.values().some(({ result }) => result.kind === 'view')
      ? stateCause(inspection)
      : []),
    ...causes,
    ...lossNotes(inspection),
    ...startAdvice(inspection),
    ...accessAdvice(inspection),
    ...toleranceGainNotes(conclusion),
    ...dataRisks(dead, 'removalRisk', context),
    ...replicaNotes(inspection, members),
    ...(problem !== undefined && context.raft.views.length === 0 ? [problem] : []),
  ];
  const unsupported = unsupportedIn(context.raft);
  return {
    ...about,
    ...conclusion,
    ...(unsupported !== undefined && { unsupported }),
    notes: notes.map(inTermsOfFlags),
  };
}

/** The report on a store whose pods all respond that they use no Raft, or use it in a way that is not supported. */
function outOfScopeReport({
  context,
  discovered: { group },
}: Inspection): Pick<Report, 'verdict' | 'summary' | 'members' | 'notes' | 'usesRaft'> | undefined {
  const results = [...context.raft.newest.values()].map(({ result }) => result);
  const foreign = results.find((result) => result.kind === 'failed' && result.hasForeignVoters);
  const first = foreign ?? results[0];
  if (first === undefined || first.kind === 'view') return undefined;
  const details = { members: [], notes: [`${inTermsOfFlags(first.message)}.`] };
  const { summary = 'Does not use Raft storage.' } = profiles[group[0].type].withoutRaft ?? {};
  if (results.every((result) => result.kind === 'notClustered' && result.usesRaft === false))
    return { verdict: 'healthy', summary, usesRaft: false, ...details };
  const isUnsupported = foreign !== undefined || results.every((result) => failureOf(result) === 'unsupported');
  return isUnsupported ? { verdict: 'unknown', summary: 'Not supported (StoreUnsupported).', ...details } : undefined;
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
  const hasView = raft.views.some(({ view }) => view.memberId === id);
  return hasView || ['removed', 'leaderless', 'notClustered'].includes(failure) ? 'not live' : 'none';
}

function failureOf(result: ReadResult | undefined) {
  return result?.kind === 'failed' ? result.failure : result?.kind;
}

/** Why no leader is verified, unless the cause is a pod that `podCauses` names. */
function stateCause({ context: { state, raft } }: Inspection): readonly string[] {
  if (state.quorumHealthy !== 'Unknown') return [];
  const { reason, message } = state.problem;
  const isOfPod = raft.newest.values().some(({ result }) => result.kind !== 'view' && message.includes(result.message));
  if (reason === 'LeaderUnmanaged') return ['The leader belongs to another StatefulSet. Name that one too.'];
  return isOfPod ? [] : [message];
}

/**
 * Notes on a possible quorum loss or a failed comparison. The conditions omit both, because the plugin has no history.
 */
function lossNotes({ context: { state, facts, settings, raft }, unreached }: Inspection): readonly string[] {
  const { comparison } = facts;
  if (comparison?.kind === 'failed') return [`The data of the members was not compared: ${comparison.cause}.`];
  if (state.problem?.reason !== 'AdminUnreachable' || raft.claims.highest) return [];
  const loss = dataLossAdvice(facts, settings, raft);
  if (loss !== undefined) return [loss];
  // Sealed pods have their data, and only need to be unsealed.
  if (raft.newest.values().every(({ result }) => failureOf(result) === 'sealed')) return [];
  // If no pod was reached, the cause is more likely on the plugin's side.
  if (raft.newest.keys().every((pod) => unreached.has(pod))) return [];
  return [
    'Cannot determine whether quorum is lost, or which voters still have their data. Before you scale up or restart a pod, ' +
      `check that the PVCs predate the outage (${sh`kubectl get pvc -n ${settings.namespace}`}). See docs/runbooks/quorum-lost.md.`,
  ];
}

/** One line for each distinct reason why members are not live or pods returned no view. */
function podCauses(
  { context, status, unreached }: Inspection,
  members: readonly MemberReport[],
  down: ReadonlyMap<string, PodFailure>,
): readonly string[] {
  const { raft } = context;
  const causes = new Map<string, string>();
  for (const [pod, { result }] of raft.newest) {
    if (result.kind === 'view') continue;
    // Strip the address, so that pods with the same problem share a line.
    const message = result.message.replace(/^(GET|POST) https?:\S+: /, '');
    causes.set(pod, unreached.get(pod) ?? (/[.?!]$/.test(message) ? message : `${message}.`));
  }
  for (const [pod, failure] of down) {
    const { id, state } = members.find((member) => member.pod === pod) ?? {};
    const advice = status.members?.find((row) => row.id === id && row.reason === 'MayHaveLostDisk')?.message;
    if (state !== 'live') causes.set(pod, describePodFailure(failure, advice));
  }
  for (const member of raft.configuration) {
    const { name, pod, state } = members.find(({ id }) => id === member.id) ?? {};
    if (name === undefined || state === 'live' || state === 'dead' || causes.has(pod ?? name)) continue;
    const why = pod === undefined ? 'belongs to none of these StatefulSets' : whyNotLive(member, context);
    if (why !== undefined) causes.set(name, `The member ${why}.`);
  }
  return grouped(causes);
}

function accessAdvice({ context, readErrors, discovered, given }: Inspection): readonly string[] {
  const failures = new Set(
    context.raft.newest.values().map(({ result }) => result.kind === 'failed' && result.failure),
  );
  const isRefused = failures.has('unauthorized') || failures.has('forbidden');
  if (readErrors.length > 0) return isRefused || failures.has('tls') ? readErrors : [];
  if (!isRefused) return [];
  const [{ set, type }] = discovered.group;
  const { certificate, token, password } = discovered.credentials;
  const command = (verb: string, store: StoreArguments) =>
    sh`kubectl raft ${verb} ${storeWords(store)} -n ${set.namespace}`;
  const withoutCertificate = { ...given, flags: { ...given.flags, clientCertSecret: undefined } };
  const hasCommonName = context.raft.newest
    .values()
    .some(({ result }) => result.kind === 'failed' && result.message.includes('CommonName of client'));
  if (certificate && hasCommonName)
    return [
      `The client certificate in ${describeSource(certificate.source)} has a common name, which etcd rejects whatever the ` +
        `password. Issue one without a common name from the same CA, and name it: ${command('status', withoutCertificate)} --client-cert-secret=NAME`,
    ];
  const { auth }: Store = stores[type];
  const flag = auth.password ? '--password-secret' : '--token-secret';
  const create =
    auth.kubernetes === true && !token && !password
      ? ` To see how to create them, run \`${command('init', withoutLogin(given))}\`.`
      : '';
  return [`Name valid credentials: \`${command('status', withoutLogin(given))} ${flag}=NAME[:KEY]\`.${create}`];
}
