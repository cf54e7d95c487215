import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { Clock } from '../../ports/clock.ts';

/** Longer than a pod takes to restart. Milliseconds. */
const grace = 60_000;

/** Tells a voter that stays down from one that a restart, a rollout or a drain is replacing. */
export class LastingRisk {
  readonly #clock: Clock;
  /** By RaftCluster, when its warning is due, in monotonic milliseconds. Infinity once it was given. */
  readonly #dueAt = new Map<string, number>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The message to warn with, at the first reconcile at which `VoterNotLive` has outlasted a restart. */
  review(key: string, { conditions, members = [] }: RaftClusterStatus): string | undefined {
    const ready = conditions?.find(({ type }) => type === 'Ready');
    const impaired = members.filter(({ live, replicaProblem }) => !live || replicaProblem !== undefined);
    const isOfNonVoters = impaired.length > 0 && impaired.every(({ suffrage }) => suffrage !== 'Voter');
    if (ready?.reason !== 'VoterNotLive' || isOfNonVoters) {
      this.forget(key);
      return undefined;
    }
    const { monotonic } = this.#clock.now();
    const dueAt = this.#dueAt.get(key) ?? monotonic + grace;
    this.#dueAt.set(key, monotonic < dueAt ? dueAt : Infinity);
    return monotonic < dueAt ? undefined : ready.message;
  }

  forget(key: string): void {
    this.#dueAt.delete(key);
  }
}
