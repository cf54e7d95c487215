import { isDeepStrictEqual } from 'node:util';

import { withPaths } from '../../api/links.ts';
import { group, kind, version } from '../../api/raftcluster.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { Reason } from '../../api/reasons.ts';
import { printable } from '../../api/text.ts';
import { isSameRequest } from '../../api/annotations.ts';
import { maxNoteBytes } from '../../kube/event-object.ts';
import type { EventNote } from '../../kube/event-object.ts';
import type { EventRecorder } from '../../kube/event-recorder.ts';
import type { CallOptions, KubeClient } from '../../kube/kube-client.ts';
import { KubeError } from '../../kube/kube-error.ts';
import type { KubeErrorCode } from '../../kube/kube-error.ts';
import type { StatusWriter } from '../../kube/status-writer.ts';
import type { Clock } from '../../ports/clock.ts';
import { isSameExceptLabels, StaleReadError } from '../cache/changes.ts';
import { projectCluster } from '../cache/projections.ts';
import type { CachedCluster, ReportableCluster } from '../cache/projections.ts';
import { keyOf, raftClusters } from '../cache/resource.ts';
import type { RemovalCounts } from './cluster-metrics.ts';
import { LastingRisk } from './lasting-risk.ts';
import { printableStatus } from './printable-status.ts';
import { PrunedFields } from './pruned-fields.ts';
import type { ReconcileLogs } from './reconcile-logs.ts';
import { removalsFinishedBetween, statusEventsBetween } from './status-events.ts';

interface UnconfirmedWrite {
  readonly uid: string;
  readonly before: RaftClusterStatus;
  readonly after: RaftClusterStatus;
}

interface StatusStoreOptions {
  readonly writer: Pick<StatusWriter, 'replace'>;
  readonly recorder: Pick<EventRecorder, 'record'>;
  /** Returns the cached RaftCluster. */
  readonly known: (namespace: string, name: string) => CachedCluster | undefined;
  /** Caches the written object, so that the next reconcile does not see an older version. */
  readonly remember: (cluster: CachedCluster) => void;
  readonly logs: ReconcileLogs;
  readonly counts: RemovalCounts;
  readonly clock: Clock;
}

const apiVersion = `${group}/${version}`;

/** Writes the whole status, only if it changed, and only onto the version that it was decided on. */
export class StatusStore {
  readonly #options: StatusStoreOptions;
  readonly #pruned: PrunedFields;
  readonly #risk: LastingRisk;
  /** The last write of each RaftCluster that failed but may have been applied. */
  readonly #unconfirmed = new Map<string, UnconfirmedWrite>();
  /** The status that is being written, by RaftCluster. */
  readonly #inFlight = new Map<string, RaftClusterStatus>();

  constructor(options: StatusStoreOptions) {
    this.#options = options;
    this.#pruned = new PrunedFields(options.clock);
    this.#risk = new LastingRisk(options.clock);
  }

  /** Returns the RaftCluster after the write. Throws `KubeError`, with code `conflict` if it changed meanwhile. */
  async write(
    cluster: ReportableCluster,
    decided: RaftClusterStatus,
    options: CallOptions,
  ): Promise<ReportableCluster> {
    this.#emitLateEvents(cluster);
    const key = keyOf(cluster);
    const risk = this.#risk.review(key, decided);
    if (risk !== undefined) this.#warn(cluster, 'VoterNotLive', risk);
    if (isDeepStrictEqual(cluster.status, decided)) return cluster;
    const status = printableStatus(decided);
    if (isDeepStrictEqual(cluster.status, status) || this.#pruned.explain(key, status, cluster.status)) return cluster;
    this.#inFlight.set(key, status);
    const written = await this.#replace(cluster, status, options)
      .catch((error: unknown) => {
        const { uid } = cluster;
        if (mayHaveHappened(error)) this.#unconfirmed.set(key, { uid, before: cluster.status, after: status });
        throw error;
      })
      .finally(() => this.#inFlight.delete(key));
    this.#unconfirmed.delete(key);
    this.#options.remember(written);
    this.#emitEvents(cluster, cluster.status, status);
    this.#warnOfOutdatedCrd(cluster, this.#pruned.record(key, status, written.status));
    return written;
  }

  /** Whether a reconcile is writing this removal record now. The watch may deliver it before the write returns. */
  isWriting(cluster: ReportableCluster): boolean {
    const status = this.#inFlight.get(keyOf(cluster));
    return status !== undefined && isDeepStrictEqual(status.removal, cluster.status.removal);
  }

  /** Like `isWriting`, for `status.statefulSets`. */
  isWritingStatefulSets(cluster: CachedCluster): boolean {
    const rows = this.#inFlight.get(keyOf(cluster))?.statefulSets;
    return rows !== undefined && !('invalid' in cluster.status) && isDeepStrictEqual(rows, cluster.status.statefulSets);
  }

  /** Writes a status that changes no removal, even during a reconcile, whose unconfirmed write stays tracked. */
  async amend(cluster: ReportableCluster, decided: RaftClusterStatus, options: CallOptions): Promise<void> {
    const status = printableStatus(decided);
    this.#options.remember(await this.#replace(cluster, status, options));
    this.#emitEvents(cluster, cluster.status, status, this.#options.logs.ofAmendment(keyOf(cluster)));
  }

  /** Caches a RaftCluster that was just read. */
  updateCache(cluster: CachedCluster): void {
    this.#options.remember(cluster);
  }

  async #replace(
    before: ReportableCluster,
    status: RaftClusterStatus,
    options: CallOptions,
  ): Promise<ReportableCluster> {
    const { namespace, name, uid, resourceVersion } = before;
    const target = { apiVersion, kind, namespace, name, uid, resourceVersion };
    const object = await this.#options.writer.replace(target, status, options);
    const known = this.#options.known(namespace, name);
    // The watch usually delivers the object before the response does.
    const isKnown = known?.uid === uid && known.resourceVersion === object.metadata.resourceVersion;
    return reportable(isKnown ? known : projectCluster(object, before));
  }

  forget(key: string): void {
    this.#unconfirmed.delete(key);
    this.#options.counts.forget(key);
    this.#pruned.forget(key);
    this.#risk.forget(key);
  }

  #warnOfOutdatedCrd(cluster: CachedCluster, pruned: readonly string[]): void {
    if (pruned.length === 0) return;
    const note =
      `The installed CRD is older than the operator: the API server dropped ${pruned.join(', ')}. It drops newer ` +
      'spec fields too. Upgrade the CRD, then apply the RaftCluster again.';
    this.#warn(cluster, 'CRDOutdated', note);
  }

