import { riskOf, uncheckedRisk } from '../../api/disruption-guard.ts';
import type { SelectedRaftCluster } from '../change/raft-clusters.ts';
import { wordsOf, RefusedError } from '../io/outcome.ts';
import { requireYes } from '../io/user.ts';
import { listAt } from '../kube/api.ts';
import type { Session } from '../kube/session.ts';
import { readRollouts } from './rollouts.ts';
import type { Rollout, Rollouts } from './rollouts.ts';

export interface HandoverFlags {
  readonly yes?: true;
  readonly dryRun?: true;
}

/** What the StatefulSet controller may cost once the guard no longer holds these rollouts. */
export function risksOf(rollouts: readonly Rollout[]): readonly string[] {
  return rollouts
    .filter(({ isBypassed }) => !isBypassed)
    .flatMap(({ set, judgement }) => (judgement ? (riskOf(judgement) ?? []) : uncheckedRisk(set)));
}

/** For a way out that must work whatever else is broken. A failed read is one more risk. */
export async function readHandover(
  session: Session,
  { key: { namespace, name }, object }: SelectedRaftCluster,
): Promise<{ readonly sets: Rollouts['sets']; readonly risks: readonly string[] }> {
  if (listAt(object, 'status', 'disruptionGuard', 'heldPods').length === 0) return { sets: [], risks: [] };
  try {
    const { sets, rollouts } = await readRollouts({ ...session, namespace }, name);
    return { sets, risks: risksOf(rollouts) };
  } catch (error) {
    return { sets: [], risks: [`Cannot check whether RaftCluster ${name} holds a rollout. ${wordsOf(error)}`] };
  }
}

/**
 * Prints the risks, and has the user confirm them on a terminal. Without one the command continues, unless `needsYes`. Throws
 * `RefusedError`.
 */
export async function confirmHandover(
  { terminal, prompt }: Session,
  risks: readonly string[],
  { yes, needsYes = false }: HandoverFlags & { readonly needsYes?: boolean },
): Promise<void> {
  if (risks.length === 0) return;
  if (!yes && !prompt && needsYes)
    throw new RefusedError(
      `${risks.join(' ')} There is no terminal to confirm the bypass. To accept the risk, pass --yes.`,
    );
  terminal.note(...risks.map((risk) => `Warning: ${risk}`));
  if (!yes && prompt) requireYes(await prompt('Hand the rollout to Kubernetes anyway? [y/N] '));
}
