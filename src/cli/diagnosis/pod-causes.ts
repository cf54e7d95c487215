/** What a direct query says about each pod that returned no view, and about each member that is not live. */
import type { Finding } from '../../api/advice/finding.ts';
import { evidence, text } from '../../api/advice/text.ts';
import type { ClusterAssessment } from '../../membership/assess/assess.ts';
import { whyNotLive } from '../../membership/assess/member-liveness.ts';
import { withAdvice } from '../../membership/diagnose/advice/driver-facts.ts';
import { withStuckPodAdvice } from '../../membership/diagnose/guard/stuck-pod.ts';
import { memberAdvice } from '../../membership/diagnose/pods/member.ts';
import { sidecarAdvice } from '../../membership/diagnose/pods/not-running.ts';
import { waitingScriptAdvice } from '../../membership/diagnose/pods/start-script.ts';
import { showsContact } from '../../membership/state/signs-of-life.ts';
import type { MemberRow } from '../../membership/status/status.ts';
import { hasUnknownPod } from '../../membership/views/anonymous-members.ts';
import type { Inspection } from '../inspect/inspect.ts';
import { found, inNameOrder, merged, orNoStep, withoutDetails, withoutNeedlessLabel } from './findings.ts';
import type { ReportFinding } from './findings.ts';
import type { MemberReport } from './members.ts';
import { unknownPodFinding } from './vault-setup.ts';

interface Known {
  readonly members: readonly MemberReport[];
  /** What Kubernetes reports about these pods is a better cause than the error of the query. */
  readonly down: ReadonlyMap<string, unknown>;
  readonly elsewhere: ReadonlyMap<string, string>;
  /** The pods whose errors other findings explain. */
  readonly explained: ReadonlySet<string>;
}

/** One finding for each distinct reason. */
export function podCauses(inspection: Inspection, known: Known): readonly ReportFinding[] {
  const { members, down, elsewhere, explained } = known;
  const { context, unreached } = inspection;
  const { raft } = context;
  const causes = new Map<string, Finding>();
  for (const [pod, { result }] of raft.newest) {
    if (result.kind === 'view' || down.has(pod) || (explained.has(pod) && !unreached.has(pod))) continue;
    // The source names no pod, so that pods with the same error share a line.
    const isOwnError = result.kind === 'failed' && result.isOwnMessage === true;
    const words = isOwnError ? result.message : evidence('the pod', result.message);
    const error = text`${words}${/[.?!]$/.test(result.message) ? '' : '.'}`;
    const cause = result.kind === 'failed' && result.failure === 'leaderless' ? 'NoLeader' : 'PodUnread';
    causes.set(
      pod,
      found('Pod', cause, unreached.get(pod) ?? withAdvice(error, result.fact, context.settings.namespace), pod),
    );
  }
  for (const member of raft.configuration) {
    const { name, pod, state } = members.find(({ id }) => id === member.id) ?? {};
    if (name === undefined || state === 'live' || state === 'dead' || causes.has(pod ?? name) || down.has(pod ?? ''))
      continue;
    const why = pod === undefined ? 'belongs to none of these StatefulSets' : whyNotLive(member, context);
    const ofElsewhere = state === 'unknown' ? elsewhere.get(member.id) : undefined;
    if (ofElsewhere !== undefined)
      causes.set(name, orNoStep(found('Pod', 'MemberElsewhere', ofElsewhere, name), outOfSight));
    else if (hasUnknownPod(member)) causes.set(name, unknownPodFinding(member, name, inspection));
    else if (why !== undefined) {
      const finding = found('Pod', 'MemberNotLive', text`The member ${why}.`, name);
      causes.set(name, pod === undefined ? orNoStep(finding, outOfSight) : finding);
    }
  }
  return merged(causes);
}

const outOfSight = 'The plugin cannot check a member that has no pod here.';

/** By ID, why each member without a pod may run all the same. */
export function runningElsewhere(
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

/** What the operator would advise for each member that is not live, or whose sidecar fails. A tunnel that failed says nothing about its member. */
export function repairs(
  { unreached }: Inspection,
  cluster: ClusterAssessment,
  down: Known['down'],
): readonly ReportFinding[] {
  const entries = cluster.assessments.flatMap((assessment) => {
    const { name, pod = name, podOrdinal } = assessment.target;
    const isAssessed = !assessment.live && (down.has(pod) || !unreached.has(pod));
    const waiting = !assessment.live && podOrdinal ? waitingScriptAdvice(podOrdinal, cluster.context) : undefined;
    const advice = isAssessed ? memberAdvice(assessment, cluster) : (sidecarAdvice(pod, cluster.context) ?? waiting);
    if (advice === undefined) return [];
    const message = withStuckPodAdvice(withoutDetails(advice), pod, cluster.context);
    return [[pod, found('Member', assessment.refusal.reason, message, pod)] as const];
  });
  return merged(inNameOrder(entries)).map(withoutNeedlessLabel);
}
