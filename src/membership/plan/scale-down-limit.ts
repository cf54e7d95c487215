import { podName } from '../model/observation.ts';
import type { ScalingContext } from './scaling-context.ts';
import { whyTwoVotersStay } from './step-down.ts';

/** Where a scale-down will stop short of `spec.replicas`. */
export interface Limit {
  readonly replicas: number;
  readonly cause: string;
}

/** Looks past the next step, so that the user hears of a limit before the first pod is gone. */
export function limitOf(scaling: ScalingContext): Limit | undefined {
  const { set, desired, assessments, context } = scaling;
  const memberOf = (index: number) =>
    assessments.find(({ target }) => target.pod === podName(set.name, set.start + index));
  let voters = context.judgement.voters.length;
  for (let replicas = set.replicas; replicas > desired; replicas--) {
    if (memberOf(replicas - 1)?.suffrage !== 'Voter') continue;
    const cause = whyVoterStays(set.start + replicas - 1, voters--, scaling);
    // What stops the next step is reported by that step's checks.
    if (cause !== undefined) return replicas < set.replicas ? { replicas, cause } : undefined;
  }
  return undefined;
}

function whyVoterStays(ordinal: number, voters: number, scaling: ScalingContext): string | undefined {
  const { minVoters } = scaling.context.settings;
  if (scaling.target.protectedOrdinals.has(ordinal))
    return `Ordinal ${ordinal} is protected (spec.members[].protectedOrdinals).`;
  if (voters <= minVoters) return `spec.removal.minVoters is ${minVoters}.`;
  return voters === 2 ? whyTwoVotersStay(scaling) : undefined;
}
