import { evidence, sentences, text } from '../../api/advice/text.ts';
import { labelOf } from '../../api/text.ts';
import { refuse } from '../model/check.ts';
import type { DataPlacement, RemovalEffect } from '../model/evidence.ts';
import { symptom } from '../model/explanation.ts';
import type { Explanation } from '../model/explanation.ts';
import { podOfMember } from '../model/identity.ts';
import { podName } from '../model/observation.ts';
import type { SetFacts } from '../model/observation.ts';
import type { Size } from '../model/symptoms.ts';
import { isScalingDown, mayMemberLeave } from '../state/planned-removal.ts';
import type { Target } from '../state/target.ts';
import { withFact } from '../views/quotation.ts';
import { sizeToKeep } from '../views/size.ts';
import { departureId, heldBy, isAccepted } from './accepted-loss.ts';
import type { DataInputs, DataPolicy, SafeSize } from './data-policy.ts';
import { logOnlyPolicy } from './log-only.ts';

type EffectOf = (version: string) => RemovalEffect;

/** Members hold shards outside the log, and in some versions the removal itself destroys them. */
export function shardsPolicy(effectOf: EffectOf): DataPolicy {
  return {
    ...logOnlyPolicy,
    needsShards: (inputs) => {
      const { facts, settings } = inputs;
      if ([...facts.sets.values()].some((set) => set !== 'absent' && isChecked(set, inputs))) return true;
      const { effect } = effectIn(effectOf, inputs);
      return effect === 'keeps'
        ? isScalingDown(facts, settings)
        : effect !== 'unknown' && mayMemberLeave(facts, settings);
    },
    stopRisks: (_, isVolatile) =>
      isVolatile ? [{ of: ['shards'], message: 'The pod may hold the only copy of a shard.', isLasting: true }] : [],
    // No other pod need have its shards, and an empty pod does not get them back.
    allowsReplacement: false,
    scaleDownRisk: (target, inputs) =>
      removalRisk(target, effectOf, inputs) ??
      unlessEmpty(`Stopping ${labelOf(target)} could make data unavailable.`, target, inputs),
    removalRisk: (target, inputs) => removalRisk(target, effectOf, inputs),
    refuseRemoval: (target, context) => {
      const risk = removalRisk(target, effectOf, context);
      if (risk === undefined) return undefined;
      const departure = departureId(target, context);
      if (isAccepted(departure, context)) return undefined;
      const stopped = symptom({ kind: 'ShardsOnStoppedPod', size: sizeWith(target, context) });
      const loss = departure !== undefined && symptom({ kind: 'LossNotAccepted', departure, deletesOnReturn: false });
      return refuse('Blocked', 'DataAtRisk', heldBy(risk, stopped, loss));
    },
    departureId,
    lowestSafeSize: (set, inputs) => (isChecked(set, inputs) ? lastShardHolder(set, inputs) : undefined),
  };
}

function removalRisk(target: Target, effectOf: EffectOf, context: DataInputs): Explanation | undefined {
  const { effect, cause } = effectIn(effectOf, context);
  if (effect === 'keeps') return undefined;
  const risk = `Removing ${labelOf(target)} could destroy data: ${cause}.`;
  return effect === 'unknown' ? risk : unlessEmpty(risk, target, context);
}

/** `risk` with its evidence. Undefined if the member is verified to hold no shard. */
function unlessEmpty(risk: string, target: Target, inputs: DataInputs): Explanation | undefined {
  const placement = placementIn(inputs);
  if (placement.kind === 'unknown')
    return withFact(`${risk} Shard placement is unknown: ${placement.cause}.`, placement.fact);
  const shards = placement.shards.get(target.id) ?? 0;
  return shards === 0 ? undefined : `${risk} ${labelOf(target)} holds ${shards} ${shards === 1 ? 'shard' : 'shards'}.`;
}

function placementIn({ facts }: DataInputs): DataPlacement {
  return facts.placement ?? { kind: 'unknown', cause: 'no leader has reported it yet' };
}

/** Whether an admission policy reads its `minSafeReplicas`. Only then is it worth a request per collection in every poll. */
function isChecked(set: SetFacts, { settings }: DataInputs): boolean {
  return settings.checksScaleDowns || (settings.deletionGuard?.volumes === true && set.deletesClaims === true);
}

/** Shards are assigned by member name, and stay assigned to a member that left the configuration when its pod stopped. */
function lastShardHolder(set: SetFacts, inputs: DataInputs): SafeSize | undefined {
  const placement = placementIn(inputs);
  const names =
    placement.kind === 'known'
      ? [...placement.shards].filter(([, count]) => count > 0).map(([name]) => name)
      : inputs.raft.configuration.map(({ name }) => name);
  const holders = names.map((name) => podOfMember(name, inputs.settings)).filter((pod) => pod !== undefined);
  const size = sizeToKeep(set, holders);
  if (size === 0) return undefined;
  const pod = podName(set.name, set.start + size - 1);
  const minSafeCause =
    placement.kind === 'known'
      ? sentences(`Pod ${pod} holds shards.`, symptom({ kind: 'ShardsOnPod' }))
      : withFact(
          text`Pod ${pod} may hold shards. Shard placement is unknown: ${evidence('the store', placement.cause)}.`,
          placement.fact,
        );
  return { minSafeReplicas: size, minSafeCause };
}

/** What a removal does to the member's data, by the version that all responding members report. */
function effectIn(effectOf: EffectOf, { raft }: DataInputs): { effect: RemovalEffect; cause?: string } {
  const versions = new Set(raft.views.map(({ view }) => view.version));
  const [version] = versions;
  if (version === undefined || versions.has(undefined))
    return { effect: 'unknown', cause: 'a member did not report its version' };
  if (versions.size > 1) return { effect: 'unknown', cause: 'the members run different versions' };
  const effect = effectOf(version);
  const cause =
    effect === 'unknown'
      ? `the operator does not know what a removal does in version ${version}`
      : `version ${version} ${effect === 'destroys' ? 'reassigns' : 'may reassign'} a removed member’s shards without copying them`;
  return { effect, cause };
}

function sizeWith({ podOrdinal }: Target, { facts }: DataInputs): Size | undefined {
  const set = podOrdinal && facts.sets.get(podOrdinal.set);
  if (!podOrdinal || typeof set !== 'object' || podOrdinal.ordinal < set.start) return undefined;
  return { statefulSet: set.name, replicas: podOrdinal.ordinal - set.start + 1 };
}
