import { commandLine } from '../../api/advice/command.ts';
import { plainShell } from '../../api/advice/commands/builder.ts';
import type { KubeClient } from '../../kube/kube-client.ts';
import type { KubeError } from '../../kube/kube-error.ts';
import type { Identified, KubeObject } from '../../kube/kube-object.ts';
import type * as k8s from '../../kube/models.ts';
import { pods, statefulSets } from '../../kube/resource.ts';
import type { Resource } from '../../kube/resource.ts';
import type { StoreEvent } from '../../kube/watch/object-store.ts';
import { Reflector } from '../../kube/watch/reflector.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Log } from '../../ports/log.ts';
import type { Sampled } from '../../ports/metrics.ts';
import type { Random } from '../../ports/random.ts';
import { podNameLabel } from './labels.ts';
import { projectCluster, projectPod, projectSet } from './projections.ts';
import type { CachedCluster, CachedPod, CachedSet } from './projections.ts';
import { raftClusters } from './resource.ts';
import type { RaftClusterObject } from './resource.ts';

export interface WatchListener {
  onCluster(event: StoreEvent<CachedCluster>): void;
  onSet(event: StoreEvent<CachedSet>): void;
  onPod(event: StoreEvent<CachedPod>): void;
}

interface WatchOptions {
  readonly client: Pick<KubeClient, 'list' | 'watch'>;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly namespace: string | undefined;
  readonly isDataOnPvc?: (podSpec: k8s.PodSpec | undefined) => boolean | undefined;
}

/** Watches RaftClusters, StatefulSets and pods. */
export class Watches {
  readonly clusters: Reflector<CachedCluster, RaftClusterObject>;
  readonly sets: Reflector<CachedSet, k8s.StatefulSet>;
  readonly pods: Reflector<CachedPod, k8s.Pod>;
  readonly #synced = Promise.withResolvers<void>();
  #listener: WatchListener | undefined;

  constructor(options: WatchOptions) {
    this.clusters = this.#reflect(options, raftClusters, undefined, projectCluster, (event) =>
      this.#listener?.onCluster(event),
    );
    this.sets = this.#reflect(options, statefulSets, undefined, projectSet, (event) => this.#listener?.onSet(event));
    const project = (pod: k8s.Pod) => projectPod(pod, options.isDataOnPvc);
    // Only pods of StatefulSets carry this label, so no others are sent.
    this.pods = this.#reflect(options, pods, podNameLabel, project, (event) => this.#listener?.onPod(event));
  }

  /** Watches until the signal aborts. `listener` receives every event, including those of the initial list. */
  async run(listener: WatchListener, signal: AbortSignal): Promise<void> {
    this.#listener = listener;
    await Promise.all([this.clusters.run(signal), this.sets.run(signal), this.pods.run(signal)]);
  }

  /** Resolves when all caches have synced. */
  async synced(): Promise<void> {
    await this.#synced.promise;
  }

  get hasSynced(): boolean {
    return [this.clusters, this.sets, this.pods].every(({ state }) => state.synced);
  }

  /** Describes each watch that is failing or has not synced. */
  unready(): readonly string[] {
    return [this.clusters, this.sets, this.pods].flatMap(({ state }, index) => {
      const kind = ['RaftClusters', 'StatefulSets', 'Pods'][index] ?? '';
      if (state.watchError) return [describe(kind, state.watchError)];
      return state.synced ? [] : [`${kind}: waiting for the cache to sync`];
    });
  }

  /** Reports the time since each watch last heard from the API server. */
  samples(clock: Pick<Clock, 'now'>): Sampled {
    const watches = { raftclusters: this.clusters, statefulsets: this.sets, pods: this.pods };
    return {
      raftcluster_watch_staleness_seconds: () => {
        const { monotonic } = clock.now();
        return Object.entries(watches).map(([resource, { state }]) => ({
          labels: { resource },
          value: (monotonic - (state.lastContactAt ?? -Infinity)) / 1000,
        }));
      },
    };
  }

  #reflect<T extends Identified, Source extends KubeObject>(
    { namespace, log, ...ports }: WatchOptions,
    resource: Resource<Source>,
    labelSelector: string | undefined,
    project: (object: Source, before: T | undefined) => T,
    onEvent: (event: StoreEvent<T>) => void,
  ): Reflector<T, Source> {
    return new Reflector<T, Source>({
      ...ports,
      log,
      resource,
      selection: { namespace, labelSelector },
      project,
      onEvent,
      onSynced: () => {
        if (this.hasSynced) this.#synced.resolve();
      },
      onWatchError: (trouble) => {
        if (trouble) log.warn({ resource: resource.plural, code: trouble.code }, describe(resource.plural, trouble));
        else log.info({ resource: resource.plural }, `Watching ${resource.plural}`);
      },
    });
  }
}

/** Describes a watch failure, with the fix if one is known. */
function describe(kind: string, { code, message }: KubeError): string {
  if (code === 'unknownKind' && kind.toLowerCase() === raftClusters.plural) {
    return `${kind}: waiting for the CRD to be installed (${commandLine({ kind: 'ApplyCrdFile' }, plainShell)})`;
  }
  if (code === 'forbidden') return `${kind}: missing RBAC permission (config/rbac): ${message}`;
  return `${kind}: ${message}`;
}
