import { createHash } from 'node:crypto';

import type { Exchange } from '../engine/exchange.ts';
import type { Network } from '../engine/network.ts';
import type { Seeded } from '../engine/seeded.ts';
import { viewFaults } from '../store/admin/misbehaviour.ts';
import type { DeleteFault } from '../store/faults.ts';
import { MemberIds } from '../store/member-ids.ts';
import type { ContactRecords } from '../store/oracle/contact-records.ts';
import { quorumOf } from '../store/raft/configuration.ts';
import { bootstrapEntry } from '../store/raft/disk.ts';
import type { Entry } from '../store/raft/entry.ts';
import type { Library } from '../store/raft/library.ts';
import { type Boot, type ClusterHooks, StoreCluster, type StoreSettings } from '../store/store-cluster.ts';
import { accountUsers, systemUser } from './accounts.ts';
import { subjects } from './client-port.ts';
import { addressOf, contactLimit, NatsNode } from './nats-node.ts';
import { Streams } from './streams.ts';

export interface NatsSettings extends StoreSettings {
  /** The pods that the store starts with. */
  readonly founders: readonly string[];
  /** Only 2.15 can evacuate. */
  readonly version: '2.14.10' | '2.15.3';
  /** Milliseconds that a server takes to copy a whole stream. */
  readonly copyTime: number;
  /** Milliseconds that a server takes to list its streams. */
  readonly listTime: number;
}

const usual: NatsSettings = {
  founders: [],
  version: '2.15.3',
  copyTime: 8_000,
  listTime: 20,
  leaves: true,
  leaveDelay: 1_000,
  bootDelay: [200, 1_200],
};

/** The timeouts of NATS. It has no pre-vote, but neither does it let a removed server disturb the leader. */
const library: Library = {
  heartbeatTimeout: 4_000,
  electionTimeout: 4_000,
  leaderLease: 10_000,
  leaseCheck: [5, 10_000],
  commitNotice: [0.1, 2],
  heartbeatPeriod: 1_000,
  configurationTakesEffect: 'stored',
  hasPreVote: true,
  detectsLostLog: false,
};

const clientPort = 4222;
/** Milliseconds for which a removed server cannot rejoin. */
const rejoinDelay = 300_000;

/** The meta group of NATS JetStream, and the streams that it assigns. A server has the name of its pod. */
export class NatsCluster extends StoreCluster<NatsNode> {
  settings: NatsSettings;
  readonly port = 8222;
  /** One read takes four requests, and the placement six more. */
  override readonly requestLimit = 900;
  readonly secrets = [systemUser.password, ...accountUsers.map(({ password }) => password)];
  readonly deleteFaults: readonly DeleteFault[] = [
    'ok',
    'error-after-success',
    'hang',
    'hang-after-success',
    'reset-after-success',
    'not-admin',
    'slow',
    'slow-before',
    'step-down',
    'step-down-after',
  ];
  readonly viewFaults = viewFaults;
  readonly records: ContactRecords = {
    areShownBy: (exchange) => this.isRead(exchange),
    areDated: true,
    lastContact: (listener, speaker) => this.lastHeard(listener, speaker),
  };
  readonly streams: Streams;
  readonly #ids: MemberIds;
  readonly #founding: Entry;
  readonly #started = new Set<string>();
  readonly #removedAt = new Map<string, number>();
  #members: readonly string[];

  constructor(network: Network, random: Seeded, options: Partial<NatsSettings> & ClusterHooks) {
    const { log, ...own } = options;
    super(network, random, library, log === undefined ? {} : { log });
    this.settings = { ...usual, ...own };
    this.#members = this.settings.founders;
    const founders = this.#members.map((id) => ({ suffrage: 'Voter' as const, id, address: addressOf(id) }));
    this.#founding = bootstrapEntry(founders, this.nextLineage());
    this.#ids = new MemberIds(random.fork('ids'), { pattern: '\\b[0-9A-Za-z]{8}\\b', of: peerIdOf });
    this.streams = new Streams(this, random.fork('streams'));
  }

  get canEvacuate(): boolean {
    return this.settings.version === '2.15.3';
  }

  /** The meta leader can commit. */
  get hasWorkingLeader(): boolean {
    return this.liveVoters.length >= quorumOf(this.committed);
  }

  override get seeminglyRunning(): readonly string[] {
    const isAlone = this.committed.length === 1;
    return super.seeminglyRunning.filter(
      (id) => isAlone || this.now - (this.node(id)?.isolatedSince ?? this.now) < contactLimit,
    );
  }

  /** A member that takes part in the groups of its streams. */
  isUp(server: string): boolean {
    return this.runningVoters.includes(server);
  }

  hasStarted(server: string): boolean {
    return this.#started.has(server);
  }

  mayJoin(server: string): boolean {
    return this.now - (this.#removedAt.get(server) ?? -Infinity) >= rejoinDelay;
  }

  boot({ pod, runtime, disk, random, enter }: Boot<NatsNode>): void {
    const isFounder = this.settings.founders.includes(pod.name) && !this.hasStarted(pod.name);
    if (isFounder && pod.flaw !== 'stray') disk.initialize(this.#founding);
    else if (disk.member === undefined && pod.flaw !== 'stray') this.streams.erase(pod.name);
    disk.member = pod.name;
    this.#started.add(pod.name);
    enter(new NatsNode(this, pod, { runtime, disk, random }));
  }

  /** A committed removal takes the server out of every stream, whether or not its sender still waits. */
  recordCommit(process: string, entry: Entry): void {
    this.ledger.committed(process, entry);
    const before = this.#members;
    this.#members = this.committed.map(({ id }) => id);
    for (const server of before.filter((id) => !this.#members.includes(id))) {
      this.#removedAt.set(server, this.now);
      this.network.timeline.after(0, () => this.streams.apply({ kind: 'removal', server }));
    }
  }

  override enter(node: NatsNode): void {
    this.network.attach(clientOriginOf(node), node.admin);
    super.enter(node);
  }

  override closePort(node: NatsNode): void {
    if (this.network.hostAt(clientOriginOf(node)) === node.admin) this.network.detach(clientOriginOf(node));
    super.closePort(node);
  }

  override nodeAtOrigin(origin: string): NatsNode | undefined {
    return super.nodeAtOrigin(origin.replace(`:${clientPort}`, `:${this.port}`));
  }

  removalIn(exchange: Pick<Exchange, 'path' | 'body'>): string | undefined {
    return exchange.path === subjects.remove ? this.#peerIn(exchange) : undefined;
  }

  evacuationIn(exchange: Pick<Exchange, 'path' | 'body'>): string | undefined {
    return exchange.path === subjects.evacuate ? this.#peerIn(exchange) : undefined;
  }

  isRead({ path }: Pick<Exchange, 'path'>): boolean {
    return path.startsWith('/raftz');
  }

  override shownId(id: string): string {
    return this.#ids.shown(id);
  }

  override readable<Written>(written: Written): Written {
    return this.#ids.readable(written);
  }

  /** No server has the ID `-`, so a request for it only tests a permission. */
  #peerIn({ body = '{}' }: Pick<Exchange, 'body'>): string | undefined {
    const { peer_id: id = '' } = JSON.parse(body) as { readonly peer_id?: string };
    return id === '-' ? undefined : (this.#ids.memberShownAs(id) ?? id);
  }
}

function clientOriginOf({ ip }: NatsNode): string {
  return `http://${ip}:${clientPort}`;
}

function peerIdOf(name: string): string {
  const digits = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
  return Array.from(createHash('sha256').update(name).digest().subarray(0, 8), (byte) => digits[byte % 62]).join('');
}
