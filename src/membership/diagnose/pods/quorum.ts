import { diagnosed } from '../../../api/advice/message.ts';
import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import type { Step } from '../../../api/advice/step.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import { someOf } from '../../../api/text.ts';
import type { ClusterAssessment } from '../../assess/assess.ts';
import type { Facts } from '../../model/observation.ts';
import { longestLockout, longestLoginPause } from '../../model/settings.ts';
import type { Settings } from '../../model/settings.ts';
import { leaderlessVoters } from '../../views/leaderless-voters.ts';
import type { LeaderlessVoters } from '../../views/leaderless-voters.ts';
import { desiredPods, stuckPods } from '../../views/not-running.ts';
import type { NotRunning, PodEvidence } from '../../views/not-running.ts';
import { emptyMajority, presumedVoters, startBlocker } from '../../views/presumed-voters.ts';
import type { Blocker } from '../../views/presumed-voters.ts';
import type { RaftState } from '../../views/raft-state.ts';
import { notRunningAdvice, sidecarAdvice } from './not-running.ts';
import { opening, revertAdvice, unhangStep } from './repair.ts';
import type { Opening } from './repair.ts';
import { votersOf } from './voters.ts';
import type { Voter } from './voters.ts';

const runbook = 'docs/runbooks/quorum-lost.md';
const parallelGuide = 'docs/runbooks/quorum-lost.md#if-no-pod-is-created';

/** Says when the operator notices corrected credentials, and how to make it retry at once. */
export function lockoutAdvice({ cluster }: Facts, settings: Settings): Message {
  const [delay, purpose] = settings.logsIn
    ? [`retries the login within ${(longestLoginPause + longestLockout(settings)) / 1000}s`, 'To retry now']
    : [`re-reads the Secrets within ${longestLockout(settings) / 1000}s`, 'To re-read them now'];
  const reconcile = step(
    { kind: 'Reconcile', namespace: settings.namespace, raftCluster: cluster.name },
    { lead: `${purpose}, run:`, form: 'bare', tail: '' },
  );
  return text`The operator ${delay}. ${reconcile}`;
}

/**
 * How to recover from a lost quorum, by how many voters still have their data: a quorum, a minority or none. Empty pods
 * can start a second cluster, so scaling up is advised only for volumes that predate the loss, or on that condition.
 */
export function quorumLostAdvice(cluster: ClusterAssessment): Message {
  const { facts, settings, raft } = cluster.context;
  const present = leaderlessVoters(facts, settings, raft);
  if (present.voters.length === 0) return presumedLossAdvice(cluster.context);
  const voters = votersOf(present, facts, settings);
  const lost = dataLoss(voters, present.quorum, settings);
  if (lost !== undefined) return lost;
  const needed = present.quorum - (voters.length - present.missing.length);
  const down = downAdvice(present, needed, cluster);
  const must = sentences(`At least ${needed} of them must come back.`, down, orderedReadyAdvice(voters, needed));
  if (down !== undefined) return must;
  const kept = voters.filter(({ data }) => data === 'kept');
  if (kept.length >= present.quorum) {
    const enough = 'Enough voters still have their data';
    return present.sealed.length >= needed
      ? sentences(must, `${enough}.`, unsealStep(settings))
      : sentences(must, restore(kept, voters, needed, { purpose: enough }, settings));
  }
  const unknown = voters.filter(({ data }) => data === 'unknown');
  const check = step(
    { kind: 'ListPvcs', namespace: settings.namespace },
    {
      lead: `Check that the volumes of ${labels(unknown)} predate the loss`,
      form: 'parentheses',
      tail: `. If not, do not start their pods, and follow ${runbook}.`,
    },
  );
  const then = restore([...kept, ...unknown], voters, needed, { condition: 'Only if they do' }, settings);
  return sentences(must, 'Cannot determine whether enough voters still have their data.', check, then);
}

