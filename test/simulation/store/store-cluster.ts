import type { Exchange } from '../engine/exchange.ts';
import type { Network } from '../engine/network.ts';
import type { Seeded } from '../engine/seeded.ts';
import type { StartedPod } from '../kubernetes/workload.ts';
import type { DeleteFault, ViewFault } from './faults.ts';
import type { ContactRecords } from './oracle/contact-records.ts';
import { Contacts } from './oracle/contacts.ts';
import { Ledger } from './oracle/ledger.ts';
import type { RemovalRequest } from './oracle/removal-request.ts';
import { type Configuration, quorumOf, votersOf } from './raft/configuration.ts';
import { Disk } from './raft/disk.ts';
import type { Library } from './raft/library.ts';
import type { Runtime } from './runtime.ts';
import type { StoreNode } from './store-node.ts';
import { type Endpoint, Wire } from './wire/wire.ts';

/** Settings that every store has. */
export interface StoreSettings {
  /** Whether a node leaves the cluster on SIGTERM. If false, its shutdown times out before that. */
  readonly leaves: boolean;
  /** Milliseconds from SIGTERM to the leave. */
  readonly leaveDelay: number;
  /** Milliseconds from the start of a process until it listens. */
  readonly bootDelay: readonly [number, number];
}

/** A pod that is added as a learner, or promoted if `member` is set. */
export interface Admitted {
  readonly pod: string;
  readonly member?: string;
}

/** The start of one process, once it has locked its disk. */
export interface Boot<Node extends StoreNode> {
  readonly pod: StartedPod;
  readonly runtime: Runtime;
  readonly disk: Disk;
  readonly random: Seeded;
  /** Starts listening. */
  readonly enter: (node: Node) => void;
  /** Exits, so that Kubernetes restarts the container. */
  readonly exit: () => void;
}

export interface ClusterHooks {
  /** Receives the events for the run's trace. */
  readonly log?: (who: string, what: string) => void;
}

/**
 * The processes of one store, their disks, the network between them, and their actual history. Store-specific behaviour
 * is in each store's folder: its nodes, their admin API, and how they start, join and leave.
 */
