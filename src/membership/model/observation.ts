import { limits } from '../../api/limits.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { StoreCapabilities } from '../../api/stores.ts';
import type { BudgetFacts } from './budget.ts';
import type { DataComparison, DataPlacement, Reading, RemovalEffect } from './evidence.ts';
import type { Settings } from './settings.ts';

/**
 * Everything that one decision rests on, as plain data. A cached one tells whether there is anything to do; only a fresh
 * one, made of uncached reads, may lead to a removal: `decide` returns an order to remove for that type alone.
 */
export type Observation = CachedObservation | FreshObservation;

export interface CachedObservation extends Facts {
  readonly freshness: 'cached';
}

export interface FreshObservation extends Facts {
  readonly freshness: 'fresh';
  /** It rests on its own reads alone. */
  readonly isSteady?: false;
  /** When the first of its reads began, monotonic milliseconds: the fence counts from here. */
  readonly firstReadAt: number;
}

export interface Facts {
  readonly cluster: ClusterFacts;
  /** The other RaftClusters of the namespace. */
  readonly otherClusters: readonly OtherCluster[];
  /** Every set of `setsOfInterest`, by name. Without an entry nothing is known of it. */
  readonly sets: ReadonlyMap<string, SetFacts | 'absent'>;
  /** Every pod of the sets and of `podsOfInterest`, by name. `absent` is a 404 for that name; without an entry nothing is known. */
  readonly pods: ReadonlyMap<string, PodFacts | 'absent'>;
  /** The answers of one admin round, in the order in which they arrived. */
  readonly readings: readonly Reading[];
  /**
   * All was well at the last look, and nothing has happened since: what the status tells of the leader counts as one of the
   * reads of a commit proof.
   */
  readonly isSteady?: boolean;
  /** What some pods have for disks, where the spec asks for lost ones to be noticed. */
  readonly disks?: DiskFacts | undefined;
  /** Read for this observation only, and only when a removal could destroy data. */
  readonly placement?: DataPlacement | undefined;
  /** Absent if the store cannot compare its members' data. */
  readonly comparison?: DataComparison | undefined;
  /** The PVCs of `pvcsOfInterest` and `pvcsOfVoters`, by name. They decide what advice is given, and when data is compared. */
  readonly pvcs?: ReadonlyMap<string, PvcFacts> | undefined;
  /** Undefined until PodDisruptionBudgets have been read, which happens only once the disruption guard is used. */
  readonly budgets?: BudgetFacts | undefined;
  /** When a static token expires that renewals no longer extend, in wall milliseconds. Only for messages. */
  readonly tokenExpiresAt?: number | undefined;
  /** Whether the credentials may remove, as far as it was asked. */
  readonly mayRemove: 'allowed' | 'forbidden' | 'unsupported' | 'unknown';
}

export interface DiskFacts {
  /** By pod name; without an entry nothing is known. */
  readonly pods: ReadonlyMap<string, PodDisk | UnknownDisk>;
  /** UIDs of the volumes that were looked for and exist no more: a 404 for the name, or one for other storage has it. */
  readonly gone: ReadonlySet<string>;
}

/** The PersistentVolumes of a pod, which outlive it. */
export interface PodDisk {
  readonly podUid: string;
  readonly volumes: readonly Volume[];
  /**
   * Why they may hold data, for people; undefined: they were made empty for this pod, and no member can have lived on them for
   * long that nobody has seen.
   */
  readonly doubt?: string | undefined;
}

export interface UnknownDisk {
  /** Why nobody knows, for people. */
  readonly unknown: string;
  /** Until a person changes something: the operator may not look, say. */
  readonly isLasting?: boolean;
}

export type Volume = RememberedDisk['volumes'][number];

/** On what a member was last seen alive. */
export type RememberedDisk = NonNullable<RaftClusterStatus['disks']>[number];

