import { sentences } from '../../../api/advice/text.ts';
import { memberNameOf, templateProblem, unknownStartup } from '../../assess/rejoining.ts';
import { ageOf, lastRemovalIn } from '../../assess/storage.ts';
import type { OldPvcs } from '../../model/action.ts';
import { firstFailure } from '../../model/check.ts';
import type { Refusal } from '../../model/check.ts';
import { symptom } from '../../model/explanation.ts';
import { pvcsOf } from '../../views/volumes.ts';
import {
  allLive,
  leaderVerified,
  noLateRemoval,
  permissionChecks,
  quorumAfterJoin,
  stabilityChecks,
} from '../step/checks.ts';
import { blocked, nextPodOf } from '../step/context.ts';
import type { ScalingOutcome, ScalingContext, ScalingStep, StepChecks } from '../step/context.ts';
import { stepTo } from '../step/record.ts';

export const scaleUpChecks = [
  ...permissionChecks,
  ['leaderVerified', leaderVerified],
  ['noLateRemoval', noLateRemoval],
  ...stabilityChecks,
  ['allLive', allLive],
  ['quorumAfterJoin', quorumAfterJoin],
  ['templateCanJoin', templateCanJoin],
] as const satisfies StepChecks;

/** Adds one pod, which joins as a new member. */
export function planScaleUp(scaling: ScalingContext): ScalingOutcome {
  const to = scaling.set.replicas + 1;
  return (
    firstFailure(scaleUpChecks, { to }, scaling) ?? {
      action: { ...stepTo(to, scaling), oldData: oldPvcs(scaling) },
      message: `Creating pod ${nextPodOf(scaling.set)}.`,
    }
  );
}

/** The PVCs that must be gone before the next pod is created. They are named for deletion only if that loses nothing. */
export function oldPvcs({ set, context }: ScalingContext): OldPvcs | undefined {
  const { facts, traits } = context;
  if (traits.rejoins || set.claims.length === 0 || set.startup?.kind === 'repairsItself') return undefined;
  const pod = nextPodOf(set);
  const claims = pvcsOf(set, pod);
  const removal = lastRemovalIn(pod, facts);
  const isOfRemovedMember = removal !== undefined && ageOf(claims, removal, facts) === 'older';
  const state = isOfRemovedMember
    ? `Pod ${pod} cannot start on the data of its removed member.`
    : `Pod ${pod} would start on an existing PVC, which may hold writes that the cluster does not have.`;
  const found = symptom({ kind: 'OldPvcs', pod, pvcs: claims, isOfRemovedMember });
  return { claims, message: sentences(unknownStartup(set, { traits }), state, found) };
}

/** The next pod must be able to join with an empty volume, unless it is still a member and returns on its data. */
export function templateCanJoin(_: ScalingStep, { set, context }: ScalingContext): Refusal | undefined {
  const ordinal = set.start + set.replicas;
  const name = memberNameOf(set, ordinal, context);
  if (context.raft.configuration.some((member) => member.name === name && member.neverRan !== true)) return undefined;
  const message = templateProblem(set, ordinal, context);
  return message === undefined ? undefined : blocked(message);
}