export abstract class StoreCluster<Node extends StoreNode = StoreNode> {
  abstract settings: StoreSettings;
  /** Where the admin API listens. */
  abstract readonly port: number;
  /** Requests from one operator to one node within 10 s: far above normal load, and far below a hot loop. */
  readonly requestLimit: number = 300;
  readonly network: Network;
  readonly random: Seeded;
  readonly library: Library;
  readonly wire: Wire;
  readonly ledger = new Ledger(() => this.#attached.values());
  readonly contacts = new Contacts();
  /** Every request to remove a member that has reached a node, in order. */
  readonly removals: RemovalRequest[] = [];
  readonly #nodes = new Map<string, Node>();
  readonly #byEndpoint = new Map<Endpoint, Node>();
  readonly #disks = new Map<string, Disk>();
  readonly #strayDisks = new Map<string, Disk>();
  /** By the UID of their pods. */
  readonly #attached = new Map<string, Disk>();
  readonly #log: (who: string, what: string) => void;
  #lineages = 0;
  #starts = 0;

  constructor(network: Network, random: Seeded, library: Library, { log }: ClusterHooks) {
    this.network = network;
    this.random = random;
    this.library = library;
    this.wire = new Wire(network.timeline, random.fork('wire'));
    this.wire.onChange(() => this.contactsChanged());
    this.#log = log ?? (() => {});
  }

  /** Secrets that must not appear in any output. */
  abstract readonly secrets: readonly string[];
  /** The faults that its nodes, or a proxy, can show on a removal and on a read. */
  abstract readonly deleteFaults: readonly DeleteFault[];
  abstract readonly viewFaults: readonly ViewFault[];
  abstract readonly records: ContactRecords;

  /** Starts a node in a container that has locked its disk. */
  abstract boot(start: Boot<Node>): void;

  /** The ID of the member that a request would remove, or undefined if it is not a removal. */
  abstract removalIn(exchange: Pick<Exchange, 'method' | 'path' | 'body'>): string | undefined;

  /** Whether a request reads the configuration. */
  abstract isRead(exchange: Pick<Exchange, 'method' | 'path' | 'body'>): boolean;

  /** The pod that a request would add as a learner or promote, if any. */
  admissionIn?(exchange: Pick<Exchange, 'path' | 'body'>): Admitted | undefined;

  /** The pod that a member belongs to. */
  podOf(id: string): string {
    return id;
  }

  /** The member's ID as the operator and the spec know it. */
  shownId(id: string): string {
    return id;
  }

  /** Replaces member IDs in the operator's output with the simulation's names. */
  readable<Written>(written: Written): Written {
    return written;
  }

  /** The live processes by name. One that outlived its pod may share its member ID with a newer one. */
  get nodes(): ReadonlyMap<string, Node> {
    return this.#nodes;
  }

  get now(): number {
    return this.network.timeline.now;
  }

  /** The newest running process of that id. */
  node(id: string): Node | undefined {
    return [...this.#nodes.values()].findLast((node) => node.id === id);
  }

  /** Who listens at an origin. */
  nodeAtOrigin(origin: string): Node | undefined {
    return [...this.#nodes.values()].find((node) => origin === this.#originOf(node));
  }

  /** The leader of the real cluster, frozen or not. */
  get leader(): Node | undefined {
    const lineage = this.ledger.real?.lineage;
    let best: Node | undefined;
    for (const node of this.#nodes.values()) {
      const { disk, isLeader } = node.raft;
      if (!isLeader || disk.lineage !== lineage) continue;
      if (best === undefined || disk.term > best.raft.disk.term) best = node;
    }
    return best;
  }

  /** The last committed configuration of the real cluster. */
  get committed(): Configuration {
    return this.ledger.real?.configuration ?? [];
  }

  /** The committed voters whose process is running, not frozen and not partitioned. */
  get runningVoters(): readonly string[] {
    return votersOf(this.committed).flatMap(({ id }) => (this.#isRunning(id, 0) ? id : []));
  }

  /**
   * Also includes voters that were partitioned less than a leader lease ago, which not even the leader can know yet. A
   * sole voter has no peer to be partitioned from.
   */
  get seeminglyRunning(): readonly string[] {
    const { leaderLease, leaseCheck } = this.library;
    const voters = votersOf(this.committed);
    const unnoticed = voters.length === 1 ? Infinity : leaderLease + leaseCheck[1];
    return voters.flatMap(({ id }) => (this.#isRunning(id, unnoticed) ? id : []));
  }

  /** The voters that the leader is in contact with, itself included. Empty without a leader. */
  get liveVoters(): readonly string[] {
    const { leader } = this;
    if (leader === undefined || !leader.runtime.isAwake) return [];
    return votersOf(this.committed).flatMap(({ id }) => {
      return id === leader.id || this.contacts.isInContact(leader.name, id) ? id : [];
    });
  }

  /** Whether a majority of the committed voters runs. */
  get hasQuorum(): boolean {
    return this.runningVoters.length >= quorumOf(this.committed);
  }

  /**
   * Whether a query to the process `listener` at some moment in the period had to show `speaker` as live. A single
   * contact may be enough.
   */
  wasHeard(listener: string, speaker: string, from: number, to: number): boolean {
    return this.contacts.heardWithin(listener, speaker, from, to);
  }

  /**
   * The last contact of the process `listener` with member `speaker` on any channel, or undefined if there was none.
   */
  lastHeard(listener: string, speaker: string): number | undefined {
    return this.contacts.lastHeard(listener, speaker, this.now);
  }

  /** The data that belongs to a volume; a new name is an empty one. */
  disk(volume: string): Disk {
    const known = this.#disks.get(volume);
    if (known !== undefined) return known;
    const disk = new Disk();
    this.#disks.set(volume, disk);
    return disk;
  }

  /** The disk of a pod, from its first process until nothing of it is left. */
  attach({ uid, disk }: StartedPod): Disk {
    const attached = this.disk(disk);
    this.#attached.set(uid, attached);
    return attached;
  }

  /** Another directory on the pod's volume. It is never attached, so its history is never the real cluster's. */
  strayDisk({ disk: volume }: StartedPod): Disk {
    const disk = this.#strayDisks.get(volume) ?? new Disk();
    this.#strayDisks.set(volume, disk);
    return disk;
  }

  detach(uid: string): void {
    this.#attached.delete(uid);
  }

  /** The volumes that hold anything of that member. */
  disksOf(member: string): readonly { readonly volume: string; readonly disk: Disk }[] {
    return [...this.#disks]
      .filter(([, disk]) => disk.member === member && disk.lastIndex > 0)
      .map(([volume, disk]) => ({ volume, disk }));
  }

  nodeOf(endpoint: Endpoint | undefined): Node | undefined {
    return endpoint === undefined ? undefined : this.#byEndpoint.get(endpoint);
  }

  /** A name for a new process. */
  nextName(pod: StartedPod): string {
    return `${pod.namespace}/${pod.name}#${++this.#starts}`;
  }

  nextLineage(): number {
    return ++this.#lineages;
  }

  /** Registers a process that has started listening. */
  enter(node: Node): void {
    this.#nodes.set(node.name, node);
    this.#byEndpoint.set(node.raft.endpoint, node);
    this.network.attach(this.#originOf(node), node.admin);
    this.log(node.id, node.isSecondCluster || node.isStray ? 'starts and bootstraps a separate cluster' : 'starts');
    node.start();
  }

  /** Closes its listener, unless a newer process has taken over its IP address. */
  closePort(node: Node): void {
    const origin = this.#originOf(node);
    if (this.network.hostAt(origin) === node.admin) this.network.detach(origin);
    node.admin.end();
  }

  left(node: Node): void {
    this.contactsChanged();
    this.closePort(node);
    this.#nodes.delete(node.name);
    this.#byEndpoint.delete(node.raft.endpoint);
    this.log(node.id, 'has exited');
  }

  log(who: string, what: string): void {
    this.#log(who, what);
  }

  /** Called when connectivity may have changed. */
  protected contactsChanged(): void {}

  /** A node that has been cut off for no longer than `grace` milliseconds counts. */
  #isRunning(id: string, grace: number): boolean {
    return [...this.#nodes.values()].some(({ id: its, runtime, raft, isolatedSince, isStray }) => {
      const isCutOff = isolatedSince !== undefined && this.now - isolatedSince >= grace;
      return its === id && runtime.isAwake && raft.state !== 'Shutdown' && !isCutOff && !isStray;
    });
  }

  #originOf({ ip }: Node): string {
    return `http://${ip}:${this.port}`;
  }
}