  #warn(cluster: CachedCluster, reason: Reason, note: string): void {
    this.#record(cluster, { type: 'Warning', reason, action: 'Observe', note });
    this.#options.logs.of(keyOf(cluster)).warn({ reason }, note);
  }

  /** Every event is recorded here. A note may quote a status that an older version wrote. */
  #record({ namespace, name, uid }: CachedCluster, event: Omit<EventNote, 'regarding'>): void {
    const regarding = { apiVersion, kind, namespace, name, uid };
    const whole = printable(event.note);
    const note = Buffer.byteLength(whole) <= maxNoteBytes ? whole : withPaths(whole);
    this.#options.recorder.record({ ...event, note, regarding });
  }

  /**
   * Reports the changes of a write whose response was lost, once they show in the status. A finished removal is reported even
   * if another write has followed. The action of a new record is not reported, because it was never sent.
   */
  #emitLateEvents(cluster: ReportableCluster): void {
    const late = this.#unconfirmed.get(keyOf(cluster));
    if (late?.uid !== cluster.uid) return;
    const { before, after } = late;
    const { removals = [] } = cluster.status;
    const isStored = isDeepStrictEqual(cluster.status, after);
    const hasResult = removalsFinishedBetween(before, after).length > 0 && isDeepStrictEqual(removals, after.removals);
    if (!isStored && !hasResult) return;
    this.#unconfirmed.delete(keyOf(cluster));
    const { removal: _removal, scaling: _scaling, ...observed } = after;
    const unchanged = before.scaling && { scaling: before.scaling };
    this.#emitEvents(cluster, before, isStored ? { ...observed, ...unchanged } : { ...before, removals });
  }

  #emitEvents(
    cluster: CachedCluster,
    before: RaftClusterStatus,
    after: RaftClusterStatus,
    log = this.#options.logs.of(keyOf(cluster)),
  ): void {
    for (const { result } of removalsFinishedBetween(before, after)) this.#options.counts.count(cluster, result);
    for (const { about, ...event } of statusEventsBetween(before, after)) {
      this.#record(cluster, event);
      const fields = { reason: event.reason, ...about, cluster: summaryOf(after) };
      if (event.type === 'Warning') log.warn(fields, event.note);
      else log.info(fields, event.note);
    }
  }
}

/** The cluster state that is logged with an event. */
function summaryOf({ observedGeneration, leader, term, voters, liveVoters, quorum }: RaftClusterStatus): object {
  return { generation: observedGeneration, leader, term, voters, liveVoters, quorum };
}

/** A write may have been applied if it got no response, or a server error. */
function mayHaveHappened(error: unknown): boolean {
  return error instanceof KubeError && uncertain.has(error.code);
}

const uncertain: ReadonlySet<KubeErrorCode> = new Set(['timeout', 'network', 'unavailable', 'aborted', 'internal']);

function reportable(cluster: CachedCluster): ReportableCluster {
  const { status } = cluster;
  if (!('invalid' in status)) return { ...cluster, status };
  throw new KubeError(
    'internal',
    `RaftCluster ${cluster.namespace}/${cluster.name}: cannot decode the status that was written: ${status.invalid}`,
  );
}

/** Milliseconds for the write of a status that no request waits for. */
export const reportTimeout = 5000;
/** If annotations change more often than this during one write, the next reconcile writes the status. */
const maxAttempts = 5;

interface Ports {
  readonly client: Pick<KubeClient, 'get'>;
  readonly statuses: Pick<StatusStore, 'write'>;
}

/**
 * Writes the status of a reconcile, and retries if only labels and annotations changed since it began. Tools rewrite
 * those every few seconds, so a reconcile that waits for a hung pod would otherwise rarely succeed. Throws
 * `StaleReadError` after the write if a changed annotation requests a reconcile.
 */
export async function writeReport(
  { client, statuses }: Ports,
  cluster: ReportableCluster,
  status: RaftClusterStatus,
  options: CallOptions,
): Promise<void> {
  const { namespace, name } = cluster;
  let base = cluster;
  for (let attempts = 1; ; attempts++) {
    try {
      await statuses.write(base, status, options);
      break;
    } catch (error) {
      if (!(error instanceof KubeError) || error.code !== 'conflict' || attempts === maxAttempts) throw error;
      const now = projectCluster(await client.get(raftClusters, { namespace, name }, options));
      if (!isSameExceptLabels(cluster, now)) throw error;
      base = { ...now, status: cluster.status };
    }
  }
  // The cache now has the written object, so the watch event of that change will be dropped as old.
  if (!isSameRequest(cluster.metadata.annotations, base.metadata.annotations))
    throw new StaleReadError(`the annotations of RaftCluster ${namespace}/${name} have changed since it was read`);
}
