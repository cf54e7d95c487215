import { labelOf } from '../../api/label.ts';
import { formatMilliTime } from '../../ports/wall-time.ts';
import { budget } from '../checks/pace-checks.ts';
import type { Target } from '../state/target.ts';
import { inRange, podName } from '../model/observation.ts';
import type { CountedView } from '../views/leadership.ts';
import { leavingPod } from '../state/leaving.ts';
import { lastPodOf, obstacleTo, obstacleToAdmission, obstacleToRequest } from './obstacles.ts';
import type { Obstacle, Scene } from './obstacles.ts';
import { oldClaims } from './old-claims.ts';
import { peerUrlOf } from './peer-url.ts';
import { obstacleToVote } from './vote.ts';
import type { Assessment } from '../assess/assessment.ts';
import type { AddLearner, PromoteLearner } from '../model/action.ts';
import type { SizeRecord } from '../model/records.ts';
import { recipient } from '../views/leadership.ts';

/** What a pod of a set, or the next one, needs on its way to a vote, where the operator adds members. */
export type Newcomer =
  | { readonly kind: 'admission'; readonly action: AddLearner | PromoteLearner }
  /** It did not start: its place is taken back. */
  | { readonly kind: 'vote'; readonly vote: Target }
  /** Its place was taken back: the pod goes, to come anew. */
  | { readonly kind: 'pod' }
  | { readonly kind: 'none'; readonly obstacle: Obstacle };

/** So long a pod may take to start for the first time. Milliseconds. */
const startPatience = 600_000;

/** Undefined: nobody is to be admitted before the size changes, or others add the members. */
export function newcomerTo(wanted: number, scene: Scene): Newcomer | undefined {
  const { context, set, assessments } = scene;
  const { settings, facts, traits, state, judgement } = context;
  const { admitting: leader } = state;
  const isOurs = settings.size?.addsMembers === true && traits.admits === true;
  if (!isOurs || wanted < set.replicas || !leader) return undefined;
  const members = assessments.flatMap((assessment) => {
    const { place } = assessment.target;
    const isWanted = place?.set === set.name && inRange(set, place.ordinal);
    return isWanted ? { ...assessment, pod: podName(place.set, place.ordinal) } : [];
  });
  const learner = members.find(({ suffrage }) => suffrage !== 'Voter');
  if (learner)
    return judgement.live.has(learner.target.id) ? promoted(learner, leader, scene) : awaited(learner, scene);
  for (let ordinal = set.start; ordinal < set.start + set.replicas; ordinal++) {
    const pod = podName(set.name, ordinal);
    if (members.some((member) => member.pod === pod)) continue;
    if (pod === leavingPod(facts, settings)) return { kind: 'pod' };
    return announced(pod, set.replicas, leader, scene);
  }
  const next = podName(set.name, set.start + set.replicas);
  const isNext = wanted > set.replicas && assessments.every(({ target }) => target.pod !== next);
  return isNext ? announced(next, set.replicas + 1, leader, scene) : undefined;
}

/** A member whose pod the set wants. */
type Expected = Assessment & { readonly pod: string };

/** Before its first start, so that it finds itself among the members, and its address with them. */
function announced(pod: string, to: number, leader: CountedView, scene: Scene): Newcomer {
  const { context, set } = scene;
  const change = { from: set.replicas, to };
  const obstacle = to > set.replicas ? obstacleTo(change, scene) : obstacleToAdmission(change, scene);
  if (obstacle) return { kind: 'none', obstacle };
  const peerUrl = peerUrlOf(pod, set.name, context.judgement.configuration, context.settings);
  if (peerUrl === undefined) {
    const message = `The peer URL of ${pod} does not follow from those of the others: add its member yourself.`;
    return { kind: 'none', obstacle: { message, isLasting: true } };
  }
  const preflight = { set: set.name, to, oldData: oldClaims(scene) };
  const request = { pod, to, leader: recipient(leader), record: recordFor({ pod }, scene) };
  return {
    kind: 'admission',
    action: { kind: 'AddLearner', ...request, peerUrl, ...(to > set.replicas && { preflight }) },
  };
}

/** On its own answer alone: the store gives a vote to whoever had the log a moment ago, dead or alive. */
function promoted({ pod, target: { id: member } }: Expected, leader: CountedView, scene: Scene): Newcomer {
  const { replicas } = scene.set;
  const obstacle = obstacleToAdmission({ from: replicas, to: replicas }, scene);
  if (obstacle) return { kind: 'none', obstacle };
  const request = { pod, to: replicas, leader: recipient(leader), record: recordFor({ pod, member }, scene) };
  return { kind: 'admission', action: { kind: 'PromoteLearner', ...request, member } };
}

function recordFor(
  learner: { readonly pod: string; readonly member?: string },
  { context, record }: Scene,
): SizeRecord {
  return { ...record, admission: { ...learner, startedAt: formatMilliTime(context.now.wall) } };
}

/** One that never started holds up whoever else needs a place; one that has run comes back on its disk. */
function awaited(learner: Expected, scene: Scene): Newcomer {
  const { pod, target } = learner;
  const { now, judgement, memory } = scene.context;
  const message = `${labelOf(target)} has a place without a vote, and is to start.`;
  const hasRun = judgement.configuration.every(({ id, neverRan }) => id !== target.id || neverRan !== true);
  // Only the last pod can go, and come anew with another place.
  if (hasRun || pod !== lastPodOf(scene.set)) return { kind: 'none', obstacle: { message } };
  const until = Number(memory.awaited.get(target.id)) + startPatience;
  const isLate = now.monotonic >= until;
  if (!isLate) return { kind: 'none', obstacle: { message, until } };
  const { replicas } = scene.set;
  const spent = budget(target, scene.context);
  const obstacle =
    obstacleToRequest({ from: replicas, to: replicas }, scene) ??
    obstacleToVote(learner, scene) ??
    (spent && { message: spent.message, until: spent.until });
  return obstacle ? { kind: 'none', obstacle } : { kind: 'vote', vote: target };
}
