import { stores } from '../../api/stores.ts';
import type { Store } from '../../api/stores.ts';
import { dataLossAdvice } from '../../membership/assess/quorum-advice.ts';
import { whyNotLive } from '../../membership/assess/member-liveness.ts';
import { inTermsOfFlags } from '../io/arguments.ts';
import type { Inspection } from '../inspect/inspect.ts';
import { byName, dataRisks, memberReport } from './members.ts';
import type { MemberReport } from './members.ts';
import { conclude, faultsIn, toleranceGainNotes } from './report.ts';
import type { Report } from './report.ts';

/** The report on a store that the plugin queried itself. */
export function reportFromPods(inspection: Inspection): Report {
  const { status, context, snapshot, discovered } = inspection;
  const responded = new Set(context.raft.views.map(({ view }) => view.memberId));
  const members = (status.members ?? [])
    .map((row) => memberReport(row, status, snapshot, responded.has(row.id)))
    .toSorted(byName);
  const conclusion = conclude(status, members);
  const dead = members.filter(({ state }) => state === 'dead');
  const causes = podCauses(inspection, members);
  const notes = [
    ...faultsIn(status).map(({ message }) => message),
    ...(causes.length === 0 || context.raft.newest.values().some(({ result }) => result.kind === 'view')
      ? stateCause(inspection)
      : []),
    ...causes,
    ...lossNotes(inspection),
    ...accessAdvice(inspection),
    ...toleranceGainNotes(conclusion),
    ...dataRisks(dead, context),
  ];
  const [{ set, type }] = discovered.group;
  return {
    namespace: set.namespace,
    name: set.name,
    store: type,
    statefulSets: [...snapshot.sets.keys()],
    ...conclusion,
    notes: notes.map(inTermsOfFlags),
  };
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
  // If no pod was reached, the cause is more likely on the plugin's side.
  if (raft.newest.keys().every((pod) => unreached.has(pod))) return [];
  return [
    'Cannot determine whether quorum is lost, or which voters still have their data. Before you scale up or restart a pod, ' +
      `check that the PVCs predate the outage (kubectl get pvc -n ${settings.namespace}, docs/runbooks/quorum-lost.md).`,
  ];
}

/** One line for each distinct reason why members are not live or pods returned no view. */
function podCauses({ context, unreached }: Inspection, members: readonly MemberReport[]): readonly string[] {
  const { raft } = context;
  const causes = new Map<string, string>();
  for (const [pod, { result }] of raft.newest) {
    if (result.kind === 'view') continue;
    // Strip the address, so that pods with the same problem share a line.
    const message = result.message.replace(/^(GET|POST) https?:\S+: /, '');
    causes.set(pod, unreached.get(pod) ?? (/[.?!]$/.test(message) ? message : `${message}.`));
  }
  for (const member of raft.configuration) {
    const { name, pod, state } = members.find(({ id }) => id === member.id) ?? {};
    if (name === undefined || state === 'live' || state === 'dead' || causes.has(pod ?? name)) continue;
    const why = pod === undefined ? 'belongs to none of these StatefulSets' : whyNotLive(member, context);
    if (why !== undefined) causes.set(name, `The member ${why}.`);
  }
  return [...Map.groupBy(causes, ([, cause]) => cause)].map(
    ([cause, alike]) => `${alike.map(([name]) => name).join(', ')}: ${cause}`,
  );
}

function accessAdvice({ context, readErrors, discovered }: Inspection): readonly string[] {
  const failures = new Set(
    context.raft.newest.values().map(({ result }) => result.kind === 'failed' && result.failure),
  );
  const isRefused = failures.has('unauthorized') || failures.has('forbidden');
  if (readErrors.length > 0) return isRefused || failures.has('tls') ? readErrors : [];
  if (!isRefused) return [];
  const [{ set, type }] = discovered.group;
  const { auth }: Store = stores[type];
  const flag = auth.password ? '--password-secret' : '--token-secret';
  return [`Name valid credentials: kubectl raft status sts/${set.name} -n ${set.namespace} ${flag}=NAME[:KEY]`];
}
