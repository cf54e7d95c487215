import type { Placement } from '../../api/failure-domains.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { StoreCapabilities } from '../../api/stores.ts';
import type { BudgetFacts } from './budget.ts';
import type { CopyFacts } from './copies.ts';
import type { Observed } from './driver-fact.ts';
import type { DataComparison, DataPlacement, Reading, RemovalEffect, ReplicaPlacement } from './evidence.ts';
import type { FailingContainer } from './pod-problem.ts';
import type { Settings } from './settings.ts';
import type { JoinAdvice, Startup } from './startup.ts';
import type { PodStorage, PvcFacts } from './storage.ts';

/**
 * The input of one decision, as plain data. A cached observation shows whether there is anything to do. Only a fresh
 * one, made of uncached reads, may lead to an action: `decide` returns a `Confirmed` action for that type alone.
 */
export type Observation = CachedObservation | FreshObservation;

export interface CachedObservation extends Facts {
  readonly freshness: 'cached';
}

export interface FreshObservation extends Facts {
  readonly freshness: 'fresh';
  /** A fresh observation relies only on its own reads. */
  readonly isSteady?: false;
  /** When its first read began, in monotonic milliseconds. The fence counts from here. */
  readonly firstReadAt: number;
}

export interface Facts {
  readonly cluster: ClusterFacts;
  /** The other RaftClusters of the namespace. */
  readonly otherClusters: readonly OtherCluster[];
  /** The StatefulSets of `setsOfInterest`, by name. A missing entry means unknown. */
  readonly sets: ReadonlyMap<string, SetFacts | 'absent'>;
  /** Their pods and those of `podsOfInterest`, by name. `absent` means a 404, and a missing entry means unknown. */
  readonly pods: ReadonlyMap<string, PodFacts | 'absent'>;
  /** The responses of one poll, in the order in which they arrived. */
  readonly readings: readonly Reading[];
  /**
   * The last reconcile found the cluster healthy, and nothing has changed since. The leader in the status then counts
   * as one read of a commit proof, except with `samePoll`: that status came from these very responses.
   */
  readonly isSteady?: boolean | 'samePoll';
  /** Multiplies the limits on the duration of a poll and the age of a response. The operator's is 1, the default. */
  readonly latencyFactor?: number;
  /** The disks of some pods, if `spec.removal.lostDisks` is Remove. */
  readonly disks?: DiskFacts | undefined;
  /** Read for this observation only, and only when a removal could destroy data. */
  readonly placement?: DataPlacement | undefined;
  /** Read for this observation only, before `readings`, and only when a member is leaving or restarting. */
  readonly replicaPlacement?: ReplicaPlacement | undefined;
  /** Only when a comparison was due. No action rests on it: `replicaPlacement` has one of its own. */
  readonly copies?: CopyFacts | undefined;
  /** Absent if the store cannot compare its members' data. */
  readonly comparison?: DataComparison | undefined;
  /** The PVCs of `pvcsOfInterest`, `pvcsOfVoters` and `pvcsOfUnlistedPods`, by name. They decide the advice, and when data is compared. */
  readonly pvcs?: ReadonlyMap<string, PvcFacts> | undefined;
  /** By pod UID, for the pods that may be restarted. A missing entry means unknown. */
  readonly storage?: ReadonlyMap<string, PodStorage> | undefined;
  /** Undefined until PodDisruptionBudgets have been read, which happens only once the disruption guard is used. */
  readonly budgets?: BudgetFacts | undefined;
  /** When a static token expires that renewals no longer extend, in wall milliseconds. Only for messages. */
  readonly tokenExpiresAt?: number | undefined;
  /** Only for the status. A pod that depends on an expired one has a failed reading. */
  readonly certificates?: RaftClusterStatus['certificates'];
  /** Why `mayRemove` could not be checked. Only for messages. */
  readonly probeFailure?: Observed | undefined;
  /** Whether the credentials may remove members, if that has been checked. */
  readonly mayRemove: 'allowed' | 'forbidden' | 'unsupported' | 'unknown';
}

export interface DiskFacts {
  /** By pod name. A missing entry means unknown. */
  readonly pods: ReadonlyMap<string, PodDisk | UnknownDisk>;
  /** UIDs of volumes that are verified as deleted: their name returns 404, or belongs to a volume on other storage. */
  readonly gone: ReadonlySet<string>;
}

