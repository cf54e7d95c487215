import type { RaftClusterSpec, RaftClusterStatus } from '../../../../src/api/raftcluster.ts';
import type { Kind } from './kinds.ts';

/** Stored objects, with the fields that the models read. They are immutable. */
export interface ObjectsOf {
  readonly raftclusters: ClusterObject;
  readonly statefulsets: SetObject;
  readonly pods: PodObject;
  readonly persistentvolumeclaims: AnyObject;
  readonly secrets: SecretObject;
  readonly nodes: AnyObject;
  readonly leases: AnyObject;
  readonly events: AnyObject;
  readonly poddisruptionbudgets: BudgetObject;
  readonly validatingadmissionpolicies: AnyObject;
  readonly validatingadmissionpolicybindings: AnyObject;
}

export interface AnyObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: Metadata;
  readonly spec?: object;
  readonly status?: object;
}

export interface Metadata {
  readonly name: string;
  readonly namespace?: string;
  readonly uid: string;
  readonly resourceVersion: string;
  readonly generation?: number;
  readonly creationTimestamp: string;
  readonly deletionTimestamp?: string;
  readonly deletionGracePeriodSeconds?: number;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly ownerReferences?: readonly Owner[];
  readonly finalizers?: readonly string[];
  /** StatefulSets only. */
  readonly managedFields?: readonly ManagedFields[];
}

/** A field manager of a StatefulSet. Only the ownership of `spec.replicas` is modelled. */
export interface ManagedFields {
  readonly manager: string;
  readonly operation: 'Update';
  readonly time: string;
  readonly fieldsV1: { readonly 'f:spec': { readonly 'f:replicas'?: object } };
}

export interface Owner {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly uid: string;
  readonly controller?: boolean;
  readonly blockOwnerDeletion?: boolean;
}

export interface ClusterObject extends AnyObject {
  readonly spec: RaftClusterSpec;
  readonly status?: RaftClusterStatus;
}

export interface SecretObject extends AnyObject {
  readonly data?: Readonly<Record<string, string>>;
}

export interface SetObject extends AnyObject {
  readonly spec: SetSpec;
  readonly status: SetStatus;
}

export interface SetSpec {
  readonly replicas: number;
  readonly serviceName: string;
  readonly podManagementPolicy: 'OrderedReady' | 'Parallel';
  readonly ordinals?: { readonly start: number };
  readonly updateStrategy: {
    readonly type: 'RollingUpdate' | 'OnDelete';
    readonly rollingUpdate?: { readonly partition: number; readonly maxUnavailable?: number | string };
  };
  readonly selector: { readonly matchLabels: Readonly<Record<string, string>> };
  readonly template: PodTemplate;
  /** Absent if the pods have no persistent storage. */
  readonly volumeClaimTemplates?: readonly { readonly metadata: { readonly name: string } }[];
  readonly persistentVolumeClaimRetentionPolicy?: {
    readonly whenScaled: 'Retain' | 'Delete';
    readonly whenDeleted: 'Retain' | 'Delete';
  };
}

export interface PodTemplate {
  readonly metadata: {
    readonly labels: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
  };
  readonly spec: { readonly terminationGracePeriodSeconds?: number };
}

export interface SetStatus {
  readonly observedGeneration?: number;
  readonly replicas: number;
  readonly readyReplicas?: number;
  readonly availableReplicas?: number;
  readonly currentReplicas?: number;
  readonly updatedReplicas?: number;
  readonly currentRevision?: string;
  readonly updateRevision?: string;
}

export interface PodObject extends AnyObject {
  readonly spec: {
    readonly nodeName?: string;
    readonly hostname?: string;
    readonly terminationGracePeriodSeconds: number;
    readonly volumes?: readonly { readonly name: string; readonly persistentVolumeClaim?: object }[];
  };
  readonly status: PodStatus;
}

export interface PodStatus {
  readonly phase: 'Pending' | 'Running' | 'Succeeded' | 'Failed';
  readonly reason?: string;
  readonly podIP?: string;
  readonly conditions?: readonly PodCondition[];
  readonly containerStatuses?: readonly ContainerStatus[];
}

export interface PodCondition {
  readonly type: string;
  readonly status: 'True' | 'False';
  readonly lastTransitionTime?: string;
}

export interface ContainerStatus {
  readonly restartCount: number;
  readonly ready: boolean;
  readonly state: {
    readonly running?: ContainerRun;
    readonly terminated?: ContainerRun;
    readonly waiting?: { readonly reason: string };
  };
  readonly lastState?: { readonly terminated: ContainerRun };
}

export interface ContainerRun {
  readonly startedAt: string;
  readonly finishedAt?: string;
  readonly exitCode?: number;
}

/** A PodDisruptionBudget. Percentages are not modelled. */
export interface BudgetObject extends AnyObject {
  readonly spec: {
    readonly selector?: {
      readonly matchLabels?: Readonly<Record<string, string>>;
      readonly matchExpressions?: readonly LabelRequirement[];
    };
    readonly minAvailable?: number;
    readonly maxUnavailable?: number;
    readonly unhealthyPodEvictionPolicy?: 'IfHealthyBudget' | 'AlwaysAllow';
  };
  readonly status: BudgetStatus;
}

export interface LabelRequirement {
  readonly key: string;
  readonly operator: 'In' | 'NotIn' | 'Exists' | 'DoesNotExist';
  readonly values?: readonly string[];
}

export interface BudgetStatus {
  readonly observedGeneration?: number;
  readonly expectedPods: number;
  readonly currentHealthy: number;
  readonly desiredHealthy: number;
  readonly disruptionsAllowed: number;
  /** When each eviction was granted whose deletion the controller has not seen yet. */
  readonly disruptedPods?: Readonly<Record<string, string>>;
}

/** An object as a client sends it, before admission. */
export interface Draft {
  readonly metadata: DraftMetadata;
  readonly [field: string]: unknown;
}

export type DraftMetadata = Partial<Metadata> & { readonly name: string };

export type ObjectOf<K extends Kind> = ObjectsOf[K];
