import { isDeepStrictEqual } from 'node:util';

import type { Decision } from '../../membership/decide.ts';
import type { Facts } from '../../membership/model/observation.ts';
import { pollIntervalOf } from '../../membership/model/settings.ts';
import type { Memory } from '../../membership/state/memory.ts';
import { AbortWatch } from '../../ports/abort-watch.ts';
import type { Clock } from '../../ports/clock.ts';
import { clusterDigest } from '../../stores/common/recheck.ts';
import { isAddressed } from '../admin/admin-access.ts';
import type { AddressedPod, AdminAccess } from '../admin/admin-access.ts';
import type { Caches } from '../cache/caches.ts';
import type { ReadableCluster } from '../cache/projections.ts';
import type { CachedState, Observer } from './observer.ts';

/** Milliseconds. A longer recheck could hide a store that is too slow for an action. */
const longestTimeout = 500;
/** Milliseconds after which a full poll runs although nothing has changed. */
const longestRest = 3_600_000;

/** What a reconcile starts from. Each object is replaced, never modified, when it changes. */
interface RestInputs {
  readonly cluster: ReadableCluster;
  readonly access: AdminAccess;
  readonly memory: Memory;
}

/** The last full poll of a RaftCluster at rest. Times are monotonic milliseconds. */
interface Rest {
  /** Compared by identity. */
  readonly objects: readonly unknown[];
  /** Compared by value. */
  readonly derived: unknown;
  readonly leader: AddressedPod;
  readonly followers: readonly AddressedPod[];
  readonly digest: string;
  readonly timeout: number;
  readonly endsAt: number;
  /** A reconcile before this time was caused by an event. */
  dueAt: number;
}

/**
 * Replaces the poll of a RaftCluster at rest with a cheaper comparison. It returns no evidence, so all it can do is
 * skip a reconcile that would change nothing.
 */
export class Rechecker {
  readonly #caches: Caches;
  readonly #observer: Pick<Observer, 'withoutPoll'>;
  readonly #clock: Clock;
  readonly #rests = new Map<string, Rest>();

  constructor({ caches, observer, clock }: { caches: Caches; observer: Pick<Observer, 'withoutPoll'>; clock: Clock }) {
    this.#caches = caches;
    this.#observer = observer;
    this.#clock = clock;
  }

  /** Remembers a full poll if its decision is at rest and changes nothing, and a recheck could succeed in time. */
  begin(key: string, { observation: facts, cluster }: CachedState, access: AdminAccess, decision: Decision): void {
    const { isAtRest = false, status, memory } = decision;
    if (!isAtRest || !access.driver.recheck || !isDeepStrictEqual(status, cluster.status)) return;
    const { readings } = facts;
    const startedAt = Math.min(...readings.map(({ queriedAt }) => queriedAt));
    const now = this.#clock.now().monotonic;
    const timeout = Math.min(longestTimeout, pollIntervalOf(cluster.spec) / 20);
    // Such a poll has also opened connections, or waited for a write.
    if (now - startedAt > timeout && facts.isSteady !== 'samePoll') return;
    const newest = new Map(readings.map((reading) => [reading.pod, reading]));
    const members = [...newest.values()]
      .flatMap(({ pod: name, podUid, result }) => {
        const pod = this.#caches.pod(cluster.namespace, name);
        // An etcd learner reports no contact, and refuses the request of a recheck.
        const isUsable = pod?.uid === podUid && result.kind === 'view' && result.view.leaderContact !== null;
        return isUsable && isAddressed(pod) ? { pod, view: result.view } : [];
      })
      .toSorted((a, b) => Number(b.view.role === 'Leader') - Number(a.view.role === 'Leader'));
    const [leader, ...followers] = members.map(({ pod }) => pod);
    if (!leader || members.length !== status.members?.length) return;
    const digest = clusterDigest(members.map(({ view }) => view));
    const times = { timeout, endsAt: now + longestRest, dueAt: Infinity };
    this.#rests.set(key, { ...snapshotOf({ cluster, access, memory }, facts), leader, followers, digest, ...times });
  }

  /**
   * Schedules the next poll with `schedule`. A recheck is early by its timeout, so that the full poll after a failed
   * one is not late.
   */
  schedule(key: string, requeueAt: number, schedule: (requeueAt: number) => number): number {
    const rest = this.#rests.get(key);
    if (!rest) return schedule(requeueAt);
    rest.dueAt = schedule(requeueAt - rest.timeout);
    return rest.dueAt;
  }

  /** Whether Kubernetes and every member show what the last full poll found. If not, the rest ends. */
  async isUnchanged(key: string, inputs: RestInputs, signal: AbortSignal): Promise<boolean> {
    const rest = this.#rests.get(key);
    const isUnchanged =
      rest &&
      this.#hasSameInputs(rest, inputs) &&
      (await this.#query(rest, inputs, signal)) &&
      hasSameCertificates(inputs);
    if (isUnchanged !== true) this.forget(key);
    return isUnchanged === true;
  }

  forget(key: string): void {
    this.#rests.delete(key);
  }

  #hasSameInputs(rest: Rest, inputs: RestInputs): boolean {
    const { cluster, access } = inputs;
    const now = this.#clock.now().monotonic;
    // A timer may fire a rounding error early.
    if (now + 1 < rest.dueAt || now >= rest.endsAt) return false;
    if (access.needsLogin || access.needsPermissionProbe(rest.leader.uid)) return false;
    const { objects, derived } = snapshotOf(inputs, this.#observer.withoutPoll(cluster));
    return (
      objects.length === rest.objects.length &&
      objects.every((object, index) => object === rest.objects[index]) &&
      isDeepStrictEqual(derived, rest.derived)
    );
  }

  async #query(rest: Rest, { access }: RestInputs, stopping: AbortSignal): Promise<boolean> {
    if (stopping.aborted) return false;
    const deadline = new AbortController();
    const { signal } = deadline;
    const timer = this.#clock.after(rest.timeout, () => deadline.abort());
    const watch = new AbortWatch(stopping, () => deadline.abort());
    const result = await access.driver.recheck?.({
      leader: access.readNode(rest.leader, signal),
      followers: rest.followers.map((pod) => access.readNode(pod, signal)),
      digest: rest.digest,
      sleep: (delay) => this.#clock.sleep(delay, signal),
    });
    timer.cancel();
    watch.end();
    // The recheck may have renewed the token, and found that it is about to expire.
    if (result?.kind === 'unchanged' && access.tokenExpiresAt === undefined) return true;
    // The full poll must not wait behind an open request.
    deadline.abort();
    return false;
  }
}

/** The recheck may have reconnected to a pod. A certificate also changes its state with time alone. */
function hasSameCertificates({ cluster, access }: RestInputs): boolean {
  return isDeepStrictEqual(access.certificates.status, cluster.status.certificates);
}

function snapshotOf({ cluster, access, memory }: RestInputs, facts: Facts): Pick<Rest, 'objects' | 'derived'> {
  const objects = [cluster, access, memory, ...facts.sets.values(), ...facts.pods.values()];
  const { budgets } = facts;
  // No decision at rest reads how many pods the budget counts as healthy.
  const own = budgets?.kind === 'known' && budgets.own && { own: { ...budgets.own, healthy: undefined } };
  return { objects, derived: [facts.otherClusters, { ...budgets, ...own }] };
}
