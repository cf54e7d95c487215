import type { Seeded } from '../engine/seeded.ts';
import type { StartedPod } from '../kubernetes/workload.ts';
import { hasVote } from '../store/raft/configuration.ts';
import type { Disk } from '../store/raft/disk.ts';
import { Raft } from '../store/raft/raft.ts';
import type { Runtime } from '../store/runtime.ts';
import { StoreNode } from '../store/store-node.ts';
import { VaultApi } from './vault-api.ts';
import type { VaultCluster } from './vault-cluster.ts';

interface Container {
  readonly runtime: Runtime;
  readonly disk: Disk;
  readonly random: Seeded;
}

/** A standby's last heartbeat on the forwarding connection, as the active node received it. */
export interface Echo {
  readonly at: number;
  readonly ip: string;
}

/** Milliseconds between two heartbeats on the forwarding connection, and between two attempts to join or be promoted. */
const echoInterval = 5_000;
const joinInterval = 2_000;

export function addressOf(pod: string, host = `${pod}.arc-internal`): string {
  return `${host}:8201`;
}

/** One Vault process. Raft and request forwarding are separate connections, and either can fail alone. */
export class VaultNode extends StoreNode {
  declare readonly cluster: VaultCluster;
  readonly raft: Raft;
  readonly admin: VaultApi;
  readonly isSecondCluster = false;
  /** While active: the last heartbeat of each standby. */
  readonly echoes = new Map<string, Echo>();
  activeSince = 0;
  /** While a standby: when it last reached the active node. */
  echoedAt: number;
  isForwardingCut = false;
  /** Its state machine stays at this index while its log grows. */
  appliedUpTo = Infinity;
  readonly #pod: string;
  #wasListed = false;

  constructor(cluster: VaultCluster, pod: StartedPod, { runtime, disk, random }: Container) {
    super(cluster, runtime, pod.ip);
    this.#pod = pod.name;
    this.echoedAt = runtime.now;
    const id = disk.member ?? '';
    this.raft = new Raft({
      id,
      address: addressOf(pod.name, pod.host),
      hostAddress: `${pod.ip}:8201`,
      disk,
      library: cluster.library,
      runtime,
      wire: cluster.wire,
      random: random.fork('raft'),
      events: {
        applied: () => {},
        committed: (entry) => cluster.ledger.committed(this.name, entry),
        led: (term) => this.#led(term),
        steppedDown: () => cluster.log(id, 'steps down'),
        opened: (session) => cluster.contacts.opened(session),
        lostLog: () => {},
        changed: () => this.#changed(),
      },
    });
    this.admin = new VaultApi(this, random.fork('api'));
  }

  get isSealed(): boolean {
    return this.raft.state === 'Shutdown';
  }

  /** The last active node that it knew of, even if that has since been deposed, provided that forwarding reaches it. */
  get forwardsTo(): VaultNode | undefined {
    const active = this.cluster.node(this.cluster.lastActive.get(this.id) ?? '');
    const isCut = (node: VaultNode) => node.isForwardingCut || node.isolatedSince !== undefined;
    return active && active !== this && !isCut(this) && !isCut(active) ? active : undefined;
  }

  start(): void {
    const { sealed, markedRemoved } = this.cluster;
    this.raft.start();
    if (sealed.has(this.#pod) || markedRemoved.has(this.id)) return this.raft.stop();
    this.#keepEchoing();
    this.#join();
  }

  /** Vault never removes itself. */
  leave(): number {
    return 0;
  }

  #led(term: number): void {
    const { cluster, id, name, now: at } = this;
    this.activeSince = at;
    this.echoes.clear();
    cluster.ledger.led({ at, id, name, term, lineage: this.raft.disk.lineage ?? 0 });
    cluster.log(id, `leads term ${term}`);
  }

  #changed(): void {
    const { leaderId, configurations } = this.raft;
    const isListed = configurations.latest.some(({ id }) => id === this.id);
    if (this.#wasListed && !isListed) this.runtime.after(200, () => this.#markRemoved());
    this.#wasListed = isListed;
    if (leaderId === '' || leaderId === this.cluster.lastActive.get(this.id)) return;
    this.cluster.lastActive.set(this.id, leaderId);
    this.runtime.after(5, () => this.#echo());
  }

  #markRemoved(): void {
    this.cluster.markedRemoved.add(this.id);
    this.cluster.log(this.id, 'sees that it was removed, and seals itself');
    this.raft.stop();
  }

  #keepEchoing(): void {
    if (this.isSealed) return;
    this.#echo();
    this.runtime.after(echoInterval, () => this.#keepEchoing());
  }

  /**
   * A removed member learns of its removal only from the active node that it knew. Under a new one, it keeps running as
   * a non-member.
   */
  #echo(): void {
    const active = this.forwardsTo;
    if (this.isSealed || !active?.raft.isLeader || !active.runtime.isAwake) return;
    if (!active.raft.configurations.latest.some(({ id }) => id === this.id)) return this.#markRemoved();
    this.echoedAt = this.now;
    active.echoes.set(this.id, { at: this.now, ip: this.ip });
    this.cluster.echoed(active, this);
  }

  /** `retry_join` on an empty volume, which replaces the member at its address, and then promotion by autopilot. */
  #join(): void {
    const { id, raft, cluster } = this;
    if (this.isSealed || hasVote(raft.configurations.latest, id)) return;
    this.runtime.after(joinInterval, () => this.#join());
    const { leader } = cluster;
    if (!leader?.runtime.isAwake || !cluster.wire.isUp(raft.endpoint, leader.raft.endpoint)) return;
    const { address } = raft.endpoint;
    const listed = leader.raft.configurations.latest.find((server) => server.address === address);
    const change = (kind: 'addVoter' | 'addNonvoter') => leader.raft.change({ kind, id, address }, () => {});
    if (listed?.id === id) return raft.disk.lastIndex >= leader.raft.commitIndex ? change('addVoter') : undefined;
    if (!raft.disk.isEmpty) return;
    if (listed) return leader.raft.change({ kind: 'removeServer', id: listed.id }, () => {});
    change(cluster.settings.founders.includes(id) ? 'addVoter' : 'addNonvoter');
  }
}
