import { limits } from '../../api/limits.ts';
import { labelOf } from '../../api/text.ts';
import type { RemovalEffect } from '../model/evidence.ts';
import { podOrdinalOf } from '../model/identity.ts';
import type { Facts } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';
import type { Context } from '../state/context.ts';
import type { Target } from '../state/target.ts';
import { firstFailure, refuse } from './check.ts';
import type { Refusal } from './check.ts';
import { departureId } from './departure.ts';
import { evacuationChecks, nounOf, versionEvacuates } from './evacuation-checks.ts';
import { backoff, hourlyLimit, nothingInFlight } from './pace-checks.ts';
import { evacuationState, replicaRisk } from './replica-risk.ts';

type Inputs = Pick<Context, 'facts' | 'settings' | 'raft' | 'traits'>;

/** Passes if the removal cannot destroy data, or a user accepted the loss for this departure of the member. */
export function dataSafe(target: Target, context: Context): Refusal | undefined {
  const risk = dataRisk(target, context);
  if (risk === undefined) return undefined;
  const hasReplicas = context.traits.data.kind === 'replicas';
  // A version that cannot evacuate also damages the groups that stay, which no user can be expected to accept.
  const departure = hasReplicas && versionEvacuates(target, context) ? undefined : departureId(target, context);
  if (departure !== undefined && context.settings.acceptDataLoss.includes(departure)) return undefined;
  const acceptance = departure === undefined ? undefined : acceptLoss(departure, context);
  if (hasReplicas) return replicasFirst(target, { risk, acceptance }, context);
  return refuse('Blocked', 'DataAtRisk', fitted([risk, keepData(target, context), acceptance]));
}

/** Why a dead member's replicas have not moved yet. The loss is offered only once the operator can do no more. */
function replicasFirst(
  target: Target,
  { risk, acceptance }: { readonly risk: string; readonly acceptance: string | undefined },
  context: Context,
): Refusal {
  const obstacle = firstFailure(evacuationChecks, target, context);
  const keep = keepReplicas(target, context);
  const blocked = (cause: string) => refuse('Blocked', 'DataAtRisk', fitted([risk, cause, keep, acceptance]));
  if (obstacle?.verdict === 'Blocked') return blocked(obstacle.message);
  if (!context.settings.automatic) {
    const observing =
      'spec.removal.mode is Observe, so it is not evacuated. Do not remove it by hand until it holds none.';
    return refuse('Blocked', 'ObserveOnly', `${risk} ${observing}`);
  }
  const pace = backoff(target, context) ?? hourlyLimit(target, context) ?? nothingInFlight(target, context);
  if (pace) return pace;
  const { verdict, message } = evacuationState(target, obstacle, context);
  if (verdict === 'Blocked') return blocked(message);
  return refuse(
    'Waiting',
    'DataAtRisk',
    fitted([risk, message, `If this does not complete, ${bringBack(target, context)}`]),
  );
}

/** Joins the sentences. If they are too long for a message, the first is cut, so that the commands stay whole. */
function fitted([first, ...rest]: readonly [string, ...(string | undefined)[]]): string {
  const tail = rest.filter((sentence) => sentence !== undefined).join(' ');
  const room = Math.max(limits.text - labelAllowance - tail.length, shortestRisk);
  return `${first.length > room ? `${first.slice(0, room - 1)}…` : first} ${tail}`;
}

/** Characters for what a condition puts in front of a member's message. */
const labelAllowance = 130;
const shortestRisk = 120;

/** Why a planned step must not stop this member's pod: its removal would be blocked afterwards. Undefined if it may. */
export function dataBlocksScaleDown(target: Target, context: Inputs): string | undefined {
  const risk = dataRisk(target, context);
  if (risk === undefined) return undefined;
  return (
    `${risk} Move its replicas to other members first. ` +
    'To accept the loss instead, scale the StatefulSet itself and follow the DataAtRisk message.'
  );
}

/** Whether this observation needs the store's shard placement: a member is about to be removed, and that would move shards. */
export function needsPlacement(context: Inputs): boolean {
  const { effect } = effectIn(context);
  return effect !== 'keeps' && effect !== 'unknown' && mayMemberLeave(context.facts, context.settings);
}

