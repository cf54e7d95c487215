import type { DataComparison } from '../../membership/model/evidence.ts';
import type { Facts } from '../../membership/model/observation.ts';
import type { Settings } from '../../membership/model/settings.ts';
import { isFollowed } from '../../membership/views/cluster-state.ts';
import { isComparisonDue } from '../../membership/views/data-check.ts';
import type { Judgement } from '../../membership/views/judgement.ts';
import type { Clock } from '../../ports/clock.ts';
import type { AddressedPod, AdminAccess } from '../admin/admin-access.ts';

/** etcd commits nothing to disk while it hashes. A repeat waits this many times as long as the last attempt took. */
const pauseFactor = 10;

interface HashQuery {
  readonly facts: Facts;
  readonly settings: Settings;
  readonly access: AdminAccess;
  readonly pods: readonly AddressedPod[];
  readonly judgement: Judgement;
}

interface Attempt {
  /** The term, and the live voters with their pods, the leader first. */
  readonly key: string;
  readonly comparison: DataComparison;
  /** Monotonic milliseconds. */
  readonly reusedUntil: number;
}

/** Compares the data of the live voters with the leader's, when the core calls for it. */
export class HashReader {
  readonly #clock: Pick<Clock, 'now'>;
  readonly #attempts = new WeakMap<AdminAccess, Attempt>();

  constructor(clock: Pick<Clock, 'now'>) {
    this.#clock = clock;
  }

  async read({ facts, settings, judgement, access, pods }: HashQuery, signal: AbortSignal): Promise<DataComparison> {
    const { compareData } = access.driver;
    const startedAt = this.#clock.now().monotonic;
    const { leader, views, liveVoters } = judgement;
    const isDue = leader && isFollowed(judgement, leader) && isComparisonDue(facts, settings, judgement);
    if (!compareData || !isDue) return { kind: 'skipped' };
    const voters = pods.flatMap((pod) => {
      const id = views.find(({ podUid }) => podUid === pod.uid)?.view.memberId;
      return id !== undefined && liveVoters.includes(id) ? { id, pod } : [];
    });
    const reference = voters.find(({ pod }) => pod.uid === leader.podUid);
    if (!reference) return { kind: 'skipped' };
    const others = voters.filter((voter) => voter !== reference);
    const key = [leader.view.term, ...[reference, ...others].map(({ id, pod }) => `${id}/${pod.uid}`)].join();
    const last = this.#attempts.get(access);
    if (last?.key === key && startedAt < last.reusedUntil) return last.comparison;

    const nodes = others.map(({ pod }) => access.readNode(pod, signal));
    const matches = nodes.length > 0 ? await compareData(access.readNode(reference.pod, signal), nodes) : [];
    const differing = others.filter((_, index) => matches[index]?.kind === 'different').map(({ id }) => id);
    const comparison: DataComparison =
      differing.length > 0
        ? { kind: 'different', reference: reference.id, members: differing }
        : (matches.find((match) => match.kind === 'failed') ?? { kind: 'same', members: voters.map(({ id }) => id) });
    const endedAt = this.#clock.now().monotonic;
    this.#attempts.set(access, { key, comparison, reusedUntil: endedAt + pauseFactor * (endedAt - startedAt) });
    return comparison;
  }
}
