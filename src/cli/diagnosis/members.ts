import type { Finding } from '../../api/advice/finding.ts';
import type { Message } from '../../api/advice/message.ts';
import { step } from '../../api/advice/step.ts';
import { sentences } from '../../api/advice/text.ts';
import { placementOf } from '../../api/failure-domains.ts';
import type { Placement } from '../../api/failure-domains.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { isKnownReason } from '../../api/status-values.ts';
import type { ClusterAssessment } from '../../membership/assess/assess.ts';
import { dataPolicyOf } from '../../membership/data/policies.ts';
import { explain } from '../../membership/diagnose/advice/explain.ts';
import { desiredPodsOf, inRange, podName } from '../../membership/model/observation.ts';
import { lacksPvc } from '../../membership/plan/disruption/rollout/controller-checks.ts';
import { memberTarget } from '../../membership/state/target.ts';
import type { MemberRow } from '../../membership/status/status.ts';
import type { Snapshot } from '../kube/snapshot.ts';
import { found } from './findings.ts';

export interface MemberReport extends Placement {
  readonly name: string;
  readonly id: string;
  readonly isVoter: boolean;
  readonly role: 'leader' | 'follower' | 'voter' | 'non-voter';
  /** Absent if the member belongs to none of the StatefulSets. */
  readonly pod?: string;
  readonly podStatus: string;
  /**
   * - `dead`: its pod was scaled away and is gone.
   * - `not live`: it responds without following the leader, or its desired pod does not exist or does not run.
   * - `responding`: it responds, but no single leader is verified.
   * - `sealed`: it responds that it is sealed.
   * - `unknown`: its pod exists and was not reached, or it has no known pod, or it may run elsewhere.
   */
  readonly state: 'live' | 'dead' | 'not live' | 'responding' | 'sealed' | 'unknown';
  /** Absent if the member did not report it. */
  readonly version?: string;
  /** What is wrong with streams on this live member, such as `NotCurrent`. */
  readonly replicaProblem?: string;
  /** Whether its pod has an older template than the StatefulSet. Absent without a pod, or until that is known. */
  readonly isOutdated?: boolean;
  /** The member's reason in the status. Set only in a report on a RaftCluster. */
  readonly reason?: string;
}

/**
 * What the pod of a member that is not live says about itself. With `view` it takes part in Raft, and with `not live` it says why
 * it does not. `down` is what Kubernetes says about that pod. With `elsewhere` it has no pod, but was heard without one.
 */
export type Response = 'view' | 'sealed' | 'not live' | 'down' | 'elsewhere' | 'none';

/** With these reasons, an absent pod does not show that the member is dead. */
const inconclusiveReasons: ReadonlySet<string> = new Set([
  'IdentityAmbiguous',
  'StillAlive',
  'Hibernating',
  'TargetReplaced',
]);

/** Combines a member's status row with its current pod. */
export function memberReport(
  row: MemberRow,
  status: RaftClusterStatus,
  snapshot: Snapshot,
  response: Response,
): MemberReport {
  const { id, name = id, statefulSet, ordinal, version, replicaProblem } = row;
  const pod = statefulSet === undefined || ordinal === undefined ? undefined : podName(statefulSet, ordinal);
  const { podStatus, state } = stateOf(row, status, snapshot, response);
  const isVoter = row.suffrage === 'Voter';
  const liveRole = [id, name].includes(status.leader ?? '') ? 'leader' : 'follower';
  const voterRole = state === 'live' ? liveRole : 'voter';
  const isOutdated = isPodOutdated(pod ?? '', snapshot);
  return {
    name,
    id,
    isVoter,
    role: isVoter ? voterRole : 'non-voter',
    ...(pod && { pod }),
    podStatus,
    state,
    ...(version !== undefined && !['scaled away', 'missing'].includes(podStatus) && { version }),
    ...(replicaProblem !== undefined && state === 'live' && { replicaProblem }),
    ...(isOutdated !== undefined && { isOutdated }),
    ...placementOf(snapshot.pods.get(pod ?? '')),
  };
}

/** A desired pod that runs no known member. */
export type OtherPod = Pick<MemberReport, 'name' | 'podStatus' | 'isOutdated' | keyof Placement>;

export function otherPodsOf(members: readonly MemberReport[], snapshot: Snapshot): readonly OtherPod[] {
  const names = [...snapshot.sets.values()].flatMap(desiredPodsOf);
  return names
    .filter((name) => !members.some(({ pod }) => pod === name))
    .map((name) => {
      const [pod, isOutdated] = [snapshot.pods.get(name), isPodOutdated(name, snapshot)];
      return {
        name,
        podStatus: pod?.phase ?? 'missing',
        ...(isOutdated !== undefined && { isOutdated }),
        ...placementOf(pod),
      };
    });
}

