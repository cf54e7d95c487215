import { labelOf } from '../../api/text.ts';
import type { RemovalEffect } from '../model/evidence.ts';
import type { Context } from '../state/context.ts';
import type { Target } from '../state/target.ts';
import { refuse } from './check.ts';
import type { Refusal } from './check.ts';

type Inputs = Pick<Context, 'facts' | 'settings' | 'raft' | 'traits'>;

/** Passes if the removal cannot destroy data, or a user accepted the loss for this departure of the member. */
export function dataSafe(target: Target, context: Context): Refusal | undefined {
  const risk = dataRisk(target, context);
  if (risk === undefined) return undefined;
  const departure = departureId(target, context);
  if (departure !== undefined && context.settings.acceptDataLoss.includes(departure)) return undefined;
  const ways = [keepData(target, context), ...(departure === undefined ? [] : [acceptLoss(departure, context)])];
  return refuse('Blocked', 'DataAtRisk', [risk, ...ways].join(' '));
}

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
  const { facts, settings } = context;
  const { effect } = effectIn(context);
  if (effect === 'keeps' || effect === 'unknown') return false;
  const set = settings.size && facts.sets.get(settings.size.set);
  const isScalingDown = settings.size !== undefined && typeof set === 'object' && settings.size.replicas < set.replicas;
  return isScalingDown || settings.decommission.length > 0 || [...facts.pods.values()].includes('absent');
}

/** What removing this member puts at risk, as whole sentences. Only this observation's placement counts as evidence. */
export function dataRisk(target: Target, context: Inputs): string | undefined {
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

function acceptLoss(departure: string, { facts, settings }: Inputs): string {
  const [pod] = departure.split(':');
  const isStale = settings.acceptDataLoss.some((entry) => entry.split(':')[0] === pod);
  const patch = JSON.stringify({ spec: { removal: { acceptDataLoss: [departure] } } });
  return (
    (isStale ? `The entry for ${pod} in spec.removal.acceptDataLoss does not match this departure. ` : '') +
    `To accept the loss instead: kubectl patch raft ${facts.cluster.name} -n ${settings.namespace} --type merge -p '${patch}'`
  );
}

type DepartureInputs = Pick<Context, 'facts' | 'memory' | 'traits'>;

/**
 * Identifies one absence of a member's pod, so that accepting its data loss cannot apply to a later one. The ID has the form
 * `<pod>:<nonce><checksum>`. Undefined while the pod is not gone, and for stores whose removal cannot destroy data.
 *
 * The status keeps the nonce across operator restarts, and drops it when the pod is seen again. The checksum covers a return
 * that no operator saw: the pod only comes back through a change of its StatefulSet, which raises the generation.
 */
export function departureId(target: Target, { facts, memory, traits }: DepartureInputs): string | undefined {
  const timer = memory.absenceTimers.get(target.absenceKey);
  if (traits.data.kind !== 'shards' || !timer) return undefined;
  const set = target.podOrdinal && facts.sets.get(target.podOrdinal.set);
  // Without a StatefulSet, nothing but this process's own timer shows that the pod stayed away.
  const witness = typeof set === 'object' ? `${set.uid}/${set.generation}` : timer.since;
  const scope = JSON.stringify([facts.cluster.uid, target.id, witness]);
  const idWith = (nonce: string) => `${target.pod ?? 'member'}:${nonce}${shortHash(scope + nonce)}`;
  const published = facts.cluster.status.members?.find(({ id }) => id === target.id)?.departure;
  const isCurrent = published !== undefined && published === idWith(published.slice(-2 * digits, -digits));
  return isCurrent ? published : idWith(shortHash(String(timer.since)));
}

const digits = 8;

/** FNV-1a. The ID guards against stale entries, not against a user who may edit the spec anyway. */
function shortHash(text: string): string {
  const bytes = new TextEncoder().encode(text);
  const hash = bytes.reduce((sum, byte) => Math.imul(sum ^ byte, 0x1000193) >>> 0, 0x811c9dc5);
  return hash.toString(16).padStart(digits, '0');
}