/** The PersistentVolumes of a pod, which outlive it. */
export interface PodDisk {
  readonly podUid: string;
  readonly volumes: readonly Volume[];
  /**
   * Why they may hold data, for messages. Undefined if they were provisioned empty for this pod, and no member can have
   * run on them unobserved for long.
   */
  readonly doubt?: string | undefined;
}

export interface UnknownDisk {
  /** Why the disk is unknown, for messages. */
  readonly unknown: string;
  /** It stays unknown until a user changes something, such as the operator's permissions. */
  readonly isLasting?: boolean;
}

export type Volume = RememberedDisk['volumes'][number];

/** The volumes on which a member was last seen live. */
export type RememberedDisk = NonNullable<RaftClusterStatus['disks']>[number];

export interface ClusterFacts {
  readonly name: string;
  readonly uid: string;
  readonly generation: number;
  /** Wall time, RFC 3339. */
  readonly createdAt: string;
  readonly deleting: boolean;
  /** The value with which a user requested a reconcile. The status echoes it afterwards. */
  readonly requestedAt?: string | undefined;
  /** An annotation overrides `spec.disruptionGuard`. */
  readonly isGuardLifted?: boolean;
  readonly settings: Settings | InvalidSettings;
  readonly status: RaftClusterStatus;
}

export interface InvalidSettings {
  /** Names the field and the remedy. */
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
  /** In wall milliseconds of the API server. No action depends on it. */
  readonly createdAt?: number;
  readonly replicas: number;
  readonly start: number;
  /** Pods that exist, condemned and Terminating ones included. */
  readonly statusReplicas: number;
  /** How many pods a rolling update may have down at once while outdated ones remain. */
  readonly rolling: number;
  /** Absent for RollingUpdate. */
  readonly strategy?: 'OnDelete' | 'Recreate';
  /** It has the RollingUpdate strategy without a `rollingUpdate` block. */
  readonly isUnpartitioned?: boolean;
  /** Its `podManagementPolicy` is Parallel. */
  readonly isParallel?: boolean;
  /** Pods that have been Ready for `minReadySeconds`. Absent if that is 0. */
  readonly available?: number;
  /** How many of its first pods a rolling update skips. */
  readonly partition: number;
  /** The revision of its latest template. Undefined until the controller reports it. */
  readonly revision: string | undefined;
  /** The names of its volumeClaimTemplates. A PVC is named after one of them and the pod. */
  readonly claims: readonly string[];
  /** Its PVCs are deleted with the pods that a scale-down deletes. */
  readonly deletesClaims?: boolean;
  /** Absent if the pod template does not show it. No removal depends on it. */
  readonly startup?: Startup | undefined;
  /** The addresses through which its next pods join, if members leave when they stop. No removal depends on it. */
  readonly seeds?: readonly string[];
  /** The values of the annotation that bypasses the rollout guard, on it and on its pod template. */
  readonly bypassRequests?: readonly string[];
  /** Its label selector, as text. */
  readonly selector: string;
  /** No removal depends on it. */
  readonly release?: ManagerWrite | undefined;
}

/** A write of the StatefulSet by a tool that will repeat it with its next release. */
export interface ManagerWrite {
  readonly manager: string;
  /** Wall time, RFC 3339. */
  readonly at: string;
  /** That write set the replicas. */
  readonly isOfSize: boolean;
}

export interface PodFacts extends Placement {
  readonly name: string;
  readonly uid: string;
  /** UID of the StatefulSet that controls it. */
  readonly ownerUid: string | null;
  readonly terminating: boolean;
  /** Its `deletionTimestamp`, in wall milliseconds of the API server. Only for deadlines. */
  readonly graceEndsAt?: number;
  /** It has the finalizer of `kubectl raft replace`. No action depends on it. */
  readonly isBeingReplaced?: boolean;
  readonly ip: string | null;
  /** The revision of the template from which it was created. */
  readonly revision: string | undefined;
  /** The names of its volumes that are PVCs, separated by commas so that pods share one string. */
  readonly pvcVolumes?: string;
  /** It has an `emptyDir` volume, and its store's data is not known to be on a PVC. Only for messages. */
  readonly hasEmptyDir?: boolean;
  /** It has a PVC, but its spec puts its store's data elsewhere. Only for advice. */
  readonly hasDataOutsidePvcs?: boolean;
  /** A Ready pod need not be a live voter. The disruption guard reads this, because Kubernetes counts by it. No removal does. */
  readonly ready?: boolean;
  /** The store's own container is `looping`. No removal depends on it. */
  readonly crashLooping?: boolean;
  /** The kubelet reports that no container runs, or not those that declare these ports. No removal depends on it. */
  readonly stopped?: 'all' | readonly number[];
  /** Why Kubernetes cannot run the pod or one of its containers, in its own word, such as `Unschedulable`. No action depends on it. */
  readonly problem?: string;
  /** In wall milliseconds of the API server. No removal depends on it. */
  readonly createdAt?: number;
  /** No removal depends on it. */
  readonly failing?: FailingContainer;
  /** When its newest running container started, in wall milliseconds of the node. No removal depends on it. */
  readonly startedAt?: number;
  /** Since when it has been starting, if it has not been Ready since, in wall milliseconds of the node. No removal depends on it. */
  readonly startingSince?: number;
  /**
   * Since when it has been unready although its probes could have passed, in wall milliseconds of the node. Infinity during a
   * startup probe. No action depends on it.
   */
  readonly readyDueAt?: number;
}

