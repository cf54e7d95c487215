import { isDeepStrictEqual } from 'node:util';

import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { KubeClient } from '../../kube/kube-client.ts';
import { KubeError } from '../../kube/kube-error.ts';
import { fenceWindow } from '../../membership/state/verify-removal.ts';
import type { Clock } from '../../ports/clock.ts';
import { isSameFence, StaleReadError } from '../cache/changes.ts';
import { projectCluster } from '../cache/projections.ts';
import type { ReadableCluster, ReportableCluster } from '../cache/projections.ts';
import { raftClusters } from '../cache/resource.ts';
import type { StatusStore } from '../report/status-store.ts';

/** Milliseconds for the write of a record, and for the read after a conflict. */
const recordTimeout = 1000;

export interface FenceOptions {
  readonly client: Pick<KubeClient, 'get'>;
  readonly statuses: Pick<StatusStore, 'write' | 'updateCache'>;
  readonly clock: Clock;
  /** Whether this process is the leader and is not shutting down. */
  readonly mayAct: () => boolean;
}

/** An action whose confirming reads expire. */
interface Fenced {
  /** When the oldest confirming read began, in monotonic milliseconds. */
  readonly firstReadAt: number;
}

/** The last safety check before a request: the record is stored, the reads are recent, and this replica still leads. */
export class Fence {
  readonly #options: FenceOptions;

  constructor(options: FenceOptions) {
    this.#options = options;
  }

  /** Whether a request may be sent in the current turn of the event loop. */
  isOpen({ firstReadAt }: Fenced): boolean {
    const { clock, mayAct } = this.#options;
    return clock.now().monotonic - firstReadAt <= fenceWindow && mayAct();
  }

  /**
   * Writes the record onto the version that was read, and retries after a conflict if nothing relevant changed. Returns
   * the RaftCluster with the record. Throws `StaleReadError` or `KubeError`. After some `KubeError` codes, the record
   * may have been written.
   */
  async writeRecord(cluster: ReadableCluster, action: Fenced, status: RaftClusterStatus): Promise<ReportableCluster> {
    const { statuses, clock } = this.#options;
    const { namespace, name } = cluster;
    let base: ReportableCluster = cluster;
    while (clock.now().monotonic - action.firstReadAt < fenceWindow - recordTimeout) {
      try {
        return expectRecordStored(await statuses.write(base, status, { timeout: recordTimeout }), status);
      } catch (error) {
        if (isNotFound(error)) throw new StaleReadError(`RaftCluster ${namespace}/${name} is gone`);
        if (!(error instanceof KubeError) || error.code !== 'conflict') throw error;
      }
      base = await this.#readAgain(cluster);
    }
    throw new KubeError(
      'timeout',
      `RaftCluster ${namespace}/${name}: no request was sent because the confirming reads expired`,
    );
  }

  /** Deletes the record of a removal that was not sent, without adding a history entry. */
  async withdrawRecord(cluster: ReportableCluster): Promise<void> {
    const { removal: _, ...status } = cluster.status;
    await this.#options.statuses.write(cluster, status, { timeout: recordTimeout });
  }

  async #readAgain(cluster: ReadableCluster): Promise<ReportableCluster> {
    const { namespace, name } = cluster;
    const object = await this.#options.client.get(raftClusters, { namespace, name }, { timeout: recordTimeout });
    const now = projectCluster(object);
    if (isSameFence(cluster, now)) return now;
    // The watch may lag.
    this.#options.statuses.updateCache(now);
    throw new StaleReadError(`RaftCluster ${namespace}/${name} has changed since it was read`);
  }
}

function isNotFound(error: unknown): boolean {
  return error instanceof KubeError && error.code === 'notFound';
}

/** A CRD that is older than this operator may drop the field, and with it the fence. */
function expectRecordStored(written: ReportableCluster, decided: RaftClusterStatus): ReportableCluster {
  const lost = (['removal', 'scaling'] as const).find(
    (record) => !isDeepStrictEqual(fencedFields(written.status)[record], fencedFields(decided)[record]),
  );
  if (lost === undefined) return written;
  const { namespace, name } = written;
  throw new KubeError(
    'internal',
    `RaftCluster ${namespace}/${name}: status.${lost} was not kept by the API server. Install the CRD of this operator version.`,
  );
}

/** The records without the fields that the fence does not depend on, so that removals continue under the previous CRD. */
function fencedFields({ removal, scaling }: RaftClusterStatus) {
  return {
    removal: removal && { ...removal, receiverUid: undefined, pod: undefined, dataExpiresAt: undefined },
    scaling,
  };
}
