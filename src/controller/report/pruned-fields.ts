import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { Clock } from '../../ports/clock.ts';

/** Milliseconds until a status is written again just to see whether the CRD was upgraded. */
const retryInterval = 600_000;

interface Pruned {
  /** Such as `status.members[].name`. */
  readonly paths: readonly string[];
  /** Monotonic milliseconds. */
  readonly reportedAt: number;
}

/**
 * Remembers, per RaftCluster, the status fields that the API server dropped because the installed CRD is older than the
 * operator. Such a status never equals the stored one, and would be written at every poll.
 */
export class PrunedFields {
  readonly #clock: Pick<Clock, 'now'>;
  readonly #byKey = new Map<string, Pruned>();

  constructor(clock: Pick<Clock, 'now'>) {
    this.#clock = clock;
  }

  /** Whether `desired` differs from `stored` only in fields that were dropped recently. */
  explain(key: string, desired: RaftClusterStatus, stored: RaftClusterStatus): boolean {
    const paths = this.#recent(key)?.paths;
    return paths !== undefined && differences(desired, stored, 'status').every(({ path }) => paths.includes(path));
  }

  /** Records the result of a write. Returns the dropped fields if a warning is due, else none. */
  record(key: string, sent: RaftClusterStatus, stored: RaftClusterStatus): readonly string[] {
    const missing = differences(sent, stored, 'status').filter(({ isMissing }) => isMissing);
    const paths = [...new Set(missing.map(({ path }) => path))];
    if (paths.length === 0) {
      this.forget(key);
      return [];
    }
    const recent = this.#recent(key);
    this.#byKey.set(key, { paths, reportedAt: recent?.reportedAt ?? this.#clock.now().monotonic });
    return recent === undefined ? paths : [];
  }

  forget(key: string): void {
    this.#byKey.delete(key);
  }

  #recent(key: string): Pruned | undefined {
    const pruned = this.#byKey.get(key);
    return pruned && this.#clock.now().monotonic - pruned.reportedAt < retryInterval ? pruned : undefined;
  }
}

interface Difference {
  readonly path: string;
  /** `stored` has no value here. */
  readonly isMissing: boolean;
}

function differences(desired: unknown, stored: unknown, path: string): readonly Difference[] {
  if (desired === stored) return [];
  if (!isComposite(desired) || !isComposite(stored)) return [{ path, isMissing: stored === undefined }];
  return Object.keys({ ...desired, ...stored }).flatMap((name) =>
    differences(desired[name], stored[name], Array.isArray(desired) ? `${path}[]` : `${path}.${name}`),
  );
}

function isComposite(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
