import type { Seeded } from '../engine/seeded.ts';
import type { StartedPod } from '../kubernetes/workload.ts';
import type { FaultSettings } from '../store/faults.ts';
import type { Configuration } from '../store/raft/configuration.ts';
import { hasVote, votersOf } from '../store/raft/configuration.ts';
import type { Disk } from '../store/raft/disk.ts';
import { Raft } from '../store/raft/raft.ts';
import type { Runtime } from '../store/runtime.ts';
import { StoreNode } from '../store/store-node.ts';
import { addressOf } from './address.ts';
import type { EtcdCluster } from './etcd-cluster.ts';
import { Gateway } from './gateway/gateway.ts';

interface Container {
  readonly runtime: Runtime;
  readonly disk: Disk;
  readonly random: Seeded;
  /** Exits the process, so that the kubelet restarts it. */
  readonly exit: () => void;
}

/** A member publishes its name and client URLs once it has started. Until then it has none. */
interface Publication {
  readonly published: string;
}

/** Milliseconds from learning of its removal until it exits. */
const exitDelay: readonly [number, number] = [20, 300];
/** Milliseconds between a learner's checks of whether it has caught up and can request promotion. */
const promotionRetry = 1_000;
/** The duration of the preStop hook in milliseconds. The member must be removed within it. */
const preStopDuration = 500;

/** One etcd process. */
export class EtcdNode extends StoreNode {
  declare readonly cluster: EtcdCluster;
  readonly raft: Raft;
  readonly admin: Gateway;
  readonly isSecondCluster = false;
  /** Members that have started at least once, according to the entries applied here. */
  readonly started = new Set<string>();
  /** Members that were removed, according to the entries applied here. */
  readonly removed = new Set<string>();
  readonly #random: Seeded;
  readonly #exit: () => void;
  #applied: Configuration = [];
  #isExpelled = false;

  constructor(cluster: EtcdCluster, pod: StartedPod, { runtime, disk, random, exit }: Container) {
    super(cluster, runtime, pod.ip);
    this.#random = random.fork('node');
    this.#exit = exit;
    const id = disk.member ?? '';
    // Restores what was applied before the last exit.
    for (const { index, payload } of disk.entries) {
      if (index > disk.appliedIndex) break;
      if (payload.kind === 'command') this.#publish(payload.command);
      if (payload.kind === 'configuration') this.#configured(payload.configuration);
    }
    this.raft = new Raft({
      id,
      address: addressOf(pod.name, pod.host),
      hostAddress: `${pod.ip}:2380`,
      disk,
      library: cluster.library,
      runtime,
      wire: cluster.wire,
      random: random.fork('raft'),
      events: {
        applied: (command) => this.#publish(command),
        committed: (entry) => cluster.ledger.committed(this.name, entry),
        led: (term) => {
          const { lineage = 0 } = disk;
          cluster.ledger.led({ at: this.now, id, name: this.name, term, lineage });
          cluster.log(id, `leads term ${term}`);
        },
        steppedDown: () => cluster.log(id, 'steps down'),
        opened: (session) => cluster.contacts.opened(session),
        lostLog: () => this.#end('has lost its log, and panics'),
        changed: () => this.#changed(),
      },
    });
    this.admin = new Gateway(this, random.fork('gateway'));
  }

  /** The leader that this node follows, if it is reachable. */
  get leader(): EtcdNode | undefined {
    const { leaderId, endpoint } = this.raft;
    const leader = [...this.cluster.nodes.values()].findLast(({ id }) => id === leaderId);
    return leader && (leader === this || this.cluster.wire.isUp(endpoint, leader.raft.endpoint)) ? leader : undefined;
  }

  get isLearner(): boolean {
    return !hasVote(this.raft.configurations.latest, this.id);
  }

  /** A running voter that knows a leader. */
  get canServe(): boolean {
    return this.runtime.isAwake && this.isolatedSince === undefined && !this.isLearner && this.raft.leaderId !== '';
  }

  /** A leader accepts a new member only while every voter is connected. */
  get mayAdd(): boolean {
    return votersOf(this.raft.configurations.latest).every(({ id }) => id === this.id || this.isConnectedTo(id));
  }

  isConnectedTo(id: string): boolean {
    const { wire, nodes } = this.cluster;
    return [...nodes.values()].some((other) => other.id === id && wire.isUp(this.raft.endpoint, other.raft.endpoint));
  }

  /** Why it would refuse to remove a voter, following etcd's `mayRemoveMember`. */
  refusalToRemove(id: string): 'started' | 'unhealthy' | undefined {
    const { latest } = this.raft.configurations;
    if (!hasVote(latest, id)) return undefined;
    const others = votersOf(latest).filter((server) => server.id !== id);
    const started = others.filter((server) => this.started.has(server.id)).length;
    if (started < Math.floor(others.length / 2) + 1) return 'started';
    if (id !== this.id && !this.isConnectedTo(id)) return undefined;
    const active = votersOf(latest).filter((server) => server.id === this.id || this.isConnectedTo(server.id)).length;
    return active - 1 < Math.floor(others.length / 2) + 1 ? 'unhealthy' : undefined;
  }

  start(): void {
    this.raft.start();
    this.#introduce();
  }

  /** The preStop hook of some charts, which removes the member and wipes its data. */
  leave(): number {
    this.leader?.raft.change({ kind: 'removeServer', id: this.id }, () => {});
    this.runtime.after(preStopDuration - 1, () => {
      if (this.raft.configurations.latest.some(({ id }) => id === this.id)) return;
      this.raft.stop();
      this.raft.disk.wipe();
    });
    return preStopDuration;
  }

  /** Called when the member learns that it was removed. */
  expel(): void {
    if (this.#isExpelled || this.isStopping) return;
    this.#isExpelled = true;
    this.runtime.after(this.#random.between(...exitDelay), () => this.#end('was removed, and exits'));
  }

  /** A stalled disk blocks all of etcd, including its heartbeats. */
  protected override faultsChanged(before: FaultSettings): void {
    super.faultsChanged(before);
    if (before.log !== this.faults.settings.log) this.deafen(this.raft.isStuck);
  }

  #end(why: string): void {
    if (this.runtime.hasEnded) return;
    this.cluster.log(this.id, why);
    this.#exit();
  }

  #changed(): void {
    const { latest } = this.raft.configurations;
    if (latest === this.#applied) return;
    this.#configured(latest);
    this.cluster.expelRemoved();
    if (this.removed.has(this.id)) this.expel();
  }

  #configured(configuration: Configuration): void {
    for (const { id } of this.#applied) if (!configuration.some((server) => server.id === id)) this.removed.add(id);
    this.#applied = configuration;
  }

  #publish(command: unknown): void {
    this.started.add((command as Publication).published);
  }

  /** Retries until the member has published its name and, if it is to be promoted, is a voter. */
  #introduce(): void {
    const { latest } = this.raft.configurations;
    const isKnown = this.started.has(this.id);
    const staysLearner = ['learning', 'announced'].includes(this.cluster.settings.joins);
    const isMember = latest.some(({ id }) => id === this.id);
    if (isKnown && isMember && (staysLearner || !this.isLearner)) return;
    const raft = this.leader?.raft;
    if (isMember && !isKnown) raft?.apply({ published: this.id } satisfies Publication, () => {});
    else if (isMember && this.raft.disk.lastIndex >= (raft?.commitIndex ?? Number.POSITIVE_INFINITY))
      raft?.change({ kind: 'addVoter', id: this.id, address: this.raft.endpoint.address }, () => {});
    this.runtime.after(promotionRetry, () => this.#introduce());
  }
}
