import { podOfMember } from '../model/identity.ts';
import { hasCrashLoop } from '../model/observation.ts';
import type { Facts, Moment, SetFacts } from '../model/observation.ts';
import type { Context } from '../state/context.ts';
import { sizeToKeep } from '../views/size.ts';

/** Milliseconds after its start in which a pod is expected to join. */
export const joinWindow = 30_000;

/**
 * The replicas without the last pods that are not members. Dropping those costs no vote, whatever the margin. `members`
 * holds the names in a committed configuration.
 */
export function sizeWithoutNonMembers(
  set: SetFacts,
  members: readonly string[],
  context: Pick<Context, 'facts' | 'settings' | 'now'>,
): number {
  // An empty pod that leads a cluster of its own hides the real members. The deletion guard still lists them.
  const { pods: guarded = [] } = context.facts.cluster.status.deletionGuard ?? {};
  const pods = members.flatMap((name) => podOfMember(name, context.settings) ?? []);
  // A member that matches no pod could run in any of them.
  if (pods.length < members.length) return set.replicas;
  const starting = [...context.facts.pods.keys()].filter((pod) => isStarting(pod, context));
  return sizeToKeep(set, [...pods, ...guarded, ...starting]);
}

/** Such a pod may become a voter before the status shows it, or while it terminates. */
export function isStarting(
  name: string,
  { facts, now }: { readonly facts: Pick<Facts, 'pods'>; readonly now: Pick<Moment, 'wall'> },
): boolean {
  const pod = facts.pods.get(name);
  if (typeof pod !== 'object' || pod.ip === null || pod.stopped === 'all' || hasCrashLoop(pod)) return false;
  return pod.startedAt === undefined || now.wall < pod.startedAt + joinWindow;
}
