import type { Placement } from '../../api/failure-domains.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { BudgetFacts } from './budget.ts';
import type { CopyFacts } from './copies.ts';
import type { DiskFacts } from './disks.ts';
import type { Observed } from './driver-fact.ts';
import type { DataComparison, DataPlacement, Reading, ReplicaPlacement } from './evidence.ts';
import type { FailingContainer } from './pod-problem.ts';
import type { Settings } from './settings.ts';
import type { Startup } from './startup.ts';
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

/** Everything that was observed. The removal checks get only `RemovalFacts`. */
export interface Facts extends RemovalFacts, DisruptionFacts, AdviceFacts {
  readonly sets: ReadonlyMap<string, SetFacts | 'absent'>;
  readonly pods: ReadonlyMap<string, PodFacts | 'absent'>;
}

/** What a removal may depend on. */
export interface RemovalFacts extends DataFacts {
  readonly cluster: ClusterFacts;
  /** The other RaftClusters of the namespace. */
  readonly otherClusters: readonly OtherCluster[];
  /** The StatefulSets of `setsOfInterest`, by name. A missing entry means unknown. */
  readonly sets: ReadonlyMap<string, RemovalSetFacts | 'absent'>;
  /** Their pods and those of `podsOfInterest`, by name. `absent` means a 404, and a missing entry means unknown. */
  readonly pods: ReadonlyMap<string, RemovalPodFacts | 'absent'>;
  /** The responses of one poll, in the order in which they arrived. */
  readonly readings: readonly Reading[];
  /**
   * The last reconcile found the cluster healthy, and nothing has changed since. The leader in the status then counts
   * as one read of a commit proof, except with `samePoll`: that status came from these very responses.
   */
  readonly isSteady?: boolean | 'samePoll';
  /** Multiplies the limits on the duration of a poll and the age of a response. The operator's is 1, the default. */
  readonly latencyFactor?: number;
  /** Whether the credentials may remove members, if that has been checked. */
  readonly mayRemove: 'allowed' | 'forbidden' | 'unsupported' | 'unknown';
}

/** Where the data is. Only some stores and options read these. */
interface DataFacts {
  /** The disks of some pods, if `spec.removal.lostDisks` is Remove. */
  readonly disks?: DiskFacts | undefined;
  /** Read for this observation only, and only when a removal could destroy data. */
  readonly placement?: DataPlacement | undefined;
  /** Read for this observation only, before `readings`, and only when a member is leaving or restarting. */
  readonly replicaPlacement?: ReplicaPlacement | undefined;
  /** Absent if the store cannot compare its members' data. */
  readonly comparison?: DataComparison | undefined;
}

/** For the disruption guard, and for advice that stops a pod. */
interface DisruptionFacts {
  /** By pod UID, for the pods that may be restarted. A missing entry means unknown. */
  readonly storage?: ReadonlyMap<string, PodStorage> | undefined;
  /** Undefined until PodDisruptionBudgets have been read, which happens only once the disruption guard is used. */
  readonly budgets?: BudgetFacts | undefined;
}

/** For findings, messages and their steps. */
interface AdviceFacts {
  /** The periodic comparison of copies, if one was due. Actions use the comparison in `replicaPlacement`. */
  readonly copies?: CopyFacts | undefined;
  /** The PVCs of `pvcsOfInterest`, `pvcsOfVoters` and `pvcsOfUnlistedPods`, by name. They decide the advice, and when data is compared. */
  readonly pvcs?: ReadonlyMap<string, PvcFacts> | undefined;
  /** When a static token expires that renewals no longer extend, in wall milliseconds. */
  readonly tokenExpiresAt?: number | undefined;
  /** The expiry of the TLS certificates. An expired one also fails the readings that need it. */
  readonly certificates?: RaftClusterStatus['certificates'];
  /** Why `mayRemove` could not be checked. */
  readonly probeFailure?: Observed | undefined;
}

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

export interface SetFacts extends RemovalSetFacts, SetRolloutFacts, SetSetupFacts {}

