import { requestCommand } from '../../api/annotations.ts';
import { sh } from '../../api/shell.ts';
import { someOf } from '../../api/text.ts';
import { longestLockout, longestLoginPause } from '../model/settings.ts';
import type { Settings } from '../model/settings.ts';
import { labelIn, nameOf, podOrdinalOf } from '../model/identity.ts';
import { desiredPodsOf, inRange, isCrashLooping, podName } from '../model/observation.ts';
import type { Facts, PodOrdinal } from '../model/observation.ts';
import { outageStart } from '../model/stored-conditions.ts';
import type { Context } from '../state/context.ts';
import { leaderlessVoters } from '../views/no-leader.ts';
import type { LeaderlessVoters } from '../views/no-leader.ts';
import { detailsCommand, stuckPods } from '../views/not-running.ts';
import type { NotRunning, PodEvidence } from '../views/not-running.ts';
import { presumedVoters, startBlocker } from '../views/presumed-voters.ts';
import type { Blocker } from '../views/presumed-voters.ts';
import type { RaftState } from '../views/raft-state.ts';
import { volumeOf } from '../views/volumes.ts';
import { revertAdvice, unhangAdvice } from './repair-advice.ts';

const runbook = 'docs/runbooks/quorum-lost.md';
const parallelGuide = 'docs/runbooks/quorum-lost.md#if-no-pod-is-created';

/** Says when the operator notices corrected credentials, and how to make it retry at once. */
export function lockoutAdvice({ cluster }: Facts, settings: Settings): string {
  const retry = settings.logsIn
    ? `The operator retries the login within ${(longestLoginPause + longestLockout(settings)) / 1000}s. To retry now`
    : `The operator re-reads the Secrets within ${longestLockout(settings) / 1000}s. To re-read them now`;
  return `${retry}, run: ${requestCommand(cluster, settings.namespace)}`;
}

type Inputs = Pick<Context, 'facts' | 'settings' | 'raft' | 'state'>;

interface Voter {
  readonly label: string;
  /** Whether it still has its data. */
  readonly data: 'kept' | 'lost' | 'unknown';
  readonly isMissing: boolean;
  /** The StatefulSet and the replica count that would restore its pod. */
  readonly step: { readonly set: string; readonly replicas: number } | undefined;
  /** The earlier pod that must be Ready before the StatefulSet creates this voter's pod. */
  readonly blocker: Blocker | undefined;
}

/**
 * How to recover from a lost quorum, by how many voters still have their data: a quorum, a minority or none. Empty pods
 * can start a second cluster, so scaling up is advised only for volumes that predate the loss, or on that condition.
 */
export function quorumLostAdvice(context: Inputs): string {
  const { facts, settings, raft } = context;
  const present = leaderlessVoters(facts, settings, raft);
  if (present.voters.length === 0) return presumedLossAdvice(context);
  const voters = votersOf(present, facts, settings);
  const lost = dataLoss(voters, present.quorum);
  if (lost !== undefined) return lost;
  const needed = present.quorum - (voters.length - present.missing.length);
  const down = downAdvice(present, needed, context);
  const must = `At least ${needed} of them must come back.${down ?? ''}${orderedReadyAdvice(voters, needed)}`;
  if (down !== undefined) return must;
  const kept = voters.filter(({ data }) => data === 'kept');
  if (kept.length >= present.quorum) {
    const action =
      present.sealed.length >= needed ? '. Unseal the sealed pods.' : `, so ${restart(kept, voters, needed, settings)}`;
    return `${must} Enough voters still have their data${action}`;
  }
  const unknown = voters.filter(({ data }) => data === 'unknown');
  return (
    `${must} Cannot determine whether enough voters still have their data. Check that the volumes of ${labels(unknown)} ` +
    `predate the loss (${sh`kubectl get pvc -n ${settings.namespace}`}). If not, do not start their pods, and follow ${runbook}. ` +
    `Only if they do, ${restart([...kept, ...unknown], voters, needed, settings)}`
  );
}

