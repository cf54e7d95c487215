import type { World } from '../../world/world.ts';
import type { IsRecent } from '../voter-history.ts';

/** D9: the backoff that the guard's refusals cause keeps the StatefulSet controller from no deletion that the guard allows. */
export class DelayedWork {
  readonly #world: World;
  readonly #isRecent: IsRecent;
  readonly #report: (rule: string, message: string) => void;
  /** Since when each pod has waited only for the controller's retry, by UID. */
  #since = new Map<string, number>();

  constructor(world: World, isRecent: IsRecent, report: (rule: string, message: string) => void) {
    this.#world = world;
    this.#isRecent = isRecent;
    this.#report = report;
  }

  update(): void {
    const { kubernetes, raftCluster, now } = this.#world;
    // An operator that starts after the RaftCluster or the policy is gone cannot know of any refusal.
    const pods = raftCluster && kubernetes.rolloutPolicy.isInstalled ? kubernetes.sets.awaitingRetry() : [];
    this.#since = new Map(pods.map(({ metadata: { uid } }) => [uid, this.#since.get(uid) ?? now]));
    const late = pods.find(({ metadata: { uid } }) => !this.#isRecent(this.#since.get(uid) ?? now));
    if (late)
      this.#report('D9', `${late.metadata.name} is not held, but the StatefulSet controller is still in backoff`);
  }
}
