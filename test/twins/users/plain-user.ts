import { refOf } from '../../testbed/kube-object.ts';
import type { Pod } from '../cluster-view.ts';
import type { Cluster } from '../cluster.ts';
import type { Timeline } from '../timeline.ts';
import type { Twin } from '../twin.ts';
import { isStuck, PAUSE } from './patience.ts';

/** Seconds between two checks of an OnDelete rollout. */
const POLL = 3;

/** The owner of the plain twin, who deletes the pods that Kubernetes leaves to an administrator. */
export class PlainUser {
  readonly commands: string[] = [];
  /** The second at which they last lost patience and acted. */
  steppedInAt: number | undefined;
  readonly #cluster: Cluster;
  readonly #twin: Twin;
  readonly #timeline: Timeline;
  /** A pod is deleted once for each commit. */
  readonly #tried = new Set<string>();

  constructor(cluster: Cluster, twin: Twin, timeline: Timeline) {
    this.#cluster = cluster;
    this.#twin = twin;
    this.#timeline = timeline;
  }

  /** No pod is left to delete, and the last deletion has had time to show. */
  get isDone(): boolean {
    return this.#stuckPod === undefined && !this.#isPausing;
  }

  async tick(): Promise<void> {
    const { now } = this.#timeline;
    const twin = this.#twin;
    if (twin.site.setup.strategy === 'OnDelete' && now % POLL === 0)
      for (const pod of twin.workloads.flatMap(({ next }) => next ?? [])) await this.#delete(pod);
    const pod = this.#stuckPod;
    if (!pod || !isStuck(twin) || this.#isPausing) return;
    const command = `kubectl -n ${twin.namespace} delete pod ${pod.metadata.name}`;
    this.commands.push(command);
    this.#timeline.note('plain', `user runs: ${command}`);
    this.#tried.add(this.#attemptOn(pod));
    this.steppedInAt = now;
    await this.#delete(pod);
  }

  get #isPausing(): boolean {
    return this.#timeline.now < (this.steppedInAt ?? -Infinity) + PAUSE;
  }

  get #stuckPod(): Pod | undefined {
    return this.#twin.workloads.flatMap(({ stuck }) => stuck).findLast((pod) => !this.#tried.has(this.#attemptOn(pod)));
  }

  #attemptOn({ metadata }: Pod): string {
    return `${this.#twin.commits} ${metadata.name}`;
  }

  async #delete({ metadata }: Pod): Promise<void> {
    await this.#cluster.bed.kube.delete(refOf({ apiVersion: 'v1', kind: 'Pod', metadata }));
  }
}