/** Pods that exist have their volumes, so nothing more than getting them to run is advised if that restores quorum. */
function downAdvice(present: LeaderlessVoters, needed: number, context: Inputs): string | undefined {
  const { notRunning, silent, sealed, missing } = present;
  const stuck = [...notRunning.values()]
    .filter(({ isStuck }) => isStuck)
    .toSorted((a, b) => a.pod.localeCompare(b.pod, 'en'));
  // A pod that crashed before may only be between two crashes.
  const hung = missing.flatMap((id) => silent.get(id) ?? []).filter(({ crashLooping }) => crashLooping !== true);
  if (notRunning.size + hung.length + sealed.length < needed || sealed.length >= needed) return undefined;
  const [firstStuck] = stuck;
  if (firstStuck) return ` ${startAdvice(firstStuck, context)}`;
  const names = hung.map(({ name }) => name).toSorted();
  const [firstHung] = names;
  if (firstHung === undefined) return undefined;
  const logs = sh`kubectl logs -n ${context.settings.namespace} ${firstHung}`;
  const check = `Keep their PVCs, and check their nodes, the network and \`${logs}\`.`;
  const advice = [unhangAdvice(names, context), check].filter(Boolean).join(' ');
  return ` Pods that run but do not respond may hang or be cut off: ${someOf(names)}. ${advice}`;
}

function startAdvice(pod: NotRunning, evidence: PodEvidence): string {
  const revert = revertAdvice(pod, evidence);
  return (
    `Get the pods running again. To see why they fail, run \`${detailsCommand(pod, evidence.settings)}\`. ` +
    (revert === undefined ? '' : `${revert} `) +
    `Keep their PVCs: pods on empty volumes can form a second cluster (${runbook}).`
  );
}

function presumedLossAdvice(evidence: PodEvidence): string {
  const unseal = presumedVoters(evidence).sealed.length > 0 ? 'Unseal the sealed pods.' : undefined;
  return [unseal, podAdvice(evidence)].filter(Boolean).join(' ');
}

/** What to do about pods that Kubernetes does not run or create, whether or not the voters are known. */
export function podAdvice(evidence: PodEvidence): string | undefined {
  const [stuck] = stuckPods(evidence);
  if (stuck) return startAdvice(stuck, evidence);
  const blocker = startBlocker(evidence);
  return (
    blocker &&
    `${describeBlocker(blocker)} If the readiness probe needs quorum, the store never starts: recreate the StatefulSet ` +
      `as Parallel (${parallelGuide}).`
  );
}

/** Advice for an unverified loss, as when empty pods crash-loop. Undefined unless the volumes rule out a quorum. */
export function dataLossAdvice(facts: Facts, settings: Settings, raft: RaftState): string | undefined {
  const present = leaderlessVoters(facts, settings, raft);
  return present.voters.length > 0 ? dataLoss(votersOf(present, facts, settings), present.quorum) : undefined;
}

function dataLoss(voters: readonly Voter[], quorum: number): string | undefined {
  const left = voters.filter(({ data }) => data !== 'lost');
  if (left.length >= quorum) return undefined;
  const cause = `the PVCs of ${labels(voters.filter(({ data }) => data === 'lost'))} were deleted or replaced`;
  const unless = 'Unless you can reattach those volumes';
  if (left.length === 0) return `No voter still has its data: ${cause}. ${unless}, restore a backup (${runbook}).`;
  const some = left.some(({ data }) => data === 'kept') ? 'Only' : 'At most';
  return (
    `${some} a minority of the voters still has its data: ${cause}. Do not scale up or restart a pod, because empty pods ` +
    `can form a second cluster. ${unless}, recover from ${labels(left)} (${runbook}).`
  );
}

/** A readiness probe that needs quorum deadlocks with OrderedReady. Empty if enough voters can return regardless. */
function orderedReadyAdvice(voters: readonly Voter[], needed: number): string {
  const missing = voters.filter(({ isMissing, data }) => isMissing && data !== 'lost');
  const blockers = missing.flatMap(({ blocker }) => blocker ?? []);
  const [first] = blockers;
  if (first === undefined || missing.length - blockers.length >= needed) return '';
  return ` ${describeBlocker(first)} To start the missing pods, you must also recreate it as Parallel (${parallelGuide}).`;
}

