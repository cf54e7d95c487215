import { protectedOrdinals } from '../../../src/api/spec.ts';
import type { Exchange } from '../engine/exchange.ts';
import { votersOf } from '../store/raft/configuration.ts';
import { cluster, namespace } from '../world/world.ts';
import type { World } from '../world/world.ts';
import { maxReadAge } from './reads.ts';
import type { StoreRead, Reads } from './reads.ts';

/** S14: checks every removal of a live member before its pod stops. */
export class PlannedVotes {
  readonly #world: World;
  readonly #reads: Reads;
  readonly #report: (message: string) => void;
  /** When the spec of the RaftCluster or of a StatefulSet last changed. */
  #changedAt = Number.NEGATIVE_INFINITY;

  constructor(world: World, reads: Reads, report: (rule: string, message: string) => void) {
    this.#world = world;
    this.#reads = reads;
    this.#report = (message) => report('S14', message);
    for (const kind of ['raftclusters', 'statefulsets'] as const)
      world.kubernetes.objects.watch(kind, ({ before, after }) => {
        if (before?.object.metadata.generation !== after?.object.metadata.generation) this.#changedAt = world.now;
      });
  }

  sending(exchange: Exchange, member: string): void {
    const { options, counts, now } = this.#world;
    const vote = `${member} is removed before its pod stops`;
    counts.add('member removed before its pod');
    if (options.store !== 'Etcd') this.#report(`${vote}, although this store keeps a removed member running`);
    if (this.#isUnstartedLearnerOfStray(exchange, member)) return counts.add('learner of a stray cluster removed');
    // Nothing can prevent a change inside the fence's window.
    if (now - this.#changedAt > maxReadAge) this.#desired(member, vote);
    const reads = this.#reads.recent(exchange);
    if (!reads.some((read) => isSpared(read, member))) this.#report(`${vote} without a quorum of the others`);
    if (reads.some(({ voters }) => voters.length > 2 || !voters.includes(member))) return;
    if (this.#world.etcd.settings.addsRemoved)
      this.#report(`${vote} from two voters, although it would be added again`);
  }

  /** The other checks read the real cluster, which does not list such a learner. A sole voter is its own quorum. */
  #isUnstartedLearnerOfStray({ origin }: Exchange, member: string): boolean {
    const { store, raftCluster } = this.#world;
    const receiver = store.nodeAtOrigin(origin);
    if (receiver?.isStray !== true || raftCluster?.spec.scaling?.addMembers !== true) return false;
    const { latest } = receiver.raft.configurations;
    const isLearner = latest.some(({ id, suffrage }) => id === member && suffrage !== 'Voter');
    const isReal = store.committed.some(({ id }) => id === member);
    return isLearner && !isReal && !store.node(member) && votersOf(latest).length === 1;
  }

  #desired(member: string, vote: string): void {
    const { store, kubernetes } = this.#world;
    const { spec } = kubernetes.objects.get('raftclusters', cluster.namespace, cluster.name) ?? {};
    const [, name = '', digits] = /^(.*)-(\d+)$/.exec(store.podOf(member)) ?? [];
    const ordinal = Number(digits);
    const set = kubernetes.objects.get('statefulsets', namespace, name)?.spec;
    if (!spec || !set) return this.#report(`${vote}, although its StatefulSet is unknown`);
    const start = set.ordinals?.start ?? 0;
    const sized = spec.scaling?.statefulSet ?? spec.members[0]?.statefulSet;
    // A learner that never started may be removed again.
    const isLearner = store.committed.some(({ id, suffrage }) => id === member && suffrage !== 'Voter');
    const isTakenBack = isLearner && spec.scaling?.addMembers === true && !store.node(member);
    if (isTakenBack) return;
    if (sized !== name || (spec.replicas ?? set.replicas) >= set.replicas)
      this.#report(`${vote}, although the pod is desired`);
    if (ordinal !== start + set.replicas - 1) this.#report(`${vote}, although another pod stops next`);
    const index = spec.members.findIndex(({ statefulSet }) => statefulSet === name);
    if (protectedOrdinals(spec, index).includes(ordinal)) this.#report(`${vote}, and it is protected`);
  }
}

/** Whether a majority of the remaining voters was running. */
function isSpared({ voters, running }: StoreRead, member: string): boolean {
  const others = voters.filter((id) => id !== member).length;
  return running.filter((id) => id !== member).length >= Math.floor(others / 2) + 1;
}
