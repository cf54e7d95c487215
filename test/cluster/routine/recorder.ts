import { alertRules } from '../../alerts/alert-rules.ts';
import type { Prometheus } from '../../dashboard/prometheus.ts';
import type { KubeObject } from '../../testbed/kube-object.ts';
import { watch } from '../../testbed/kube-watch.ts';
import type { Cluster } from '../cluster.ts';
import { seriesOf, STEP } from './recording.ts';
import type { Change, Recording, Series } from './recording.ts';
import { RAFT_CLUSTERS, readyOf } from './store.ts';
import type { RaftCluster } from './store.ts';

/** The operations whose pods are recorded too. */
const replayed = ['install', 'wake', 'outage'] as const;

/** Of these objects, only the fields with these names are kept, at any depth. */
const FIELDS = `
  metadata name uid creationTimestamp deletionTimestamp spec replicas podManagementPolicy nodeName containers
  status phase podIP conditions type reason lastTransitionTime containerStatuses ready started restartCount
  state lastState waiting running terminated exitCode startedAt finishedAt
`
  .trim()
  .split(/\s+/);

/** Watches the stores from now on. */
export class Recorder {
  readonly start = Math.floor(Date.now() / 1000) * 1000;
  /** By namespace, the states of `Ready` in the order in which they first appeared. */
  readonly states = new Map<string, Set<string>>();
  /** By namespace, the last message of `Stalled`. */
  readonly stalled = new Map<string, string>();
  /** The last change of each object before each sample. */
  readonly #changes = new Map<string, Change>();

  constructor(cluster: Cluster) {
    const stop = new AbortController();
    cluster.onStop(async () => stop.abort());
    const statuses = { changed: (each: RaftCluster) => this.#noteStatus(each), gone: () => undefined };
    void watch(cluster.kube, RAFT_CLUSTERS, statuses, stop.signal);
    const objects = {
      changed: (each: KubeObject) => this.#note(each, JSON.parse(JSON.stringify(each, FIELDS)) as object),
      gone: (each: KubeObject) => this.#note(each, undefined),
    };
    void watch(cluster.kube, { apiVersion: 'v1', kind: 'Pod' }, objects, stop.signal);
    void watch(cluster.kube, { apiVersion: 'apps/v1', kind: 'StatefulSet' }, objects, stop.signal);
  }

  /** The index of the last sample. */
  get sample(): number {
    return Math.floor((Date.now() - this.start) / 1000 / STEP);
  }

  /** With the series that a rule reads. */
  async finish(prometheus: Prometheus, outage: number): Promise<Recording> {
    const { start, sample } = this;
    const metrics = new Set(alertRules().flatMap(({ expr }) => expr.match(/\b(raftcluster|leader)_\w+/g) ?? []));
    const found = await prometheus.over(`{__name__=~"${[...metrics].join('|')}"}`, start / 1000, Date.now() / 1000);
    const series = found.flatMap(({ labels: all, points }): Series[] => {
      const { __name__: metric = '', job: _job, instance: _instance, ...labels } = all;
      const byTime = new Map(points);
      const values = Array.from({ length: sample + 1 }, (_, index) => byTime.get(start / 1000 + index * STEP));
      const rounded = values.map((value) => value && Math.round(value));
      return values.some((value) => value !== undefined) ? [seriesOf(metric, labels, rounded)] : [];
    });
    return { start, samples: sample + 1, outage, series, changes: [...this.#changes.values()] };
  }

  #noteStatus({ metadata: { namespace = '' }, status = {} }: RaftCluster): void {
    const [ready, stalled] = [readyOf(status), status.conditions?.find(({ type }) => type === 'Stalled')];
    if (ready !== undefined) this.states.set(namespace, (this.states.get(namespace) ?? new Set<string>()).add(ready));
    if (stalled) this.stalled.set(namespace, `${stalled.reason}: ${stalled.message}`);
  }

  #note({ metadata: { namespace = '', name } }: KubeObject, object: object | undefined): void {
    const sample = this.sample + 1;
    if (replayed.some((each) => each === namespace))
      this.#changes.set(`${sample} ${namespace} ${name}`, { sample, namespace, name, object });
  }
}