/** Whether Kubernetes or the spec shows that a member may be about to leave. */
export function mayMemberLeave(facts: Facts, settings: Settings): boolean {
  const set = settings.size && facts.sets.get(settings.size.set);
  const isScalingDown = settings.size !== undefined && typeof set === 'object' && settings.size.replicas < set.replicas;
  return isScalingDown || settings.decommission.length > 0 || [...facts.pods.values()].includes('absent');
}

/** What removing this member puts at risk, as whole sentences. Only this observation's placement counts as evidence. */
export function dataRisk(target: Target, context: Inputs): string | undefined {
  if (context.traits.data.kind === 'replicas') return replicaRisk(target, context);
  const { effect, cause } = effectIn(context);
  if (effect === 'keeps') return undefined;
  const member = labelOf(target);
  const risk = `Removing ${member} could destroy data: ${cause}.`;
  if (effect === 'unknown') return risk;
  const { placement = { kind: 'unknown', cause: 'no leader has reported it yet' } } = context.facts;
  if (placement.kind === 'unknown') return `${risk} Shard placement is unknown: ${placement.cause}.`;
  const shards = placement.shards.get(target.id) ?? 0;
  return shards === 0 ? undefined : `${risk} ${member} holds ${shards} ${shards === 1 ? 'shard' : 'shards'}.`;
}

/** What a removal does to the member's data, by the version that all responding members report. */
function effectIn({ traits: { data }, raft }: Inputs): { effect: RemovalEffect; cause?: string } {
  if (data.kind !== 'shards') return { effect: 'keeps' };
  const versions = new Set(raft.views.map(({ view }) => view.version));
  const [version] = versions;
  if (version === undefined || versions.has(undefined))
    return { effect: 'unknown', cause: 'a member did not report its version' };
  if (versions.size > 1) return { effect: 'unknown', cause: 'the members run different versions' };
  const effect = data.removalEffect(version);
  const cause =
    effect === 'unknown'
      ? `the operator does not know what a removal does in version ${version}`
      : `version ${version} ${effect === 'destroys' ? 'reassigns' : 'may reassign'} a removed member’s shards without copying them`;
  return { effect, cause };
}

function keepData({ podOrdinal }: Target, { facts, settings }: Inputs): string {
  const advice = 'To keep the data, bring the pod back with its PVC and move its replicas before scaling down again';
  const set = podOrdinal && facts.sets.get(podOrdinal.set);
  if (!podOrdinal || typeof set !== 'object' || podOrdinal.ordinal < set.start) return `${advice}.`;
  const replicas = podOrdinal.ordinal - set.start + 1;
  return `${advice} (kubectl scale statefulset/${set.name} -n ${settings.namespace} --replicas=${replicas}).`;
}

function keepReplicas(target: Target, context: Inputs): string {
  return `To keep the ${nounOf(context)}s, ${bringBack(target, context)}`;
}

/** Restores every stopped member of the StatefulSet, because a group may need any of them. */
function bringBack({ podOrdinal }: Target, { facts, settings, raft }: Inputs): string {
  const set = podOrdinal && facts.sets.get(podOrdinal.set);
  if (!podOrdinal || typeof set !== 'object' || podOrdinal.ordinal < set.start)
    return 'bring the pod back with its PVC.';
  const ordinals = raft.configuration
    .flatMap(({ name }) => podOrdinalOf(name, settings) ?? [])
    .flatMap((each) => (each.set === set.name ? each.ordinal : []));
  const replicas = Math.max(podOrdinal.ordinal, ...ordinals) - set.start + 1;
  const object = settings.size?.set === set.name ? `raft/${facts.cluster.name}` : `statefulset/${set.name}`;
  const command = `kubectl scale ${object} -n ${settings.namespace} --replicas=${replicas}`;
  return `bring the pod back with its PVC (${command}), then scale down with spec.replicas.`;
}

function acceptLoss(departure: string, { facts, settings, traits }: Inputs): string {
  // A member that returns after its removal deletes its old replicas.
  const backUp = traits.data.kind === 'replicas' ? ', copy its volume and run' : '';
  const [pod] = departure.split(':');
  const isStale = settings.acceptDataLoss.some((entry) => entry.split(':')[0] === pod);
  const patch = JSON.stringify({ spec: { removal: { acceptDataLoss: [departure] } } });
  return (
    (isStale ? `The entry for ${pod} in spec.removal.acceptDataLoss does not match this departure. ` : '') +
    `To accept the loss instead${backUp}: kubectl patch raft ${facts.cluster.name} -n ${settings.namespace} --type merge -p '${patch}'`
  );
}