/** Which pods a StatefulSet desires. */
export interface RemovalSetFacts {
  readonly name: string;
  readonly uid: string;
  readonly generation: number;
  readonly observedGeneration: number;
  readonly deleting: boolean;
  readonly replicas: number;
  readonly start: number;
  /** Pods that exist, condemned and Terminating ones included. */
  readonly statusReplicas: number;
}

/** How a StatefulSet replaces its pods. */
interface SetRolloutFacts {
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
  /** The values of the annotation that bypasses the rollout guard, on it and on its pod template. */
  readonly bypassRequests?: readonly string[];
}

/** How a StatefulSet was installed: its storage, how its pods join, and the tool that manages it. */
interface SetSetupFacts {
  /** In wall milliseconds of the API server. */
  readonly createdAt?: number;
  /** The names of its volumeClaimTemplates. A PVC is named after one of them and the pod. */
  readonly claims: readonly string[];
  /** Its PVCs are deleted with the pods that a scale-down deletes. */
  readonly deletesClaims?: boolean;
  /** Absent if the pod template does not show it. */
  readonly startup?: Startup | undefined;
  /** The addresses through which its next pods join, if members leave when they stop. */
  readonly seeds?: readonly string[];
  /** Its label selector, as text. */
  readonly selector: string;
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

export interface PodFacts extends RemovalPodFacts, PodHealthFacts, PodVolumeFacts, Placement {
  /** The revision of the template from which it was created. */
  readonly revision: string | undefined;
  /** Its `deletionTimestamp`, in wall milliseconds of the API server. */
  readonly graceEndsAt?: number;
  /** It has the finalizer of `kubectl raft replace`. */
  readonly isBeingReplaced?: boolean;
  /** Its spec keeps it from joining or founding a cluster. With `probably`, a ConfigMap or a script could change that. */
  readonly staysOutside?: 'certainly' | 'probably';
}

/** That a pod exists, and where to query it. */
export interface RemovalPodFacts {
  readonly name: string;
  readonly uid: string;
  /** UID of the StatefulSet that controls it. */
  readonly ownerUid: string | null;
  readonly terminating: boolean;
  readonly ip: string | null;
}

interface PodVolumeFacts {
  /** The names of its volumes that are PVCs, separated by commas so that pods share one string. */
  readonly pvcVolumes?: string;
  /** It has an `emptyDir` volume, and its store's data is not known to be on a PVC. */
  readonly hasEmptyDir?: boolean;
  /** It has a PVC, but its spec puts its store's data elsewhere. */
  readonly hasDataOutsidePvcs?: boolean;
}

/** What the kubelet and the scheduler report, for advice and the disruption guard. */
interface PodHealthFacts {
  /** A Ready pod need not be a live voter. The disruption guard reads this, because Kubernetes counts by it. */
  readonly ready?: boolean;
  /** The store's own container is `looping`. */
  readonly crashLooping?: boolean;
  /** The kubelet reports that no container runs, or not those that declare these ports. */
  readonly stopped?: 'all' | readonly number[];
  /** Why Kubernetes cannot run the pod or one of its containers, in its own word, such as `Unschedulable`. */
  readonly problem?: string;
  /** In wall milliseconds of the API server. */
  readonly createdAt?: number;
  readonly failing?: FailingContainer;
  /** When its newest running container started, in wall milliseconds of the node. */
  readonly startedAt?: number;
  /** Since when it has been starting, if it has not been Ready since, in wall milliseconds of the node. */
  readonly startingSince?: number;
  /**
   * Since when it has been unready although its probes could have passed, in wall milliseconds of the node. Infinity during a
   * startup probe.
   */
  readonly readyDueAt?: number;
}

/** One ordinal of a StatefulSet, whether or not its pod exists. */
export interface PodOrdinal {
  readonly set: string;
  readonly ordinal: number;
}

export function inRange(set: RemovalSetFacts, ordinal: number): boolean {
  return ordinal >= set.start && ordinal < set.start + set.replicas;
}

/** Whether the StatefulSet desires this pod. One that is being deleted desires none, regardless of its spec. */
export function isDesired(podOrdinal: PodOrdinal | undefined, { sets }: Pick<RemovalFacts, 'sets'>): boolean {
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

export function desiredPodsOf({ name, start, replicas }: RemovalSetFacts): readonly string[] {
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