export interface ClusterFacts {
  readonly name: string;
  readonly uid: string;
  readonly generation: number;
  /** Wall time, RFC 3339. */
  readonly createdAt: string;
  readonly deleting: boolean;
  /** What somebody who asks for a look at once wants to see in the status afterwards. */
  readonly requestedAt?: string | undefined;
  /** An annotation overrides `spec.disruptionGuard`. */
  readonly isGuardLifted?: boolean;
  readonly settings: Settings | InvalidSettings;
  readonly status: RaftClusterStatus;
}

interface InvalidSettings {
  /** Names the field and the cure. */
  readonly invalid: string;
}

export interface OtherCluster {
  readonly name: string;
  readonly createdAt: string;
  readonly sets: readonly string[];
}

export interface SetFacts {
  readonly name: string;
  readonly uid: string;
  readonly generation: number;
  readonly observedGeneration: number;
  readonly deleting: boolean;
  readonly replicas: number;
  readonly start: number;
  /** Pods that exist, condemned and Terminating ones included. */
  readonly statusReplicas: number;
  /** Pods that a rolling update may have down at once, while there are old ones to take. */
  readonly rolling: number;
  /** Absent: RollingUpdate. */
  readonly strategy?: 'OnDelete' | 'Recreate';
  /** It has the RollingUpdate strategy without a `rollingUpdate` block. */
  readonly isUnpartitioned?: boolean;
  /** Its `podManagementPolicy` is Parallel. */
  readonly isParallel?: boolean;
  /** Pods that have been Ready for `minReadySeconds`. Absent if that is 0. */
  readonly available?: number;
  /** So many of its first pods a rolling update leaves as they are. */
  readonly partition: number;
  /** The revision that its newest template is; undefined: nobody has said yet. */
  readonly revision: string | undefined;
  /** Names of its volume claim templates: a pod's claim is called by one of them and the pod. */
  readonly claims: readonly string[];
  /** Its PVCs are deleted with the pods that a scale-down deletes. */
  readonly deletesClaims?: boolean;
  /** Absent: the pod template does not show it. Never a fact for a removal. */
  readonly startup?: Startup | undefined;
  /** Which pods are its own, as a label selector in text. */
  readonly selector: string;
  /** Never a fact for a removal. */
  readonly release?: ManagerWrite | undefined;
}

/** A write of a set by a tool that does the same again with its next release. */
export interface ManagerWrite {
  readonly manager: string;
  /** Wall time, RFC 3339. */
  readonly at: string;
  /** The set has its size from it. */
  readonly isOfSize: boolean;
}

export interface PodFacts {
  readonly name: string;
  readonly uid: string;
  /** UID of the StatefulSet that controls it. */
  readonly ownerUid: string | null;
  readonly terminating: boolean;
  readonly ip: string | null;
  /** The revision of the template that it was made from. */
  readonly revision: string | undefined;
  /** A Ready pod need not be a live voter. Only the disruption guard reads this, because Kubernetes counts by it. */
  readonly ready?: boolean;
  /** A container of it has been started again and again, and ended soon each time. Never a fact for a removal. */
  readonly crashLooping?: boolean;
  /** By the kubelet's report, no container is running, or not those that declare these ports. Never a fact for a removal. */
  readonly stopped?: 'all' | readonly number[];
}

/** What the rule must know about a store, apart from its answers. Times in milliseconds. */
export interface StoreTraits extends Partial<StoreCapabilities> {
  readonly rejoins: boolean;
  /** How often the stamps of its records move on (`lastHeard`); `null`: it has none. */
  readonly heartbeatInterval: number | null;
  /** The longest that a removal may still take effect after its request was given up. */
  readonly maxRequestLifetime: number;
  /** How long followers wait for a read of the leader that takes several requests. One that is read earlier is read twice. */
  readonly headStart?: number;
  /** Whether its other records may keep a member that is gone from the configuration, and another removal cleans them. */
  readonly leavesRecords: boolean;
  readonly data: DataLocation;
  /** What credentials need to remove members, to complete "give them …". */
  readonly removalRight: string;
  /** Why it may have no endpoint to remove members, and the cure, as a sentence. Absent: its version is too old. */
  readonly lacksRemoval?: string;
  /** The command with which a user removes a member. Only for messages: no check depends on it. */
  readonly removeCommand?: (id: string) => string;
  /** For a store whose pods must be added before they start. */
  readonly joining?: JoinAdvice;
}

