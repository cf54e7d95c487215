import type { StartedPod } from '../kubernetes/workload.ts';
import { hasVote } from '../store/raft/configuration.ts';
import { Raft } from '../store/raft/raft.ts';
import type { Boot } from '../store/store-cluster.ts';
import { StoreNode } from '../store/store-node.ts';
import { NatsApi } from './nats-api.ts';
import type { NatsCluster } from './nats-cluster.ts';
import type { Assignment } from './stream.ts';

/** Milliseconds between two attempts to join, and for a leader to step down in lame-duck mode. */
const joinInterval = 1_000;
const stepDownTime = 200;
/** After three missed heartbeats a partition shows, although the leader stays in office. Milliseconds. */
export const contactLimit = 3_000;

export function addressOf(pod: string, host = `${pod}.arc-headless`): string {
  return `${host}:6222`;
}

/** One NATS server. */
export class NatsNode extends StoreNode {
  declare readonly cluster: NatsCluster;
  readonly raft: Raft;
  readonly admin: NatsApi;
  readonly isSecondCluster = false;
  leaderSince = 0;
  /** It has been a member since it started. */
  #hasJoined = false;

  constructor(
    cluster: NatsCluster,
    pod: StartedPod,
    { runtime, disk, random }: Pick<Boot<NatsNode>, 'runtime' | 'disk' | 'random'>,
  ) {
    super(cluster, runtime, pod.ip);
    const id = pod.name;
    this.raft = new Raft({
      id,
      address: addressOf(id, pod.host),
      hostAddress: `${pod.ip}:6222`,
      disk,
      library: cluster.library,
      runtime,
      wire: cluster.wire,
      random: random.fork('raft'),
      events: {
        applied: () => {},
        committed: (entry) => cluster.recordCommit(this.name, entry),
        led: (term) => this.#led(term),
        steppedDown: () => cluster.log(id, 'steps down'),
        opened: (session) => cluster.contacts.opened(session),
        lostLog: () => {},
        changed: () => {},
      },
    });
    this.admin = new NatsApi(this, random.fork('api'));
  }

  /** It was removed while it ran. JetStream stays off until it restarts. */
  get isDisabled(): boolean {
    return this.raft.state === 'Shutdown';
  }

  /** The meta leader, if a route leads to it. */
  get reachableLeader(): NatsNode | undefined {
    const { leader } = this.cluster;
    const isRouted = this.isolatedSince === undefined && leader?.isolatedSince === undefined;
    return leader === this || isRouted ? leader : undefined;
  }

  /** The leader's messages are broadcast, so a server that waits to join follows the log without being a member. */
  get followed(): NatsNode | undefined {
    const leader = this.reachableLeader;
    const isListed = leader && hasVote(leader.raft.configurations.latest, this.id);
    return leader !== this && leader?.runtime.isAwake === true && !isListed ? leader : undefined;
  }

  /** As far as it has applied the meta group's log. */
  get assignments(): readonly Assignment[] {
    const { entries, appliedIndex } = (this.followed ?? this).raft.disk;
    const { payload } =
      entries.findLast(({ index, payload: { kind } }) => index <= appliedIndex && kind === 'command') ?? {};
    return payload?.kind === 'command' ? (payload.command as readonly Assignment[]) : [];
  }

  get held(): readonly Assignment[] {
    return this.assignments.filter(({ peers }) => peers.includes(this.id));
  }

  /** A leader always considers itself current. A follower compares its log with the last heartbeat. */
  get isCurrentInMeta(): boolean {
    const { raft, now } = this;
    if (this.isDisabled) return false;
    if (raft.isLeader || this.followed) return true;
    const isBehind = raft.commitIndex === 0 || raft.disk.lastIndex < (this.reachableLeader?.raft.commitIndex ?? 0);
    return raft.leaderId !== '' && now - (raft.lastContact ?? -Infinity) <= contactLimit && !isBehind;
  }

  start(): void {
    this.raft.start();
    this.#watchMembership();
  }

  /** Lame-duck mode: it transfers leadership, and stays a member. */
  leave(): number {
    if (this.raft.isLeader) this.raft.transfer(() => {});
    return stepDownTime;
  }

  #led(term: number): void {
    const { cluster, id, name, now: at } = this;
    this.leaderSince = at;
    cluster.ledger.led({ at, id, name, term, lineage: this.raft.disk.lineage ?? 0 });
    cluster.log(id, `leads term ${term}`);
    this.runtime.after(0, () => cluster.streams.propose());
  }

  /** The leader adds every server that it can reach, unless that server was removed recently. */
  #watchMembership(): void {
    const { id, cluster, raft } = this;
    const isMember = hasVote(cluster.committed, id);
    const leader = this.followed;
    this.#hasJoined ||= isMember;
    if (this.#hasJoined && !isMember && leader) {
      cluster.log(id, 'sees that it was removed, and disables JetStream');
      return raft.stop();
    }
    if (!isMember && leader?.raft.configurations.isStable === true && cluster.mayJoin(id))
      leader.raft.change({ kind: 'addVoter', id, address: raft.endpoint.address }, () => {});
    this.runtime.after(joinInterval, () => this.#watchMembership());
  }
}
