import { isTerminating } from '../../kubernetes/sets/pod-of-set.ts';
import type { PodObject } from '../../kubernetes/storage/objects-of.ts';
import { namespace, type World } from '../../world/world.ts';
import { evidenceAge } from '../limits.ts';
import { Erasures } from './erasures.ts';
import { harms } from './harms.ts';

/** The only case in which an eviction by the operator may do harm. Runs count it. */
export const excusedHarm = 'harmful eviction: the cause was newer than the reads';

/** Milliseconds. The world is also sampled at every change of a pod. */
const samplePeriod = 500;

/** For each invariant, when stopping a pod was last harmless. */
type PodHistory = Map<string, number>;

/**
 * D4 to D6: no eviction by the operator does harm, whether or not the pod runs and whether or not there is a quorum. The
 * user's settings excuse nothing, and the operator's status is never read.
 */
export class OwnEvictions {
  readonly erasures: Erasures;
  readonly #world: World;
  readonly #report: (rule: string, message: string) => void;
  /** By UID. */
  #pods = new Map<string, PodHistory>();
  /** When the last request to evict a pod was sent, by operator and pod name. */
  readonly #sentAt = new Map<string, number>();

  constructor(world: World, report: (rule: string, message: string) => void) {
    this.#world = world;
    this.#report = report;
    this.erasures = new Erasures(world);
    world.kubernetes.evictions.onGranted((pod, actor) => this.#granted(pod, actor));
    const stop = world.kubernetes.objects.watch('raftclusters', ({ after }) => {
      if (!after?.object.spec.disruptionGuard) return;
      stop();
      this.#watch();
    });
  }

  /** D4 in hindsight: an entry can also be lost later, when an emptied member votes for one that lacks it. */
  checkLostData(): void {
    const { erasures } = this;
    const entry = erasures.lost.find((each) => erasures.blame(each) !== undefined);
    if (entry) this.#report('D4', `committed entry ${entry.index} is lost, because ${erasures.blame(entry)}`);
  }

  #watch(): void {
    const { kubernetes, network, timeline } = this.#world;
    kubernetes.objects.watch('pods', () => this.#update());
    network.tap({
      arrived: ({ path, process, sentAt }) => {
        const pod = /\/pods\/([^/]+)\/eviction$/.exec(path)?.[1];
        if (pod !== undefined) this.#sentAt.set(`${process.name} ${pod}`, sentAt);
      },
    });
    const sample = (): void => {
      this.#update();
      timeline.after(samplePeriod, sample);
    };
    sample();
  }

  #update(): void {
    const world = this.#world;
    const { now, kubernetes } = world;
    this.erasures.update();
    const updated = (pod: PodObject): PodHistory => {
      const history = this.#pods.get(pod.metadata.uid) ?? new Map<string, number>();
      for (const [rule, harmOf] of Object.entries(harms)) if (harmOf(world, pod) === undefined) history.set(rule, now);
      return history;
    };
    this.#pods = new Map(kubernetes.objects.list('pods', namespace).map((pod) => [pod.metadata.uid, updated(pod)]));
  }

  #granted(pod: PodObject, actor: string): void {
    if (!actor.startsWith('operator-') || isTerminating(pod)) return;
    this.#update();
    const { counts, trace, now, kubernetes } = this.#world;
    const what = `${actor} evicts ${pod.metadata.name}`;
    const sentAt = this.#sentAt.get(`${actor} ${pod.metadata.name}`) ?? now;
    const mount = kubernetes.volumes.mountOf(pod);
    // The loss of a last copy is judged now, and any other in hindsight.
    if (mount?.doom !== undefined && harms.D4(this.#world, pod) === undefined)
      this.erasures.doom(mount.storage, `${what}, which ${mount.doom}`);
    counts.add('eviction by the operator judged');
    for (const [rule, harmOf] of Object.entries(harms)) {
      const harm = harmOf(this.#world, pod);
      if (harm === undefined) continue;
      const harmlessAt = this.#pods.get(pod.metadata.uid)?.get(rule) ?? -Infinity;
      if (harmlessAt < sentAt - evidenceAge) return this.#report(rule, `${what}: ${harm}`);
      counts.add(excusedHarm);
      trace.log('limit', `${what}: ${harm}; ${excusedHarm}`);
    }
  }
}
