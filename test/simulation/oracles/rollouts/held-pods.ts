import { identityOf, isStopped, isTerminating } from '../../kubernetes/sets/pod-of-set.ts';
import type { PodObject } from '../../kubernetes/storage/objects-of.ts';
import { votersOf } from '../../store/raft/configuration.ts';
import { namespace, type World } from '../../world/world.ts';
import type { BudgetHistory } from '../budget-history.ts';
import type { Window } from '../limits.ts';
import type { IsRecent, VoterHistory } from '../voter-history.ts';
import { Bypasses } from './bypasses.ts';

interface Histories {
  readonly budgets: BudgetHistory;
  readonly voters: VoterHistory;
  /** By the deadline for held pods. */
  readonly isRecent: IsRecent;
}

/** D8: the StatefulSet controller deletes a voter's pod only if it is stopped and keeps its data, or its rollout is bypassed. */
export class HeldPods {
  readonly #world: World;
  readonly #histories: Histories;
  readonly #bypasses: Bypasses;
  readonly #report: (message: string) => void;
  /** When each pod last had a PVC that would outlive it, by UID. */
  readonly #keptAt = new Map<string, number>();

  constructor(world: World, histories: Histories, report: (rule: string, message: string) => void) {
    this.#world = world;
    this.#histories = histories;
    this.#bypasses = new Bypasses(world, histories.isRecent);
    this.#report = (message) => report('D8', message);
  }

  update(): void {
    const { kubernetes, now } = this.#world;
    this.#bypasses.update();
    for (const pod of kubernetes.objects.list('pods', namespace))
      if (kubernetes.volumes.mountOf(pod)?.doom === undefined) this.#keptAt.set(pod.metadata.uid, now);
  }

  /** Why the pod of this voter need not be held now. */
  windowOf(pod: PodObject, voter: string): Window | undefined {
    const { budgets, voters, isRecent } = this.#histories;
    if (budgets.rolloutWindow !== undefined) return budgets.rolloutWindow;
    if (this.#bypasses.covers(identityOf(pod)?.set ?? '')) return 'bypassed';
    return voters.hasBecome('desired', voter, isRecent) ? 'comeback' : undefined;
  }

  /** `pod` is a desired pod, as it was before the controller deleted it. */
  checkDeletion(pod: PodObject): void {
    const { store, counts } = this.#world;
    const { name, uid } = pod.metadata;
    const voter = votersOf(store.committed).find(({ id }) => store.podOf(id) === name);
    if (!voter || pod.status.phase !== 'Running' || isTerminating(pod)) return;
    if (this.windowOf(pod, voter.id) !== undefined) return;
    if (!isStopped(pod)) return this.#report(`a rollout deletes ${name}, which is running`);
    const keptAt = this.#keptAt.get(uid);
    if (keptAt === undefined || !this.#histories.isRecent(keptAt))
      return this.#report(`a rollout deletes ${name}, whose data does not survive`);
    counts.add('stopped pod replaced by the StatefulSet controller');
  }
}