/** Leaves out the pods whose members have responded nevertheless. */
export function withoutResponders<T>(
  byPod: ReadonlyMap<string, T>,
  members: readonly MemberReport[],
): ReadonlyMap<string, T> {
  return new Map([...byPod].filter(([pod]) => !members.some((member) => member.pod === pod && responds(member))));
}

/** Whether the member responds, with or without a leader. */
export function responds({ state }: Pick<MemberReport, 'state'>): boolean {
  return state === 'live' || state === 'responding';
}

/** Undefined without such a pod, and until the StatefulSet controller has seen the latest template. */
function isPodOutdated(name: string, { sets, pods }: Snapshot): boolean | undefined {
  const pod = pods.get(name);
  const set = sets.get(pod?.ownerName ?? '');
  if (pod?.revision === undefined || set?.revision === undefined || set.observedGeneration < set.generation)
    return undefined;
  return pod.revision !== set.revision;
}

/** One for each StatefulSet with outdated pods, which need not be members. */
export function outdatedFindings(snapshot: Snapshot): readonly Finding[] {
  return [...snapshot.sets.values()].flatMap((statefulSet) => {
    const { name: set, strategy } = statefulSet;
    const pods = [...snapshot.pods.values()].filter(
      ({ name, ownerName }) => ownerName === set && isPodOutdated(name, snapshot),
    );
    if (pods.length === 0) return [];
    const names = pods.map(({ name }) => name);
    const isStuck = pods.some((pod) => lacksPvc(pod, statefulSet));
    const why = strategy === 'OnDelete' ? 'With OnDelete' : 'They lack a new PVC, so without the disruption guard';
    const restart = step(
      { kind: 'RestartOutdated', namespace: snapshot.namespace, statefulSet: set },
      { lead: `${why} they stay until you run:`, form: 'bare', tail: '' },
    );
    const message = sentences(`Outdated: ${names.join(', ')}.`, (strategy === 'OnDelete' || isStuck) && restart);
    return found('Remark', 'PodsOutdated', message, ...names);
  });
}

function stateOf(
  { statefulSet = '', ordinal, live, reason }: MemberRow,
  status: RaftClusterStatus,
  { sets, pods }: Snapshot,
  response: Response,
): Pick<MemberReport, 'podStatus' | 'state'> {
  const set = sets.get(statefulSet);
  // Without a leader, `live` in a status only means that the member responds.
  const ifLive = status.leader === undefined ? 'responding' : 'live';
  if (!set || ordinal === undefined) return { podStatus: '-', state: live ? ifLive : 'unknown' };
  const pod = pods.get(podName(set.name, ordinal));
  if (pod) {
    if (!live && response === 'down') return { podStatus: pod.phase, state: 'not live' };
    if (!live && response === 'view')
      return { podStatus: pod.phase, state: status.leader === undefined ? 'responding' : 'not live' };
    const isAssessed = response === 'sealed' || (response === 'not live' && status.liveVoters !== undefined);
    return { podStatus: pod.phase, state: live ? ifLive : isAssessed ? response : 'unknown' };
  }
  if (inRange(set, ordinal)) return { podStatus: 'missing', state: 'not live' };
  // A StatefulSet without pods cannot confirm its member IDs, and has no pod that could own this one either.
  const isMisread = reason === 'IdentityMismatch' && set.statusReplicas > 0;
  // Only the leader knows which members run, so with a leader elsewhere any of them may be there too.
  const mayRunElsewhere =
    response === 'elsewhere' || (status.conditions ?? []).some((each) => each.reason === 'LeaderUnmanaged');
  const isInconclusive = inconclusiveReasons.has(reason) || !isKnownReason(reason) || isMisread || mayRunElsewhere;
  return { podStatus: 'scaled away', state: isInconclusive ? 'unknown' : 'dead' };
}

/** One message for each of these members whose removal or scale-down could lose data, according to the operator's data check. */
export function dataRisks(
  members: readonly MemberReport[],
  risk: 'removalRisk' | 'scaleDownRisk',
  cluster: ClusterAssessment,
): readonly (readonly [name: string, message: Message])[] {
  const { context } = cluster;
  const { facts, settings, raft } = context;
  const policy = dataPolicyOf(context);
  return members.toSorted(byName).flatMap(({ id, name }) => {
    const member = raft.configuration.find((each) => each.id === id);
    const target = member && memberTarget(member, facts, settings);
    const message = target && (policy[risk](target, context) ?? policy.removalWarning(target, context));
    return message === undefined ? [] : [[name, explain(message, cluster)] as const];
  });
}

export function byName(a: MemberReport, b: MemberReport): number {
  return a.name.localeCompare(b.name, 'en', { numeric: true });
}
