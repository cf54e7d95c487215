import { findingOf } from '../../../api/advice/finding.ts';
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
import type { Context } from '../../state/context.ts';
import { leaderlessVoters } from '../../views/leaderless-voters.ts';
import type { LeaderlessVoters } from '../../views/leaderless-voters.ts';
import { desiredPods, stuckPods } from '../../views/not-running.ts';
import type { NotRunning, PodEvidence } from '../../views/not-running.ts';
import { emptyMajority, presumedVoters, startBlocker } from '../../views/presumed-voters.ts';
import type { Blocker } from '../../views/presumed-voters.ts';
import type { RaftState } from '../../views/raft-state.ts';
import { bringBackAdvice, labels, safeToScaleTo } from './bring-back.ts';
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

/** Every way back to a quorum, the safest first: repair a pod, bring back scaled-away voters, or recover from a minority. */
export function quorumLostAdvice(cluster: ClusterAssessment): Message {
  const { facts, settings, raft } = cluster.context;
  const present = leaderlessVoters(facts, settings, raft);
  if (present.voters.length === 0) return presumedLossAdvice(cluster.context);
  const voters = votersOf(present, facts, settings);
  const lost = dataLoss(voters, present.quorum, settings);
  if (lost !== undefined) return lost;
  const needed = present.quorum - (voters.length - present.missing.length);
  const candidates = voters.filter(({ isMissing, data }) => isMissing && data !== 'lost');
  // The sentence before lists the voters that are gone, and the others in groups of their own.
  const isOneGroup =
    candidates.length === present.missing.length && present.missing.every((id) => present.absentVoters.has(id));
  const must = `At least ${needed} of ${isOneGroup ? 'them' : namesOf(candidates)} must come back.`;
  const ordered = orderedReadyAdvice(voters, needed);
  const recovery = step(
    { kind: 'RecoverData', namespace: settings.namespace },
    {
      condition: 'Only if too few can return',
      lead: `recover from a minority (docs/runbooks/quorum-lost.md#recover-from-a-minority)`,
    },
  );
  const repair = downAdvice(present, needed, cluster);
  if (repair !== undefined)
    return sentences(must, withScaleUp(repair, voters, needed, cluster.context), ordered, recovery);
  const purpose = 'Enough voters still have their data';
  if (present.sealed.length >= needed) return sentences(must, ordered, `${purpose}.`, unsealStep(settings));
  const isKnown = candidates.filter(({ data }) => data === 'kept').length >= needed;
  const doubt = !isKnown && 'Cannot determine whether enough voters still have their data.';
  return sentences(must, ordered, doubt, bringBackAdvice(candidates, voters, { needed, purpose }, settings), recovery);
}

/** A scale-up takes seconds and a repair may take hours, so its command comes before those of the repair. */
function withScaleUp(repair: Message, voters: readonly Voter[], needed: number, { facts, settings }: Context): Message {
  const kept = safeToScaleTo(voters, ['kept'], facts);
  const away = kept.length >= needed ? kept : safeToScaleTo(voters, ['kept', 'unknown'], facts);
  if (away.length < needed) return repair;
  const scaleUp = bringBackAdvice(
    away,
    voters,
    { needed, purpose: `The volumes of ${namesOf(away)} predate the loss` },
    settings,
  );
  const blocked = orderedReadyAdvice(away, needed);
  if (blocked !== undefined) return sentences(repair, scaleUp, blocked);
  const down = voters.filter(({ isMissing, size }) => isMissing && !size);
  const lead = `Repair ${namesOf(down)}, or scale back up`;
  const choice = step({ kind: 'BringBackPods', namespace: settings.namespace }, { lead });
  const { steps } = findingOf({ source: 'QuorumLost', cause: 'QuorumLost', subjects: [] }, repair);
  return sentences(choice, scaleUp, ...steps);
}

/** Undefined unless it restores quorum to get the existing pods to run. */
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
  return sidecar ?? orderedStartAdvice(evidence);
}

/** Undefined unless OrderedReady keeps most pods from being created. The objects alone show that. */
export function orderedStartAdvice(evidence: PodEvidence): Message | undefined {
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

function namesOf(voters: readonly Voter[]): string {
  return voters
    .map(({ name }) => name)
    .toSorted()
    .join(', ');
}
