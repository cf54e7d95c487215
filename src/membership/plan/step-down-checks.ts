import { labelOf } from '../../api/label.ts';
import { dataBlocksScaleDown } from '../checks/data-checks.ts';
import { budget } from '../checks/pace-checks.ts';
import type { Refusal } from '../checks/refusal.ts';
import { blocked, fromRemoval } from './check.ts';
import type { CheckTable, Step } from './check.ts';
import { allLive, leaderVerified, permissionChecks, stabilityChecks } from './cluster-checks.ts';
import { lastMember } from './scaling-context.ts';
import type { ScalingContext } from './scaling-context.ts';

/** Every action of a step down begins with these, whether it concerns the pod, its member or its leadership. */
export const stepDownChecks = [
  ...permissionChecks,
  ['leaderVerified', leaderVerified],
  ...stabilityChecks,
  ['minVotersMet', minVotersMet],
  ['unprotected', unprotected],
  ['minVotersKept', minVotersKept],
  ['dataKept', dataKept],
  ['leaderCanStop', leaderCanStop],
  ['budget', withinBudget],
] as const satisfies CheckTable;

/** Below `minVoters`, `minSafeReplicas` keeps every pod, even one without a vote. */
function minVotersMet(_: Step, { context: { judgement, settings } }: ScalingContext): Refusal | undefined {
  const { length: voters } = judgement.voters;
  if (voters >= settings.minVoters) return undefined;
  return blocked(`The cluster has ${voters} voters, but spec.removal.minVoters is ${settings.minVoters}.`);
}

function unprotected({ to }: Step, scaling: ScalingContext): Refusal | undefined {
  const member = lastMember(scaling);
  if (member?.suffrage !== 'Voter' || !scaling.target.protectedOrdinals.has(scaling.set.start + to)) return undefined;
  return blocked(`${labelOf(member.target)} is protected (spec.members[].protectedOrdinals).`);
}

function minVotersKept(_: Step, scaling: ScalingContext): Refusal | undefined {
  const { judgement, settings } = scaling.context;
  const member = lastMember(scaling);
  const left = judgement.voters.length - 1;
  if (member?.suffrage !== 'Voter' || left >= settings.minVoters) return undefined;
  const who = labelOf(member.target);
  return blocked(`Removing ${who} would leave ${left} voters, but spec.removal.minVoters is ${settings.minVoters}.`);
}

/** A step down whose removal would be blocked must not start. */
function dataKept(_: Step, scaling: ScalingContext): Refusal | undefined {
  const member = lastMember(scaling);
  const message = member && dataBlocksScaleDown(member.target, scaling.context);
  return message === undefined ? undefined : blocked(message);
}

/**
 * Where a member id belongs to a disk, a new leader may accept an empty member under its old id, which loses acknowledged
 * writes. So the leader is stopped only while no member is missing.
 */
function leaderCanStop(step: Step, scaling: ScalingContext): Refusal | undefined {
  const { traits, judgement } = scaling.context;
  const isLeader = judgement.leader?.view.memberId === lastMember(scaling)?.target.id;
  return traits.idBoundToVolume && isLeader ? allLive(step, scaling) : undefined;
}

/** The member must be removable right away. Otherwise it would count as a dead voter until the budget allows. */
function withinBudget(_: Step, scaling: ScalingContext): Refusal | undefined {
  const member = lastMember(scaling);
  return member && fromRemoval(budget(member.target, scaling.context));
}