/** What decisions must know about a store, apart from its responses. Times are in milliseconds. */
export interface StoreTraits extends Partial<StoreCapabilities> {
  readonly rejoins: boolean;
  /** How often `lastHeard` advances in its records, or `null` if it has no such stamps. */
  readonly heartbeatInterval: number | null;
  /** Its records show only the members that the leader can reach at that moment. */
  readonly probesMembers?: boolean;
  /** The longest time for which a removal may still take effect after its request was abandoned. */
  readonly maxRequestLifetime: number;
  /** How long followers wait for a read of the leader that takes several requests. One that is read earlier is read twice. */
  readonly headStart?: number;
  /** The least time between polls without a leader, or while a member catches up, if a read takes several requests. */
  readonly pauseUnderStrain?: number;
  /** Whether its other records may keep a member that left the configuration, until another removal cleans them up. */
  readonly leavesRecords: boolean;
  readonly data: DataLocation;
  /** How long after its removal a member is refused when it tries to join again. */
  readonly rejoinDelay?: number;
  /** The permission that removals need. Completes "Grant them …". */
  readonly removalRight: string;
  /** Why it may lack an endpoint to remove members, as a sentence. The default blames an old version. */
  readonly lacksRemoval?: string;
  /** The client with which a user can change its members, if steps can name its commands. No check depends on it. */
  readonly client?: 'etcdctl';
  /** For a store whose pods must be added before they start. */
  readonly joining?: JoinAdvice;
}

/** Where a store keeps its data, which decides what a removal can cost. */
export type DataLocation =
  /** All data is in the Raft log, so a quorum holds everything. */
  | { readonly kind: 'raftLog' }
  /** Members hold shards outside the log, and in some versions the removal itself destroys them. */
  | { readonly kind: 'shards'; readonly removalEffect: (version: string) => RemovalEffect }
  /** Members write files outside the log. The store may delete those that a removed member had not published. */
  | { readonly kind: 'files' }
  /** Members hold replicas of other Raft groups, and a removal drops them. `noun` is the store's word for a group. */
  | { readonly kind: 'replicas'; readonly noun: string };

/** One ordinal of a StatefulSet, whether or not its pod exists. */
export interface PodOrdinal {
  readonly set: string;
  readonly ordinal: number;
}

export function inRange(set: SetFacts, ordinal: number): boolean {
  return ordinal >= set.start && ordinal < set.start + set.replicas;
}

/** Whether the StatefulSet desires this pod. One that is being deleted desires none, regardless of its spec. */
export function isDesired(podOrdinal: PodOrdinal | undefined, { sets }: Pick<Facts, 'sets'>): boolean {
  const set = podOrdinal && sets.get(podOrdinal.set);
  return podOrdinal !== undefined && typeof set === 'object' && !set.deleting && inRange(set, podOrdinal.ordinal);
}

export function isCrashLooping(pod: string, { pods }: Pick<Facts, 'pods'>): boolean {
  const found = pods.get(pod);
  return typeof found === 'object' && found.crashLooping === true;
}

/** Also true if it is an init container or a sidecar that crash-loops. */
export function hasCrashLoop({ crashLooping, failing }: PodFacts): boolean {
  return crashLooping === true || failing?.state === 'looping';
}

export function desiredPodsOf({ name, start, replicas }: SetFacts): readonly string[] {
  return Array.from({ length: replicas }, (_, index) => podName(name, start + index));
}

export function podName(set: string, ordinal: number): string {
  return `${set}-${ordinal}`;
}

/** One instant in milliseconds: `monotonic` for decisions, and `wall` for the hourly limit and for display. */
export interface Moment {
  readonly monotonic: number;
  readonly wall: number;
}
