import type { RaftClusterStatus } from '../../../../api/raftcluster.ts';
import { knownSet } from '../../../assess/min-safe-replicas.ts';
import type { Context } from '../../../state/context.ts';
import { knownSets } from './guard-context.ts';
import { isObserved, outdatedPods } from './outdated-pods.ts';
import type { RolloutStep } from './outdated-pods.ts';

type Bypass = NonNullable<NonNullable<RaftClusterStatus['disruptionGuard']>['bypasses']>[number];
type Inputs = Pick<Context, 'facts' | 'settings'>;

/**
 * Binds each new value of the bypass annotation to the current revision. The record outlives that revision, so an annotation
 * that stays in a manifest applies to no later rollout, and not to a return to the same revision either.
 */
export function bypassesOf({ facts, settings }: Inputs): Bypass[] {
  const { bypasses = [], heldPods } = facts.cluster.status.disruptionGuard ?? {};
  return settings.statefulSets.flatMap((target) => {
    const recorded = bypasses.filter(({ statefulSet }) => statefulSet === target.set);
    const set = knownSet(target, facts);
    if (!set) return recorded;
    return [...new Set(set.bypassRequests)].flatMap((request) => {
      const ended = { statefulSet: set.name, request };
      // An annotation that predates the guard may have been meant for any revision.
      if (heldPods === undefined) return ended;
      // Version 0.3.0 recorded a final line break as a space.
      const record = recorded.find((each) => each.request.trim() === request);
      if (record) return record.revision === set.revision ? { ...record, request } : ended;
      return isObserved(set) ? { ...ended, revision: set.revision } : [];
    });
  });
}

/** The held pods that a user has handed back to the StatefulSet controller. */
export function bypassedPods(context: Inputs): readonly RolloutStep[] {
  const { facts } = context;
  const active = bypassesOf(context).filter(({ revision }) => revision !== undefined);
  return knownSets(context)
    .filter((set) => active.some(({ statefulSet }) => statefulSet === set.name))
    .filter((set) => set.strategy !== 'OnDelete' && isObserved(set))
    .flatMap((set) => outdatedPods(set, facts))
    .filter(({ pod }) => facts.cluster.status.disruptionGuard?.heldPods?.includes(pod.name));
}
