import { decodeRaftCluster } from '../../api/decode.ts';
import type { DecodedRaftCluster } from '../../api/decode.ts';
import { sharedText } from '../../api/shared-text.ts';
import type { Identified, KubeObject } from '../../kube/kube-object.ts';
import { field } from '../../kube/kube-object.ts';
import type { PodFacts, SetFacts } from '../../membership/model/observation.ts';
import { startupIn } from './pod-template.ts';
import { releaseIn } from './releases.ts';
import { endsSoon, hasEnded, stoppedContainers } from './runs.ts';
import { selectorText } from './selector-text.ts';
import { packLabels } from './pod-labels.ts';

/** What is kept of each watched object: what decisions need, and no more. */

export interface CachedCluster extends Identified, DecodedRaftCluster {}

export interface CachedSet extends Identified, SetFacts {}

export interface CachedPod extends Identified, PodFacts {
  /** The StatefulSet that controls it, by name. */
  readonly ownerName: string | null;
  /** The headless Service under which DNS knows the pod, by name. */
  readonly subdomain: string | null;
  readonly ready: boolean;
  /** See `packLabels`. */
  readonly labels: string;
}

/** `before`: an earlier state of it on the same server, if one is known. */
export function projectCluster(object: KubeObject, before?: CachedCluster): CachedCluster {
  const decoded = decodeRaftCluster(object, before);
  const { name, namespace, uid, resourceVersion } = decoded.metadata;
  return { name, namespace, uid, resourceVersion, ...decoded };
}

export function projectSet(object: KubeObject): CachedSet {
  const { name, namespace = '', uid, resourceVersion, generation = 0, deletionTimestamp } = object.metadata;
  const spec = field(object, 'spec');
  const status = field(object, 'status');
  const strategy = field(spec, 'updateStrategy');
  // The API server defaults an absent `replicas` to 1 when it stores the set.
  const replicas = numberOr(field(spec, 'replicas'), 1);
  const startup = startupIn(field(field(spec, 'template'), 'spec'));
  const strategyType = field(strategy, 'type');
  const release = releaseIn(object.metadata);
  return {
    name,
    namespace,
    uid,
    resourceVersion,
    generation,
    observedGeneration: numberOr(field(status, 'observedGeneration'), 0),
    deleting: deletionTimestamp !== undefined,
    replicas,
    start: numberOr(field(field(spec, 'ordinals'), 'start'), 0),
    statusReplicas: numberOr(field(status, 'replicas'), 0),
    rolling: downAtOnce(strategy, replicas),
    ...((strategyType === 'OnDelete' || strategyType === 'Recreate') && { strategy: strategyType }),
    ...(strategyType === 'RollingUpdate' &&
      field(strategy, 'rollingUpdate') === undefined && { isUnpartitioned: true }),
    ...(field(spec, 'podManagementPolicy') === 'Parallel' && { isParallel: true }),
    ...(numberOr(field(spec, 'minReadySeconds'), 0) > 0 && {
      available: numberOr(field(status, 'availableReplicas'), 0),
    }),
    partition: numberOr(field(field(strategy, 'rollingUpdate'), 'partition'), 0),
    revision: textOr(field(status, 'updateRevision'), undefined),
    claims: claimsIn(field(spec, 'volumeClaimTemplates')),
    ...(field(field(spec, 'persistentVolumeClaimRetentionPolicy'), 'whenScaled') === 'Delete' && {
      deletesClaims: true,
    }),
    selector: selectorText(field(spec, 'selector')),
    ...(startup && { startup }),
    ...(release && { release }),
  };
}

export function projectPod(object: KubeObject): CachedPod {
  const {
    name,
    namespace = '',
    uid,
    resourceVersion,
    deletionTimestamp,
    labels,
    ownerReferences = [],
  } = object.metadata;
  const owner = ownerReferences.find(({ controller, kind }) => controller === true && kind === 'StatefulSet');
  // A pod that has ended keeps its IP in the status, while the address may already belong to another pod.
  const ip = hasEnded(field(object, 'status')) ? null : field(field(object, 'status'), 'podIP');
  const stopped = stoppedContainers(object);
  const subdomain = field(field(object, 'spec'), 'subdomain');
  return {
    name,
    namespace,
    uid,
    resourceVersion,
    ownerUid: sharedOr(owner?.uid, null),
    ownerName: sharedOr(owner?.name, null),
    terminating: deletionTimestamp !== undefined,
    ip: textOr(ip, null),
    subdomain: sharedOr(subdomain, null),
    revision: sharedOr(labels?.['controller-revision-hash'], undefined),
    labels: packLabels(labels),
    ready: isReady(field(field(object, 'status'), 'conditions')),
    ...(endsSoon(field(object, 'status')) && { endsSoon: true }),
    ...(stopped && { stopped }),
  };
}

function sharedOr<T>(value: unknown, otherwise: T): string | T {
  return typeof value === 'string' && value !== '' ? sharedText(value) : otherwise;
}

/**
 * As the StatefulSet controller reads `maxUnavailable` (`getStatefulSetMaxUnavailable`): a percentage is of `replicas`,
 * rounded down, and at least one pod may always go. `Recreate` takes all pods together, `OnDelete` none.
 */
function downAtOnce(strategy: unknown, replicas: number): number {
  const type = field(strategy, 'type');
  if (type === 'Recreate') return replicas;
  if (type === 'OnDelete') return 0;
  const most = field(field(strategy, 'rollingUpdate'), 'maxUnavailable') ?? 1;
  const percentage = typeof most === 'string' ? /^(\d+)%$/.exec(most)?.[1] : undefined;
  const pods = percentage === undefined ? numberOr(most, replicas) : Math.floor((Number(percentage) * replicas) / 100);
  return Math.max(pods, 1);
}

function claimsIn(templates: unknown): readonly string[] {
  if (!Array.isArray(templates)) return [];
  return templates
    .map((template) => field(field(template, 'metadata'), 'name'))
    .filter((name) => typeof name === 'string');
}

function isReady(conditions: unknown): boolean {
  return (
    Array.isArray(conditions) &&
    conditions.some((it) => field(it, 'type') === 'Ready' && field(it, 'status') === 'True')
  );
}

function textOr<T>(value: unknown, otherwise: T): string | T {
  return typeof value === 'string' && value !== '' ? value : otherwise;
}

function numberOr(value: unknown, otherwise: number): number {
  return typeof value === 'number' ? value : otherwise;
}
