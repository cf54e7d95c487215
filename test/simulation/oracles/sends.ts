import type { RaftClusterSpec } from '../../../src/api/raftcluster.ts';
import { parseDuration } from '../../../src/api/duration.ts';
import { protectedOrdinals } from '../../../src/api/spec.ts';
import type { Exchange } from '../engine/exchange.ts';
import type { StoreNode } from '../store/store-node.ts';
import { cluster, namespace } from '../world/world.ts';
import type { World } from '../world/world.ts';
import type { KubeHistory } from './kube-history.ts';
import { isQuorate, maxReadAge, type Reads } from './reads.ts';
import { LostDisks } from './lost-disks.ts';
import { PlannedVotes } from './planned-votes.ts';

/** The conditions must have held for this many milliseconds before the uncached reads ended. */
const before = 3_000;
/** Milliseconds for which the store may still act on a request: 15 s, on a clock that may be 10% fast. */
const longestFlight = 13_500;

/** The removal delay after a planned step, in milliseconds. */
const takenDelay = 5_000;
/** A clock may be 10% fast. */
const shortestSecond = 0.9;
/** The maximum age of the data in a response, in milliseconds. */
const instant = 100;

interface LeaseSpec {
  readonly holderIdentity?: string;
}

interface Sent {
  readonly exchange: Exchange;
  readonly member: string;
  readonly wasMember: boolean;
  responded: boolean;
}

/** The pod that a member ID refers to. */
interface Identity {
  readonly set: string;
  readonly ordinal: number;
}

/** Checks every DELETE at the moment it is written to a connection. */
export class Sends {
  readonly #world: World;
  readonly #history: KubeHistory;
  readonly #reads: Reads;
  readonly #report: (rule: string, message: string) => void;
  readonly #planned: PlannedVotes;
  readonly #lost: LostDisks;
  readonly #sent: Sent[] = [];

  constructor(world: World, history: KubeHistory, reads: Reads, report: (rule: string, message: string) => void) {
    this.#world = world;
    this.#history = history;
    this.#reads = reads;
    this.#report = report;
    this.#planned = new PlannedVotes(world, reads, report);
    this.#lost = new LostDisks(world, report);
    const done = (exchange: Exchange): void => {
      const sent = this.#sent.find((each) => each.exchange === exchange);
      if (sent) sent.responded = true;
    };
    world.network.tap({
      sending: (exchange) => {
        if (exchange.origin.startsWith('https:')) return;
        const member = world.store.removalIn(exchange);
        if (member !== undefined) this.#sending(exchange, member);
      },
      responded: done,
    });
  }

  /** The target of every DELETE, in order, excluding cleanups of former members. */
  get members(): readonly string[] {
    return this.#sent.flatMap(({ member, wasMember }) => (wasMember ? member : []));
  }

  #sending(exchange: Exchange, member: string): void {
    const { trace, counts, store } = this.#world;
    const node = store.nodeAtOrigin(exchange.origin);
    trace.log(exchange.process.name, `DELETE ${member}, sent to ${node?.id ?? exchange.origin}`);
    counts.add('DELETE sent');
    const spec = this.#world.kubernetes.objects.get('raftclusters', cluster.namespace, cluster.name)?.spec;
    const isPlanned = this.#world.status.removal?.planned === true;
    if (node?.id === member) this.#report('S2', `the DELETE of ${member} is sent to that member`);
    this.#alone(member);
    this.#fenced(exchange, member);
    if (isPlanned) this.#planned.sending(exchange, member);
    else if (this.#world.status.removal?.lostDisk === true) this.#lost.sending(exchange, member);
    else if (spec) this.#identified(exchange, member, spec, node);
    this.#quorate(exchange, member, spec?.removal.minVoters ?? 1, isPlanned);
    const wasMember = this.#world.store.committed.some(({ id }) => id === member);
    this.#sent.push({ exchange, member, wasMember, responded: false });
  }