/** Where a store keeps its data, which decides what a removal can cost. */
export type DataLocation =
  /** All data is in the Raft log, so a quorum holds everything. */
  | { readonly kind: 'raftLog' }
  /** Members hold shards outside the log, and in some versions the removal itself destroys them. */
  | { readonly kind: 'shards'; readonly removalEffect: (version: string) => RemovalEffect }
  /** Members write files outside the log. Files that a removed member had not published are kept for `retention` ms. */
  | { readonly kind: 'files'; readonly retention: number };

/** A place that a StatefulSet may fill: W and o of the rule. */
export interface PodOrdinal {
  readonly set: string;
  readonly ordinal: number;
}

export function inRange(set: SetFacts, ordinal: number): boolean {
  return ordinal >= set.start && ordinal < set.start + set.replicas;
}

/** Whether its StatefulSet wants the pod of this place. One that is being deleted wants none, whatever its spec says. */
export function isDesired(podOrdinal: PodOrdinal | undefined, { sets }: Pick<Facts, 'sets'>): boolean {
  const set = podOrdinal && sets.get(podOrdinal.set);
  return podOrdinal !== undefined && typeof set === 'object' && !set.deleting && inRange(set, podOrdinal.ordinal);
}

export function isCrashLooping(pod: string, { pods }: Pick<Facts, 'pods'>): boolean {
  const found = pods.get(pod);
  return typeof found === 'object' && found.crashLooping === true;
}

export function desiredPodsOf({ name, start, replicas }: SetFacts): readonly string[] {
  return Array.from({ length: replicas }, (_, index) => podName(name, start + index));
}

export function podName(set: string, ordinal: number): string {
  return `${set}-${ordinal}`;
}

/** What a pod with an empty volume does, as far as its pod template shows. Members are given by name. */
export type Startup =
  /** It starts a new cluster. With `only`, a pod that is not listed may still join. */
  | { readonly kind: 'bootstraps'; readonly only?: readonly string[] }
  /** It joins once it has been added, if `peers` are exactly the members. Absent: the list cannot be read. */
  | { readonly kind: 'joinsFixedPeers'; readonly peers?: readonly string[] }
  /** Its start script adds its member. */
  | { readonly kind: 'addsItself' }
  /** It adds itself, and also discards the data of a removed member. */
  | { readonly kind: 'repairsItself' };

/** A PVC as it was just read. `createdAt` is wall time in milliseconds. */
export type PvcFacts = { readonly createdAt: number; readonly isDeleting?: boolean } | 'absent' | 'unreadable';

/** A store's own words for the steps by which a user lets a pod join. */
interface JoinAdvice {
  /** The setting with which an empty pod joins instead of starting a new cluster. */
  readonly joinSetting: string;
  /** The name of the setting that lists the peers. */
  readonly peersSetting: string;
  /** The command that adds a learner. */
  readonly add: (name: string, peerUrl: string) => string;
  /** The command that promotes a learner. */
  readonly promote: (id: string) => string;
}

/** One moment, twice, in milliseconds: `monotonic` for decisions, `wall` for the hourly budget and for what people read. */
export interface Moment {
  readonly monotonic: number;
  readonly wall: number;
}

/**
 * Refuses replica counts above `limits.replicas`. Decisions list the desired pods, so one huge count would exhaust the memory
 * that all RaftClusters share.
 */
export function exceededReplicaLimit(
  { statefulSets, size }: Settings,
  setOf: (name: string) => SetFacts | undefined,
): InvalidSettings | undefined {
  const supported = `and the operator supports at most ${limits.replicas}`;
  if (size && size.replicas > limits.replicas)
    return { invalid: `spec.replicas is ${size.replicas}, ${supported}. Lower it.` };
  for (const { set: name } of statefulSets) {
    const replicas = setOf(name)?.replicas ?? 0;
    if (replicas > limits.replicas)
      return { invalid: `StatefulSet ${name} has ${replicas} replicas, ${supported}. Scale it back down.` };
  }
  return undefined;
}
