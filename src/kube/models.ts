/** The built-in kinds as JSON, derived from client-node's models. Only types are imported, so nothing is loaded. */
import type * as client from '@kubernetes/client-node';

export type ConfigMap = Stored<client.V1ConfigMap>;
export type CoreEvent = Stored<client.CoreV1Event>;
export type CustomResourceDefinition = Stored<client.V1CustomResourceDefinition>;
export type Deployment = Stored<client.V1Deployment>;
export type Event = Stored<client.EventsV1Event>;
export type Lease = Stored<client.V1Lease>;
export type Namespace = Stored<client.V1Namespace>;
export type NetworkPolicy = Stored<client.V1NetworkPolicy>;
export type Node = Stored<client.V1Node>;
export type PersistentVolume = Stored<client.V1PersistentVolume>;
export type PersistentVolumeClaim = Stored<client.V1PersistentVolumeClaim>;
export type Pod = Stored<client.V1Pod>;
export type PodDisruptionBudget = Stored<client.V1PodDisruptionBudget>;
export type ResourceQuota = Stored<client.V1ResourceQuota>;
export type Secret = Stored<client.V1Secret>;
export type Service = Stored<client.V1Service>;
export type StatefulSet = Stored<client.V1StatefulSet>;
export type StorageClass = Stored<client.V1StorageClass>;
export type ValidatingAdmissionPolicy = Stored<client.V1ValidatingAdmissionPolicy>;
export type ValidatingAdmissionPolicyBinding = Stored<client.V1ValidatingAdmissionPolicyBinding>;

// Requests and responses that are not stored.
export type DeleteOptions = Wire<client.V1DeleteOptions>;
export type Eviction = Wire<client.V1Eviction>;
export type List = Wire<client.KubernetesListObject<client.KubernetesObject>>;
export type Scale = Wire<client.V1Scale>;
export type SelfSubjectReview = Wire<client.V1SelfSubjectReview>;
export type Status = Wire<client.V1Status>;
export type SubjectAccessReview = Wire<client.V1SubjectAccessReview>;
export type TokenRequest = Wire<client.AuthenticationV1TokenRequest>;
export type VersionInfo = Wire<client.VersionInfo>;
export type WatchEvent = Wire<client.V1WatchEvent>;

// Parts of objects.
export type ClaimTemplate = Wire<client.V1PersistentVolumeClaim>;
export type Container = Wire<client.V1Container>;
export type ContainerStateRunning = Wire<client.V1ContainerStateRunning>;
export type ContainerStateTerminated = Wire<client.V1ContainerStateTerminated>;
export type ContainerStatus = Wire<client.V1ContainerStatus>;
export type HttpGetAction = Wire<client.V1HTTPGetAction>;
export type JsonSchema = Wire<client.V1JSONSchemaProps>;
export type LabelSelector = Wire<client.V1LabelSelector>;
export type LabelSelectorRequirement = Wire<client.V1LabelSelectorRequirement>;
export type LeaseSpec = Wire<client.V1LeaseSpec>;
export type ManagedFieldsEntry = Wire<client.V1ManagedFieldsEntry>;
export type MatchResources = Wire<client.V1MatchResources>;
export type Metadata = Wire<client.V1ObjectMeta>;
export type NetworkPolicyPeer = Wire<client.V1NetworkPolicyPeer>;
export type NetworkPolicyPort = Wire<client.V1NetworkPolicyPort>;
export type PersistentVolumeSpec = Wire<client.V1PersistentVolumeSpec>;
export type PodCondition = Wire<client.V1PodCondition>;
export type PodSpec = Wire<client.V1PodSpec>;
export type PodStatus = Wire<client.V1PodStatus>;
export type PodTemplate = Wire<client.V1PodTemplateSpec>;
export type SecretKeySelector = Wire<client.V1SecretKeySelector>;
export type UpdateStrategy = Wire<client.V1StatefulSetUpdateStrategy>;
export type Volume = Wire<client.V1Volume>;
export type VolumeMount = Wire<client.V1VolumeMount>;

/** The API server sets these fields on every object that it stores. */
export type StoredMetadata = Metadata & {
  readonly name: string;
  readonly uid: string;
  readonly resourceVersion: string;
};

type Stored<Model> = Wire<Omit<Model, 'metadata'>> & { readonly metadata: StoredMetadata };

/** A model as JSON: times are strings. Responses are not validated, so any field may be absent, and an enum is a string. */
export type Wire<Model> = unknown extends Model
  ? unknown
  : Model extends Date | string
    ? string
    : Model extends readonly (infer Item)[]
      ? readonly Wire<Item>[]
      : Model extends object
        ? string extends keyof Model
          ? Readonly<Record<string, Wire<Model[keyof Model]>>>
          : { readonly [Key in keyof Model as WireKey<Key>]?: Wire<Model[Key]> | undefined }
        : Model;

/** The models prefix reserved words, as in `_continue`, and have underscores for the dashes of `x-kubernetes-*`. */
type WireKey<Key> = Key extends `_${infer Word}` ? Word : Key extends `x_${string}` ? Dashed<Key> : Key;

type Dashed<Key> = Key extends `${infer Head}_${infer Tail}` ? `${Head}-${Dashed<Tail>}` : Key;