function describeBlocker({ set, pod }: Blocker): string {
  return `StatefulSet ${set} creates no pod while ${pod} is not Ready (podManagementPolicy: OrderedReady).`;
}

/** How to bring back the missing voters among `usable`, as the end of a sentence. */
function restart(usable: readonly Voter[], all: readonly Voter[], needed: number, { namespace }: Settings): string {
  const missing = usable.filter(({ isMissing }) => isMissing);
  const steps = missing.flatMap(({ step }) => step ?? []);
  if (steps.length < needed) return `bring back the pods of ${labels(missing)}.`;
  const sizes = [...Map.groupBy(steps, ({ set }) => set)].map(([set, own]) => ({
    set,
    replicas: Math.max(...own.map(({ replicas }) => replicas)),
  }));
  const others = all.filter(
    (voter) =>
      !usable.includes(voter) &&
      sizes.some(({ set, replicas }) => voter.step?.set === set && voter.step.replicas < replicas),
  );
  const first =
    others.length > 0
      ? `first make sure that ${labels(others)} cannot start a new cluster on an empty volume. Then `
      : '';
  const commands = sizes.map(
    ({ set, replicas }) => sh`kubectl scale statefulset/${set} -n ${namespace} --replicas=${replicas}`,
  );
  return `${first}run: ${commands.join('; ')}`;
}

function votersOf(present: LeaderlessVoters, facts: Facts, settings: Settings): readonly Voter[] {
  const { configuration, responding, sealed, missing, absentVoters, isShown } = present;
  // A loss that the operator did not witness has no date. A store without terms lists its voters only while it has a leader.
  const isWitnessed =
    facts.cluster.status.term !== undefined || (!isShown && !settings.store.capabilities.idBoundToVolume);
  const lostAt = isWitnessed ? outageStart(facts) : undefined;
  return present.voters.map((id): Voter => {
    const name = nameOf(id, configuration);
    const podOrdinal = podOrdinalOf(name, settings);
    const volume = responding.includes(id) ? 'kept' : volumeOf({ id, name }, lostAt, facts, settings);
    // The volume of a crash-looping pod may have been replaced before the operator saw the loss.
    const isCrashing =
      podOrdinal !== undefined &&
      !responding.includes(id) &&
      isCrashLooping(podName(podOrdinal.set, podOrdinal.ordinal), facts);
    const hasData = sealed.includes(id) || (volume === 'kept' && !isCrashing);
    return {
      label: labelIn(configuration, id),
      data: hasData ? 'kept' : volume === 'deleted' || volume === 'replaced' ? 'lost' : 'unknown',
      isMissing: missing.includes(id),
      step: absentVoters.has(id) ? stepFor(podOrdinal, facts) : undefined,
      blocker: absentVoters.has(id) ? blockerOf(podOrdinal, facts) : undefined,
    };
  });
}

/** Undefined if no replica count restores the pod, or it is desired already. */
function stepFor(podOrdinal: PodOrdinal | undefined, facts: Facts): Voter['step'] {
  const set = podOrdinal && facts.sets.get(podOrdinal.set);
  if (!podOrdinal || set === undefined || set === 'absent' || set.deleting) return undefined;
  if (inRange(set, podOrdinal.ordinal) || podOrdinal.ordinal < set.start) return undefined;
  return { set: set.name, replicas: podOrdinal.ordinal - set.start + 1 };
}

function blockerOf(podOrdinal: PodOrdinal | undefined, { sets, pods }: Facts): Voter['blocker'] {
  const set = podOrdinal && sets.get(podOrdinal.set);
  if (!podOrdinal || typeof set !== 'object' || set.isParallel === true) return undefined;
  const pod = desiredPodsOf(set).find((name, index) => {
    const found = pods.get(name);
    return set.start + index < podOrdinal.ordinal && typeof found === 'object' && found.ready === false;
  });
  return pod === undefined ? undefined : { set: set.name, pod };
}

function labels(voters: readonly Voter[]): string {
  return voters
    .map(({ label }) => label)
    .toSorted()
    .join(', ');
}