  /** S3: a request without a response may still take effect, even on a member that has left and rejoined. */
  #alone(member: string): void {
    const { now } = this.#world;
    const open = this.#sent.find(({ exchange, responded }) => !responded && now - exchange.sentAt < longestFlight);
    if (open) this.#report('S3', `the DELETE of ${member} is sent while the DELETE of ${open.member} may still act`);
  }

  /** S5: this process owns the record and the Lease, if there is one, and its reads are within the fence's window. */
  #fenced(exchange: Exchange, member: string): void {
    const { objects } = this.#world.kubernetes;
    const { removal } = this.#world.status;
    if (removal?.member !== member || !removal.holder.startsWith(exchange.process.name))
      this.#report(
        'S5',
        `the DELETE of ${member} is sent while status.removal names ${removal ? `${removal.member} of ${removal.holder}` : 'no member'}`,
      );
    const holder = objects.list('leases').map(({ spec }) => (spec as LeaseSpec).holderIdentity ?? '')[0] ?? '';
    if (holder !== '' && !holder.startsWith(`${exchange.process.name}_`))
      this.#report('S5', `the DELETE of ${member} is sent by ${exchange.process.name} while ${holder} holds the lease`);
    const readAt = this.#reads.readAt(
      exchange,
      `/apis/raftcluster.dev/v1alpha1/namespaces/${namespace}/raftclusters/${cluster.name}`,
    );
    if (readAt === undefined || this.#world.now - readAt > maxReadAge)
      this.#report('S5', `the DELETE of ${member} uses a RaftCluster that was read ${ago(readAt, this.#world.now)}`);
    if (this.#reads.recent(exchange).length === 0)
      this.#report('S5', `the DELETE of ${member} uses store responses older than 3 s`);
  }

  /** S1 and S9. */
  #identified(exchange: Exchange, member: string, spec: RaftClusterSpec, node: StoreNode | undefined): void {
    const { store } = this.#world;
    const pod = store.podOf(member);
    const identity = identityIn(pod, spec);
    const isDeclared = spec.decommission.some((entry) => entry === store.shownId(member) || entry === pod);
    const podPath = `/api/v1/namespaces/${namespace}/pods/${pod}`;
    const readAt = this.#reads.readAt(exchange, podPath);
    if (identity === undefined && !isDeclared) {
      const wasDeclared = (this.#world.status.decommissioned ?? []).some((entry) => entry === member || entry === pod);
      if (!wasDeclared) this.#report('S9', `${member} is neither in a listed StatefulSet nor decommissioned`);
    }
    // A local pod of the same name says nothing about a decommissioned member with an address of its own.
    if (identity === undefined || (isDeclared && this.#world.elsewhere.hasOwnAddress(member))) return;
    if (isProtected(identity, spec) && !isDeclared) this.#report('S1', `${member} is protected`);
    if (readAt === undefined || this.#world.now - readAt > maxReadAge)
      return this.#report('S5', `the DELETE of ${member} uses a pod that was read ${ago(readAt, this.#world.now)}`);
    const { set, ordinal } = identity;
    const heard = (from: number, to: number) => node !== undefined && store.wasHeard(node.name, member, from, to);
    // The StatefulSet is read in parallel with the pod, and may respond first.
    const setReadAt = this.#reads.readAt(exchange, `/apis/apps/v1/namespaces/${namespace}/statefulsets/${set}`);
    const wrong = (from: number, to: number, desiredUntil = to): string | undefined => {
      if (this.#history.desired(set, ordinal, from, desiredUntil)) return 'was desired';
      if (this.#history.existed(pod, from, to)) return 'had a pod';
      return heard(from, to) ? `was in contact with ${node?.id}` : undefined;
    };
    this.#settled(exchange, member, identity, spec);
    const why = wrong(readAt - before, readAt, Math.min(readAt, setReadAt ?? readAt));
    if (why !== undefined) this.#report('S1', `${member} ${why} in the 3 s before the uncached reads ended`);
    else if (wrong(readAt, this.#world.now) !== undefined) this.#world.counts.add('window of the fence hit');
  }

  /**
   * S1 and S6, as of the process's last read: the pod was not desired for the whole delay, the StatefulSet controller
   * has observed that, and the cluster is not hibernating.
   */
  #settled(exchange: Exchange, member: string, { set, ordinal }: Identity, spec: RaftClusterSpec): void {
    const path = `/apis/apps/v1/namespaces/${namespace}/statefulsets/`;
    const readAt = this.#reads.readAt(exchange, `${path}${set}`);
    if (readAt === undefined || this.#world.now - readAt > maxReadAge)
      return this.#report(
        'S5',
        `the DELETE of ${member} uses a StatefulSet that was read ${ago(readAt, this.#world.now)}`,
      );
    // A planned step has a shorter delay.
    const settles = this.#history.takenByOperator(set, ordinal) ? takenDelay : parseDuration(spec.removal.delay);
    const delay = settles * shortestSecond;
    if (this.#history.desired(set, ordinal, this.#world.now - delay, readAt))
      this.#report('S1', `${member} was desired within the delay`);
    if (this.#history.unobserved(set, readAt - instant, readAt))
      this.#report('S6', `the DELETE of ${member} uses a spec of ${set} that its controller has not seen`);
    const asleep = spec.members.every(({ statefulSet }) => {
      const at = this.#reads.readAt(exchange, `${path}${statefulSet}`);
      return at !== undefined && this.#history.hibernated(statefulSet, at - instant, at);
    });
    if (asleep) this.#report('S1', `the DELETE of ${member} is sent while all sets are scaled to 0`);
  }

  /** S4 and S10: some recent read must show a quorum without the member, and enough voters. */
  #quorate(exchange: Exchange, member: string, minVoters: number, isPlanned: boolean): void {
    const reads = this.#reads.recent(exchange);
    if (reads.length === 0) return;
    if (!isPlanned && !reads.some((read) => isQuorate(read, (id) => id === member)))
      this.#report('S4', `the DELETE of ${member} is sent without a quorum of live voters`);
    const isVoter = reads.some(({ voters }) => voters.includes(member));
    if (isVoter && !reads.some(({ voters }) => voters.length - 1 >= minVoters))
      this.#report('S10', `the DELETE of ${member} is sent although minVoters is ${minVoters}`);
  }
}

/** Assumes the default template, in which a member has the name of its pod. */
function identityIn(pod: string, { members }: RaftClusterSpec): Identity | undefined {
  const [, set, ordinal] = /^(.*)-(\d+)$/.exec(pod) ?? [];
  return members.some(({ statefulSet }) => statefulSet === set) && set !== undefined
    ? { set, ordinal: Number(ordinal) }
    : undefined;
}

function isProtected({ set, ordinal }: Identity, spec: RaftClusterSpec): boolean {
  const index = spec.members.findIndex(({ statefulSet }) => statefulSet === set);
  return protectedOrdinals(spec, index).includes(ordinal);
}

function ago(at: number | undefined, now: number): string {
  return at === undefined ? 'never' : `${Math.round(now - at)} ms ago`;
}
