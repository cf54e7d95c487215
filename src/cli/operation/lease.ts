import { randomUUID } from 'node:crypto';

import type { CachedSet } from '../../controller/cache/projections.ts';
import { KubeError } from '../../kube/kube-error.ts';
import type * as k8s from '../../kube/models.ts';
import { leases } from '../../kube/resource.ts';
import { formatMicroTime, formatTime, parseTime } from '../../ports/wall-time.ts';
import { RefusedError } from '../io/outcome.ts';
import { textAt } from '../kube/api.ts';
import type { Session } from '../kube/session.ts';
import type { Snapshot } from '../kube/snapshot.ts';
import { retryConflicts } from './conflicts.ts';

/** What an unfinished restart of all pods began with: the template's revision, and the UIDs of the pods. */
const progressAnnotation = 'raftcluster.dev/restart';
/** When that restart last ran. `renewTime` cannot say, because a restart of some pods renews the Lease too. */
const timeAnnotation = 'raftcluster.dev/restart-time';
/** What unfinished replacements have begun, as JSON. */
const replacementsAnnotation = 'raftcluster.dev/replacements';

/** Longer than an eviction can take effect after the last renewal. Milliseconds. */
const duration = 90_000;
const retryInterval = 1000;

/** What an unfinished restart of all pods left behind. */
export interface Progress {
  /** The UIDs of the pods that it selected. */
  readonly pods: readonly string[];
  /** Wall-clock milliseconds. Undefined if it was not recorded. */
  readonly stoppedAt: number | undefined;
}

/** Lets one restart or replacement at a time work on a StatefulSet, and keeps its progress for the next run. */
export class OperationLease {
  readonly set: CachedSet;
  readonly #session: Pick<Session, 'api' | 'clock' | 'terminal'>;
  readonly #key: { readonly namespace: string; readonly name: string };
  readonly #holder = `kubectl-raft-${randomUUID()}`;
  #selected: readonly string[] | undefined;

  constructor(session: Pick<Session, 'api' | 'clock' | 'terminal'>, set: CachedSet) {
    this.set = set;
    this.#session = session;
    this.#key = { namespace: set.namespace, name: `raft-restart-${set.name}` };
  }

  /** A new template makes earlier progress meaningless. */
  async read(): Promise<{ readonly isHeld: boolean; readonly unfinished: Progress | undefined }> {
    const lease = await this.#find();
    const annotations = lease?.metadata.annotations ?? {};
    const [uid, revision, ...pods] = annotations[progressAnnotation]?.split(',') ?? [];
    const stoppedAt = parseTime(annotations[timeAnnotation] ?? '');
    const isCurrent = uid === this.set.uid && revision === this.set.revision;
    return { isHeld: holderOf(lease) !== undefined, unfinished: isCurrent ? { pods, stoppedAt } : undefined };
  }

  /** Takes over only after it has seen no renewal for the whole duration, because the clocks of two users may differ. */
  async acquire(signal: AbortSignal): Promise<void> {
    const { clock, terminal } = this.#session;
    const first = await this.#find();
    const expiresAt = clock.now().monotonic + duration;
    if (holderOf(first) !== undefined)
      terminal.note(
        `Another restart or replacement holds Lease ${this.#key.name}. Waiting up to ${duration / 1000}s to see if it runs.`,
      );
    let lease = first;
    while (holderOf(lease) !== undefined) {
      if (lease?.metadata.resourceVersion !== first?.metadata.resourceVersion) throw this.#taken();
      if (clock.now().monotonic >= expiresAt) break;
      await clock.sleep(retryInterval, signal);
      lease = await this.#find();
    }
    await this.#hold(lease);
  }

  /** Takes the Lease at once. Returns whether it had a holder, which notices before its next write. */
  async seize(): Promise<boolean> {
    return retryConflicts(async () => {
      const lease = await this.#find();
      await this.#write(lease, {});
      return holderOf(lease) !== undefined;
    });
  }

