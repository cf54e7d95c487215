import type { RaftClusterStatus } from '../../../src/api/raftcluster.ts';
import { ArcCluster, type ArcSettings } from '../arc/arc-cluster.ts';
import { arc } from '../arc/arc-kind.ts';
import { Network } from '../engine/network.ts';
import type { ClockFault } from '../engine/process.ts';
import { Seeded } from '../engine/seeded.ts';
import { Timeline } from '../engine/timeline.ts';
import { Trace } from '../engine/trace.ts';
import { Kubernetes } from '../kubernetes/kubernetes.ts';
import type { Release } from '../kubernetes/sets/plan.ts';
import type { Key } from '../kubernetes/storage/objects.ts';
import type { ClusterObject } from '../kubernetes/storage/objects-of.ts';
import type { DesiredSet } from '../kubernetes/users.ts';
import { EtcdCluster, type EtcdSettings } from '../etcd/etcd-cluster.ts';
import { etcd } from '../etcd/etcd-kind.ts';
import { NatsCluster, type NatsSettings } from '../nats/nats-cluster.ts';
import { nats } from '../nats/nats-kind.ts';
import { VaultCluster, type VaultSettings } from '../vault/vault-cluster.ts';
import { vault } from '../vault/vault-kind.ts';
import { votersOf } from '../store/raft/configuration.ts';
import type { StoreCluster, StoreSettings } from '../store/store-cluster.ts';
import type { FoundedSet, StoreKind } from '../store/store-kind.ts';
import { StoreWorkload } from '../store/store-workload.ts';
import { Counts } from './counts.ts';
import { Elsewhere } from './elsewhere.ts';
import { SimulatedOperator } from './simulated-operator.ts';
import type { Through } from './simulated-operator.ts';
import { logWrites } from './write-log.ts';

export const namespace = 'arc';
export const cluster: Key = { namespace, name: 'arc' };
/** The Secret with the operator's credentials for the store. */
export const adminSecret: Key = { namespace, name: 'arc-token' };
/** No port, because `URL` omits the default one from an origin. */
const apiServer = 'https://10.96.0.1';

const operatorToken = 'operator-0123456789-0123456789';

/** One StatefulSet of the store. */
export type SetOptions = Omit<DesiredSet, 'namespace'> & FoundedSet;

/** The simulated stores, by `spec.store.type`. */
const kinds = { Arc: arc, Etcd: etcd, Vault: vault, Nats: nats } as const satisfies Readonly<Record<string, StoreKind>>;
export type StoreType = keyof typeof kinds;

export interface WorldOptions {
  readonly seed: number;
  readonly sets: readonly SetOptions[];
  /** Beside `store`, `members` and `admin.tokenSecretRef`. */
  readonly spec?: { readonly removal?: object; readonly admin?: object; readonly [field: string]: unknown };
  /** Default: Arc. */
  readonly store?: StoreType;
  readonly settings?: Partial<StoreSettings>;
  /** Store-specific settings. */
  readonly arc?: Partial<ArcSettings>;
  readonly etcd?: Partial<EtcdSettings>;
  readonly vault?: Partial<VaultSettings>;
  readonly nats?: Partial<NatsSettings>;
  /**
   * Lag in milliseconds of watches, API server caches and the StatefulSet controller's caches, drawn for each change.
   */
  readonly lag?: { readonly watch?: () => number; readonly cache?: () => number; readonly controller?: () => number };
  readonly through?: Through;
  /** The Kubernetes release whose StatefulSet controller is modelled. Default: 1.37. */
  readonly release?: Release;
}

/** Kubernetes, a store, its users, and operators, in virtual time: one seed decides everything that happens in it. */
export class World {
  readonly seed: number;
  readonly timeline = new Timeline();
  readonly random: Seeded;
  readonly trace: Trace;
  readonly counts = new Counts();
  readonly network: Network;
  readonly store: StoreCluster;
  readonly kubernetes: Kubernetes;
  readonly elsewhere: Elsewhere;
  readonly operators: SimulatedOperator[] = [];
  /** Failures that no fault excuses, such as an uncaught error in the operator. */
  readonly defects: string[] = [];
  readonly options: WorldOptions;
  readonly #kind: StoreKind;
  #operatorsStarted = 0;

