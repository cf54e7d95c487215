import { identityOf, isTerminating, outdatedPods } from '../../kubernetes/sets/pod-of-set.ts';
import type { PodObject } from '../../kubernetes/storage/objects-of.ts';
import { flawOf } from '../../kubernetes/workload.ts';
import { namespace, type World } from '../../world/world.ts';
import { isDesired } from '../available-voters.ts';
import type { IsRecent } from '../voter-history.ts';

/** D10: no drain gives an available voter a template on which another pod crashes. */
export class SpreadTemplates {
  readonly #world: World;
  readonly #report: (rule: string, message: string) => void;
  /** Since when each desired pod has had a crashing template that is the latest of its StatefulSet, by name. */
  #failingSince = new Map<string, number>();

  constructor(world: World, report: (rule: string, message: string) => void) {
    this.#world = world;
    this.#report = report;
  }

  update(): void {
    const { kubernetes, now } = this.#world;
    const crashing = kubernetes.objects
      .list('pods', namespace)
      .filter((pod) => flawOf(pod.metadata) === 'crash' && !isTerminating(pod) && isDesired(this.#world, pod))
      .map(({ metadata }) => metadata.name)
      .filter((name) => !outdatedPods(kubernetes.objects).includes(name));
    this.#failingSince = new Map(crashing.map((name) => [name, this.#failingSince.get(name) ?? now]));
  }

  /** `pod` is that of an available voter, and the budget selected it. */
  checkEviction(pod: PodObject, isRecent: IsRecent): void {
    const { name } = pod.metadata;
    if (!outdatedPods(this.#world.kubernetes.objects).includes(name)) return;
    for (const [failing, since] of this.#failingSince) {
      if (failing.replace(/-\d+$/, '') === identityOf(pod)?.set && !isRecent(since))
        this.#report('D10', `${name} is evicted, and gets the template on which ${failing} crashes`);
    }
  }
}
