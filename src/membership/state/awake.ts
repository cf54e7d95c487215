import { isHibernating } from '../views/hibernation.ts';
import type { ClusterState } from '../views/cluster-state.ts';
import type { Facts, Moment } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';
import { leadershipOf } from './signs-of-life.ts';

/** The longest time without a report from a leader that is not a break. An election takes less. Milliseconds. */
export const longestGap = 15_000;

/** A period in which this process has seen the store work, in monotonic milliseconds. */
export interface Awake {
  readonly since: number;
  /** The last verified leader and its term, and when they were first observed. */
  readonly leadership: { readonly id: string; readonly since: number };
  /** The first observation without a verified leader. Undefined while there is one. */
  readonly leaderlessSince?: number;
}

interface Inputs {
  readonly facts: Facts;
  readonly settings: Settings;
  readonly state: ClusterState;
  readonly now: Moment;
}

/**
 * A store is awake from its first verified leader until it hibernates, loses quorum or has no verified leader for
 * longer than an election. Undefined while it is not known to be awake.
 */
export function awakeAfter({ facts, settings, state, now }: Inputs, before: Awake | undefined): Awake | undefined {
  if (isHibernating(facts, settings)) return undefined;
  const known = now.monotonic - (before?.leaderlessSince ?? Infinity) > longestGap ? undefined : before;
  if (state.leader) {
    const leadership = { id: leadershipOf(state.leader), since: state.leader.respondedAt };
    if (known?.leadership.id !== leadership.id) return { since: known?.since ?? leadership.since, leadership };
    return known.leaderlessSince === undefined ? known : { since: known.since, leadership: known.leadership };
  }
  if (!known || state.problem.reason === 'QuorumLost') return undefined;
  return { ...known, leaderlessSince: known.leaderlessSince ?? now.monotonic };
}