  constructor(options: WorldOptions) {
    const { seed, lag = {} } = options;
    const settings = { ...options.settings, ...options.arc, ...options.etcd, ...options.vault, ...options.nats };
    this.options = options;
    this.seed = seed;
    this.random = new Seeded(seed);
    this.trace = new Trace(this.timeline);
    this.network = new Network(this.timeline);
    const ground = { network: this.network, random: this.random.fork('arc'), sets: options.sets };
    const hooks = { log: (who: string, what: string) => this.trace.log(who, what) };
    this.#kind = kinds[options.store ?? 'Arc'];
    this.store = this.#kind.create(ground, { ...hooks, ...settings });
    const count = (what: string): void => this.counts.add(what);
    this.kubernetes = new Kubernetes({
      timeline: this.timeline,
      random: this.random,
      workload: new StoreWorkload(this.store),
      nodes: ['node-1', 'node-2', 'node-3'],
      count,
      // Only with the disruption guard, so that the other seeds keep their history.
      reportsBackOff: options.spec?.['disruptionGuard'] !== undefined,
      ...(options.release && { release: options.release }),
      ...(lag.watch && { watchLag: lag.watch }),
      ...(lag.cache && { cacheLag: lag.cache }),
      ...(lag.controller && { controllerLag: lag.controller }),
    });
    this.elsewhere = new Elsewhere(this.store, namespace);
    this.network.attach(apiServer, this.kubernetes.server);
    logWrites(this.trace, this.kubernetes.objects);
    const { users } = this.kubernetes;
    users.setSecret(adminSecret, this.secret);
    for (const [name, values] of Object.entries(this.#kind.otherSecrets ?? {}))
      users.setSecret({ namespace, name }, values);
    for (const set of options.sets) users.createSet({ namespace, ...set });
  }

  get now(): number {
    return this.timeline.now;
  }

  /** For store-specific features. */
  get arc(): ArcCluster {
    if (this.store instanceof ArcCluster) return this.store;
    throw new Error('the simulated store is not Arc');
  }

  /** The contents of the admin Secret. */
  get secret(): Readonly<Record<string, string>> {
    return this.#kind.secret;
  }

  get etcd(): EtcdCluster {
    if (this.store instanceof EtcdCluster) return this.store;
    throw new Error('the simulated store is not etcd');
  }

  get vault(): VaultCluster {
    if (this.store instanceof VaultCluster) return this.store;
    throw new Error('the simulated store is not Vault');
  }

  get nats(): NatsCluster {
    if (this.store instanceof NatsCluster) return this.store;
    throw new Error('the simulated store is not NATS');
  }

  get raftCluster(): ClusterObject | undefined {
    return this.kubernetes.objects.get('raftclusters', cluster.namespace, cluster.name);
  }

  get status(): RaftClusterStatus {
    return this.store.readable(this.raftCluster?.status ?? {});
  }

  /** The running operator that holds the Lease. */
  get leaseHolder(): SimulatedOperator | undefined {
    const [lease] = this.kubernetes.objects.list('leases');
    const { holderIdentity = '' } = (lease?.spec ?? {}) as { readonly holderIdentity?: string };
    return this.operators.findLast(({ isOver, process }) => !isOver && holderIdentity.startsWith(`${process.name}_`));
  }

  set(name: string): Key {
    return { namespace, name };
  }

  pod(name: string): Key {
    return { namespace, name };
  }

  /** Creates the RaftCluster. */
  apply(spec = this.options.spec ?? {}): void {
    const members = this.options.sets.map(({ name }) => ({ statefulSet: name }));
    this.kubernetes.users.createCluster(cluster, {
      store: { type: this.options.store ?? 'Arc' },
      members,
      ...spec,
      removal: { delay: '10s', ...spec.removal },
      admin: { pollInterval: '10s', ...this.#kind.admin(adminSecret.name), ...spec.admin },
    });
  }

  /** Starts another operator, with or without leader election. */
  startOperator({ elects = false, clock, server = apiServer }: OperatorOptions = {}): SimulatedOperator {
    const name = `operator-${++this.#operatorsStarted}`;
    const operator = new SimulatedOperator({
      name,
      network: this.network,
      random: this.random.fork(name),
      trace: this.trace,
      server,
      token: operatorToken,
      elects,
      ...(clock && { clock }),
      ...(this.options.through && { through: this.options.through }),
      onDefect: (message) => void this.defects.push(message),
    });
    this.operators.push(operator);
    return operator;
  }

  /** Advances time by `duration` milliseconds. */
  async pass(duration: number): Promise<void> {
    await this.timeline.run(this.now + duration);
  }

  /** Advances time until the condition holds, for at most `patience` milliseconds. Returns whether it holds. */
  async until(holds: () => boolean, patience: number): Promise<boolean> {
    const end = this.now + patience;
    // Check twenty times a second: a check after each event would cost more than the events.
    while (!holds() && this.now < end) await this.timeline.run(Math.min(this.now + 50, end));
    return holds();
  }

  /** Waits until every pod is Ready, the store has a leader and every desired pod but a compactor is a member. */
  async formed(patience = 120_000): Promise<void> {
    const compactor = this.options.sets.find(({ role }) => role === 'compactor')?.name;
    const isFormed = (): boolean => {
      const desired = this.kubernetes.objects
        .list('statefulsets', namespace)
        .flatMap(({ metadata, spec }) => (metadata.name === compactor ? [] : spec.replicas));
      const pods = desired.reduce((sum, replicas) => sum + replicas, 0);
      const { leader, committed, liveVoters, runningVoters } = this.store;
      const isComplete = committed.length === pods && runningVoters.length === votersOf(committed).length;
      return leader !== undefined && isComplete && liveVoters.length > 0;
    };
    if (!(await this.until(isFormed, patience))) throw new Error(`seed ${this.seed}: the store was not formed`);
  }
}

export interface OperatorOptions {
  readonly elects?: boolean;
  readonly clock?: ClockFault;
  /** The origin of its API server. */
  readonly server?: string;
}
