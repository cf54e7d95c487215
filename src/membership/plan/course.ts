import { quorumLostAdvice } from '../assess/advice.ts';
import { requestCommand } from '../../api/request.ts';
import type { Target } from '../state/target.ts';
import type { Context } from '../state/context.ts';
import type { Memory } from '../state/memory.ts';
import { knownSet } from '../assess/min-safe-replicas/margin.ts';
import { continueRecord, stepFrom } from './record.ts';
import { departureOf } from './departure.ts';
import { contestOf } from './contested.ts';
import { lastPodOf, nobodyLeaves, obstacleTo, whatIsMissing } from './obstacles.ts';
import type { Obstacle, Scene } from './obstacles.ts';
import { newcomerTo } from './newcomer.ts';
import type { Newcomer } from './newcomer.ts';
import { oldClaims } from './old-claims.ts';
import { learnFrom } from './removed-members.ts';
import type { SizeRecord } from '../model/records.ts';
import type { Finding } from '../model/finding.ts';
import type { Action, Replicas } from '../model/action.ts';
import type { ClusterAssessment } from '../assess/assess.ts';
import { planRemoval } from './remove-member.ts';

/** How a StatefulSet gets to the size that the spec wants. */
export interface Course {
  /** What may be done now. */
  readonly action?: Action | undefined;
  readonly watched?: Memory['watched'];
  readonly record: SizeRecord | undefined;
  readonly finding: Finding;
  /** What somebody else's next release may do to the size. */
  readonly contested?: Finding | undefined;
  /** It does not go on before a person changes something. */
  readonly isStuck: boolean;
  /** When time alone may let it go on, monotonic milliseconds. */
  readonly until?: number | undefined;
}

/** Undefined: the spec wants no size. */
export function courseOf(found: ClusterAssessment, holder: string): Course | undefined {
  const { context } = found;
  const { facts, settings } = context;
  const { size } = settings;
  const target = settings.targets.find(({ set }) => set === size?.set);
  if (!size || !target) return undefined;
  const before = facts.cluster.status.scaling;
  const set = knownSet(target, facts);
  if (!set) {
    const message = `StatefulSet ${target.set} does not exist, or has not been read yet.`;
    return halt(before, { status: 'Unknown', reason: 'ScalingWaits', message });
  }
  const { record: continued, isForeign } = continueRecord(set, size, context);
  if (isForeign) return overruled(set.replicas, context, continued);
  const known = withoutSpent(continued, context);
  // Who is to come back may be given its place by the operator itself.
  const { record, watched } = size.replicas < set.replicas ? learnFrom(known, context) : { record: known };
  const scene = { ...found, set, target, record, holder };
  return { ...nextOn(size.replicas, scene), watched, contested: contestOf(set, record, context) };
}

function nextOn(wanted: number, scene: Scene): Course {
  const { set, record, context } = scene;
  const { name, replicas: from } = set;
  const newcomer = newcomerTo(wanted, scene);
  if (newcomer && newcomer.kind !== 'pod') return welcome(newcomer, wanted, scene);
  const to = newcomer ? from - 1 : from + Math.sign(wanted - from);
  if (to === from) return arrival(record, scene);
  const way = newcomer
    ? `${lastPodOf(set)} did not start; its pod comes anew`
    : `StatefulSet ${name} goes from ${from} to ${wanted} pods, one at a time`;
  const change = { from, to };
  const obstacle = obstacleTo(change, scene);
  if (obstacle) return held(obstacle, way, record);
  const going = (
    reason: 'ScalingDown' | 'ScalingUp',
    what: string,
  ): Pick<Course, 'record' | 'finding' | 'isStuck'> => ({
    record,
    finding: { status: 'False', reason, message: `${way}: ${what}` },
    isStuck: false,
  });
  const step = stepFrom({ ...record, replicas: from }, to, context.now);
  if (to > from) return { ...going('ScalingUp', `to ${to} now.`), action: { ...step, oldData: oldClaims(scene) } };
  const departure = departureOf(change, scene);
  switch (departure.kind) {
    case 'none':
      return held(departure.obstacle, way, record);
    case 'pod':
      return { ...going('ScalingDown', `to ${to} now.`), action: step };
    case 'vote':
      return {
        ...going('ScalingDown', `the vote of ${lastPodOf(set)} goes first.`),
        action: removalFor(step, departure.vote, scene),
      };
    case 'office':
      return {
        ...going('ScalingDown', `${lastPodOf(set)} leads, and hands over first.`),
        action: { ...departure.transfer, preflight: step },
      };
  }
}