/** Pods that exist have their volumes, so nothing more than getting them to run is advised if that restores quorum. */
function downAdvice(present: LeaderlessVoters, needed: number, cluster: ClusterAssessment): Message | undefined {
  const { context } = cluster;
  const { notRunning, silent, sealed, missing } = present;
  const stuck = [...notRunning.values()]
    .filter(({ isStuck }) => isStuck)
    .toSorted((a, b) => a.pod.localeCompare(b.pod, 'en'));
  // A pod that crashed before may only be between two crashes.
  const hung = missing.flatMap((id) => silent.get(id) ?? []).filter(({ crashLooping }) => crashLooping !== true);
  if (notRunning.size + hung.length + sealed.length < needed || sealed.length >= needed) return undefined;
  const [firstStuck] = stuck;
  if (firstStuck) return startAdvice(firstStuck, context);
  const names = hung.map(({ name }) => name).toSorted();
  const [firstHung] = names;
  if (firstHung === undefined) return undefined;
  const check = step(
    { kind: 'ShowLog', namespace: context.settings.namespace, pods: [firstHung] },
    { lead: 'Keep their PVCs, and check their nodes, the network and' },
  );
  const sidecar = firstSidecarAdvice(names, context);
  const state = `Pods that run but do not respond may hang or be cut off: ${someOf(names)}.`;
  return sentences(text`${diagnosed('PodSilent', names)}${state}`, sidecar, unhangStep(names, cluster), check);
}

function firstSidecarAdvice(pods: readonly string[], evidence: PodEvidence): Message | undefined {
  return pods.map((pod) => sidecarAdvice(pod, evidence)).find((advice) => advice !== undefined);
}

function startAdvice(pod: NotRunning, evidence: PodEvidence): Message {
  return sentences(
    'Get the pods running again.',
    notRunningAdvice(pod, 'To see why they fail, run', evidence),
    revertAdvice(pod, evidence),
    `Keep their PVCs: pods on empty volumes can form a second cluster (${runbook}).`,
  );
}

function presumedLossAdvice(evidence: PodEvidence): Message {
  const { settings } = evidence;
  const others = emptyMajority(evidence)?.others;
  if (!others)
    return sentences(presumedVoters(evidence).sealed.length > 0 && unsealStep(settings), podAdvice(evidence));
  const state = `Only ${someOf(others)} may still have the data. Do not delete or restart a pod, or initialize an empty one.`;
  const recovery = step(
    { kind: 'RecoverData', namespace: settings.namespace },
    {
      condition: 'If the empty pods were voters, and you cannot reattach their old volumes',
      lead: `recover from ${someOf(others)} (${runbook})`,
    },
  );
  return text`${diagnosed('VolumesLost')}${state} ${recovery}`;
}

function unsealStep({ namespace }: Settings): Step {
  return step({ kind: 'UnsealPods', namespace }, { lead: 'Unseal the sealed pods' });
}

/** What to do about pods that Kubernetes does not run or create, whether or not the voters are known. */
export function podAdvice(evidence: PodEvidence): Message | undefined {
  const [stuck] = stuckPods(evidence);
  if (stuck) return startAdvice(stuck, evidence);
  const sidecar = firstSidecarAdvice(desiredPods(evidence), evidence);
  if (sidecar !== undefined) return sidecar;
  const blocker = startBlocker(evidence);
  const lead = 'the store never starts: recreate the StatefulSet';
  return blocker && blockerAdvice(blocker, { condition: 'If the readiness probe needs quorum' }, lead);
}

/** Advice for an unverified loss, as when empty pods crash-loop. Undefined unless the volumes rule out a quorum. */
export function dataLossAdvice(facts: Facts, settings: Settings, raft: RaftState): Message | undefined {
  const present = leaderlessVoters(facts, settings, raft);
  return present.voters.length > 0 ? dataLoss(votersOf(present, facts, settings), present.quorum, settings) : undefined;
}

