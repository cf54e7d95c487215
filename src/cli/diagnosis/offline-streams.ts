/** The meta group can spare a pod that a stream with one or two replicas cannot. */
import type { Finding } from '../../api/advice/finding.ts';
import { ranked } from '../../api/advice/ranking.ts';
import { step } from '../../api/advice/step.ts';
import { evidence, sentences, text } from '../../api/advice/text.ts';
import type { RaftClusterSpec } from '../../api/raftcluster.ts';
import { stores } from '../../api/stores.ts';
import { counted, someOf } from '../../api/text.ts';
import { withAdvice } from '../../membership/diagnose/advice/driver-facts.ts';
import type { ReplicaPlacement, UnknownPlacement } from '../../membership/model/evidence.ts';
import { quorumOf } from '../../membership/views/quorum.ts';
import { readGroupPlacement } from '../inspect/placement.ts';
import { inTermsOfFlags } from '../io/arguments.ts';
import { storeArgumentsOf, storeWords } from '../io/repeated-flags.ts';
import { found } from './findings.ts';
import type { MemberReport } from './members.ts';
import { podFailures } from './pod-failure.ts';
import type { Subject } from './subject.ts';
import type { DraftReport } from './report.ts';

/** Beyond this, a screen has no room for the cause. */
const mostNames = 10;

/** Names the streams that are offline because pods do not run. Reads nothing while all pods run. */
export async function checkOfflineStreams(
  diagnosis: DraftReport,
  { session, inspection }: Subject,
): Promise<DraftReport> {
  if (!inspection) return diagnosis;
  const { context, snapshot } = inspection;
  const failures = podFailures(snapshot, context.settings);
  const down = diagnosis.members.filter(({ state, pod = '' }) => state === 'not live' && failures.has(pod));
  if (down.length === 0 || !context.state.leader) return diagnosis;
  const placement =
    context.facts.replicaPlacement ?? (await readGroupPlacement(session, inspection, { withHidden: true }));
  const findings = placement ? offlineFindings(placement, down, diagnosis) : [];
  return findings.length > 0 ? { ...diagnosis, findings: ranked([...diagnosis.findings, ...findings]) } : diagnosis;
}

function offlineFindings(
  placement: ReplicaPlacement,
  down: readonly MemberReport[],
  { members, namespace }: DraftReport,
): readonly Finding[] {
  const pods = down.map(({ pod = '' }) => pod);
  const unnamed = ({ cause, fact }: UnknownPlacement) => {
    const state = text`Cannot name all streams that are offline without ${someOf(pods)}: ${evidence('the store', cause)}.`;
    return found('Remark', 'StreamsOffline', inTermsOfFlags(withAdvice(state, fact, namespace)));
  };
  if (placement.kind === 'unknown') return [unnamed(placement)];
  const stopped = new Set([...down, ...members.filter(({ state }) => state === 'dead')].map(({ id }) => id));
  const leaderless = placement.groups
    .filter((group) => group.members.filter((id) => !stopped.has(id)).length < quorumOf(group.members.length))
    .map(({ name }) => name);
  // A stream that no reporter holds may be served by a pod that only the plugin cannot read.
  const silent = members.find(({ id }) => !stopped.has(id) && !placement.reporters.includes(id));
  const hidden = silent
    ? ({ kind: 'unknown', cause: `${silent.name} did not list its own` } as const)
    : placement.hidden;
  const names = [...(hidden.kind === 'known' ? hidden.names : []), ...leaderless].toSorted();
  const more = names.length > mostNames ? ` and ${names.length - mostNames} more` : '';
  const shown = evidence('the store', names.slice(0, mostNames).join(', '));
  const state = text`${counted(names.length, 'stream')} offline without ${someOf(pods)}: ${shown}${more}.`;
  return [
    ...(names.length > 0 ? [found('Data', 'StreamsOffline', state, ...pods)] : []),
    ...(hidden.kind === 'unknown' ? [unnamed(hidden)] : []),
  ];
}

/** The operator reads no list of streams for a pod that is expected back, so a status cannot name them. */
export function offlineStreamsHint(
  { namespace, spec }: { readonly namespace: string; readonly spec: RaftClusterSpec },
  members: readonly MemberReport[],
  down: ReadonlyMap<string, unknown>,
): readonly Finding[] {
  if (stores[spec.store.type].data !== 'replicas' || !members.some(({ role }) => role === 'leader')) return [];
  const pods = members.flatMap(({ state, pod = '' }) => (state === 'not live' && down.has(pod) ? pod : []));
  if (pods.length === 0) return [];
  const query = step(
    { kind: 'QueryPods', namespace, store: storeWords(storeArgumentsOf(spec)) },
    { lead: 'To name them, run' },
  );
  const state = `Any streams with one or two replicas on ${someOf(pods)} are offline.`;
  return [found('Remark', 'StreamsOffline', sentences(state, query), ...pods)];
}