function removalFor(preflight: Replicas, member: Target, { context, holder }: Scene): Action | undefined {
  const removal = planRemoval(member, context, holder);
  return removal && { ...removal, preflight };
}

/** Before a pod comes, and before the next one does. */
function welcome(newcomer: Exclude<Newcomer, { kind: 'pod' }>, wanted: number, scene: Scene): Course {
  const { set, record, context, holder } = scene;
  const way = `StatefulSet ${set.name} is to have ${wanted} pods, each with a vote`;
  if (newcomer.kind === 'none') return held(newcomer.obstacle, way, record);
  const action = newcomer.kind === 'vote' ? planRemoval(newcomer.vote, context, holder) : newcomer.action;
  const what =
    newcomer.kind === 'vote'
      ? `${lastPodOf(set)} did not start, and its place is taken back.`
      : `${newcomer.action.pod} gets its ${newcomer.action.kind === 'PromoteLearner' ? 'vote' : 'place'} now.`;
  const finding: Finding = { status: 'False', reason: 'ScalingUp', message: `${way}: ${what}` };
  return { ...halt(record, finding), action };
}

/** What was asked for a new pod is told until nothing of it can take effect any more. */
function withoutSpent(record: SizeRecord, { memory }: Context): SizeRecord {
  if (memory.admission?.isOver === false) return record;
  const { admission: _, ...rest } = record;
  return rest;
}

function held({ message: why, isLasting = false, until }: Obstacle, way: string, record: SizeRecord): Course {
  const reason = isLasting ? 'ScalingBlocked' : 'ScalingWaits';
  const message = `${way}. ${isLasting ? 'It cannot go on' : 'It waits'}: ${why}`;
  return halt(record, { status: 'False', reason, message }, { isStuck: isLasting, until });
}

/**
 * The set has the size; that is reached once nobody is left to go, and everybody is there. Who is away for a while after that
 * is no matter of sizes.
 */
function arrival(record: SizeRecord, scene: Scene): Course {
  const { name, replicas } = scene.set;
  const pods = `${replicas} ${replicas === 1 ? 'pod' : 'pods'}`;
  const open = whatIsMissing(scene);
  if (open && wasReached(scene) && !nobodyLeaves({ from: replicas, to: replicas }, scene))
    return halt(record, { status: 'True', reason: 'SizeReached', message: `StatefulSet ${name} has ${pods}.` });
  const finding: Finding = open
    ? { status: 'False', reason: 'ScalingWaits', message: `StatefulSet ${name} wants ${pods}. ${open.message}` }
    : { status: 'True', reason: 'SizeReached', message: `StatefulSet ${name} has ${pods}, each a live member.` };
  return halt(record, finding);
}

function wasReached({ set, context }: Scene): boolean {
  const { scaling, conditions } = context.facts.cluster.status;
  const isTrue = conditions?.some(({ type, status }) => type === 'Scaled' && status === 'True');
  return isTrue === true && scaling?.uid === set.uid && scaling.replicas === set.replicas;
}

/** No step is taken now. */
function halt(
  record: SizeRecord | undefined,
  finding: Finding,
  { isStuck = false, until }: Partial<Pick<Course, 'isStuck' | 'until'>> = {},
): Course {
  return { record, finding, isStuck, until };
}

function overruled(replicas: number, { facts, settings, state, judgement }: Context, record: SizeRecord): Course {
  const { name } = facts.cluster;
  const raft = `raft/${name} -n ${settings.namespace}`;
  // No step leads out of a lost quorum: the pods have to come back at once.
  const wayOut =
    state.problem?.reason === 'QuorumLost'
      ? `${state.problem.message} ${quorumLostAdvice(facts, settings, judgement)}`
      : `To keep it: kubectl scale ${raft} --replicas=${replicas}. To have it taken to spec.replicas: ` +
        requestCommand(facts.cluster, settings.namespace);
  const message =
    `Somebody else gave StatefulSet ${settings.size?.set} ${replicas} replicas, while spec.replicas is ` +
    `${settings.size?.replicas}; it is left so. ${wayOut}`;
  return halt(record, { status: 'False', reason: 'ScalingOverruled', message }, { isStuck: true });
}