function dataLoss(voters: readonly Voter[], quorum: number, { namespace }: Settings): Message | undefined {
  const left = voters.filter(({ data }) => data !== 'lost');
  if (left.length >= quorum) return undefined;
  const lost = voters.filter(({ data }) => data === 'lost');
  const cause = lost.some(({ isEmpty }) => isEmpty)
    ? `the volumes of ${labels(lost)} were emptied or replaced`
    : `the PVCs of ${labels(lost)} were deleted or replaced`;
  const some = left.some(({ data }) => data === 'kept') ? 'Only' : 'At most';
  const [state, remedy] =
    left.length === 0
      ? [`No voter still has its data: ${cause}.`, 'restore a backup']
      : [
          `${some} a minority of the voters still has its data: ${cause}. Do not scale up or restart a pod, because empty ` +
            'pods can form a second cluster.',
          `recover from ${labels(left)}`,
        ];
  const recovery = step(
    { kind: 'RecoverData', namespace },
    { condition: 'Unless you can reattach those volumes', lead: `${remedy} (${runbook})` },
  );
  return text`${diagnosed('VolumesLost')}${state} ${recovery}`;
}

/** A readiness probe that needs quorum deadlocks with OrderedReady. Undefined if enough voters can return regardless. */
function orderedReadyAdvice(voters: readonly Voter[], needed: number): Message | undefined {
  const missing = voters.filter(({ isMissing, data }) => isMissing && data !== 'lost');
  const blockers = missing.flatMap(({ blocker }) => blocker ?? []);
  const [first] = blockers;
  if (first === undefined || missing.length - blockers.length >= needed) return undefined;
  return blockerAdvice(first, { purpose: 'To start the missing pods' }, 'you must also recreate it');
}

function blockerAdvice({ set, pod }: Blocker, when: Opening, recreate: string): Message {
  const state = `StatefulSet ${set} creates no pod while ${pod} is not Ready (podManagementPolicy: OrderedReady).`;
  const wording = opening(when, `${recreate} as Parallel (${parallelGuide})`);
  return text`${diagnosed('PodsNotCreated', [set])}${state} ${step({ kind: 'RecreateAsParallel', statefulSet: set }, wording)}`;
}

/** How to bring back the missing voters among `usable`. */
function restore(
  usable: readonly Voter[],
  all: readonly Voter[],
  needed: number,
  when: Opening,
  { namespace }: Settings,
): Message {
  // A condition refers to the check before it, so a screen shows both or neither.
  const wording = (lead: string) =>
    'purpose' in when ? opening(when, `so ${lead}`) : ({ ...opening(when, lead), isSequel: true } as const);
  const missing = usable.filter(({ isMissing }) => isMissing);
  const restoring = missing.flatMap(({ size }) => size ?? []);
  if (restoring.length < needed)
    return text`${step({ kind: 'BringBackPods', namespace }, wording(`bring back the pods of ${labels(missing)}`))}`;
  const sizes = [...Map.groupBy(restoring, ({ set }) => set)].map(([set, own]) => ({
    set,
    replicas: Math.max(...own.map(({ replicas }) => replicas)),
  }));
  const others = all.filter(
    (voter) =>
      !usable.includes(voter) &&
      sizes.some(({ set, replicas }) => voter.size?.set === set && voter.size.replicas < replicas),
  );
  const first =
    others.length > 0
      ? `first make sure that ${labels(others)} cannot start a new cluster on an empty volume. Then `
      : '';
  const steps = sizes.map(({ set, replicas }, index) =>
    step(
      { kind: 'ScaleStatefulSet', namespace, statefulSet: set, replicas },
      {
        ...(index === 0 ? wording(`${first}run:`) : { lead: '', isSequel: true }),
        form: 'bare',
        tail: index < sizes.length - 1 ? ';' : '',
      },
      // A pod on an empty volume can start a second cluster.
      'condition' in when || others.length > 0 ? 'MayLoseData' : 'Changes',
    ),
  );
  return sentences(...steps);
}

function labels(voters: readonly Voter[]): string {
  return voters
    .map(({ label }) => label)
    .toSorted()
    .join(', ');
}