  async isLost(): Promise<boolean> {
    return holderOf(await this.#find()) !== this.#holder;
  }

  /** Throws `RefusedError` if the Lease was lost. With `selected`, it also records the pods of a restart. */
  async renew(selected?: readonly string[]): Promise<void> {
    const lease = await this.#own();
    this.#selected ??= selected;
    await this.#hold(lease);
  }

  async readReplacements(): Promise<string | undefined> {
    return (await this.#find())?.metadata.annotations?.[replacementsAnnotation];
  }

  /** Only for reports, because `isRenewed` compares the clocks of two users. */
  async observe(): Promise<{ readonly isRenewed: boolean; readonly replacements: string | undefined }> {
    const lease = await this.#find();
    const age = this.#session.clock.now().wall - (parseTime(textAt(lease, 'spec', 'renewTime') ?? '') ?? 0);
    const replacements = lease?.metadata.annotations?.[replacementsAnnotation];
    return { isRenewed: holderOf(lease) !== undefined && age < duration, replacements };
  }

  /** Also renews the Lease. With `null`, no replacement is unfinished. */
  async recordReplacements(records: string | null): Promise<void> {
    await this.#hold(await this.#own(), { [replacementsAnnotation]: records });
  }

  /**
   * Deletes the Lease, unless it has progress to keep. `isFinished` ends the progress of a restart. `records` are as for
   * `recordReplacements`, and by default stay as they are.
   */
  async release(isFinished: boolean, records?: string | null): Promise<void> {
    const { api } = this.#session;
    const lease = await this.#find();
    if (!lease || holderOf(lease) !== this.#holder) return;
    const { uid, resourceVersion, annotations = {} } = lease.metadata;
    const hasRestart = !isFinished && annotations[progressAnnotation] !== undefined;
    const replacements = records === undefined ? (annotations[replacementsAnnotation] ?? null) : records;
    if (!hasRestart && replacements === null) return api.delete(leases, { ...this.#key, uid, resourceVersion });
    const ended = isFinished ? { [progressAnnotation]: null, [timeAnnotation]: null } : {};
    const metadata = { resourceVersion, annotations: { ...ended, [replacementsAnnotation]: replacements } };
    await api.patch(leases, this.#key, { metadata, spec: { holderIdentity: null } });
  }

  async #own(): Promise<k8s.Lease | undefined> {
    const lease = await this.#find();
    if (holderOf(lease) !== this.#holder) throw this.#taken();
    return lease;
  }

  async #find(): Promise<k8s.Lease | undefined> {
    return this.#session.api.find(leases, this.#key);
  }

  async #hold(lease: k8s.Lease | undefined, more: Readonly<Record<string, string | null>> = {}): Promise<void> {
    await this.#write(lease, more).catch((error: unknown) => {
      throw error instanceof KubeError && error.status === 409 ? this.#taken() : error;
    });
  }

  async #write(lease: k8s.Lease | undefined, more: Readonly<Record<string, string | null>>): Promise<void> {
    const { api, clock } = this.#session;
    const { wall } = clock.now();
    const renewTime = formatMicroTime(wall);
    const spec = { holderIdentity: this.#holder, leaseDurationSeconds: duration / 1000, renewTime };
    const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'StatefulSet', name: this.set.name, uid: this.set.uid }];
    const annotations = this.#selected
      ? {
          [progressAnnotation]: [this.set.uid, this.set.revision, ...this.#selected].join(','),
          [timeAnnotation]: formatTime(wall),
        }
      : {};
    const metadata = { ...this.#key, ownerReferences, annotations, resourceVersion: lease?.metadata.resourceVersion };
    const changed = { ...metadata, annotations: { ...annotations, ...more } };
    if (lease) await api.patch(leases, this.#key, { metadata: changed, spec });
    else await api.create(leases, { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata, spec });
  }

  #taken(): RefusedError {
    return new RefusedError(
      `Another restart or replacement of StatefulSet ${this.set.name} is running (Lease ${this.#key.name}).`,
    );
  }
}

/** In the same order for every user, so that one of two gets them all. */
export function leasesOf(session: Session, { sets }: Snapshot): readonly OperationLease[] {
  return [...sets.values()]
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map((set) => new OperationLease(session, set));
}

/** A real run would wait for a Lease that is held. */
export async function requireFree(all: readonly OperationLease[]): Promise<void> {
  const states = await Promise.all(all.map(async (lease) => lease.read()));
  if (states.some(({ isHeld }) => isHeld))
    throw new RefusedError('Another restart or replacement is running, or was killed.');
}

function holderOf(lease: k8s.Lease | undefined): string | undefined {
  return textAt(lease, 'spec', 'holderIdentity');
}
