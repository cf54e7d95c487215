import { z } from 'zod';

import { clipped } from './limits.ts';
import { requestAnnotations } from './annotations.ts';
import { raftClusterSpec } from './spec.ts';
import type { RaftClusterSpec } from './spec.ts';
import { raftClusterStatus, unwrittenStatus } from './status.ts';
import type { RaftClusterStatus } from './status.ts';

/**
 * A stored RaftCluster after validation. It may be invalid, because another version of the CRD may have admitted it.
 */
export interface DecodedRaftCluster {
  readonly metadata: RaftClusterMetadata;
  readonly spec: RaftClusterSpec | Invalid;
  /**
   * Invalid if the state that earlier reconciles persisted cannot be decoded. Do not act on it or overwrite it then.
   */
  readonly status: RaftClusterStatus | Invalid;
}

export interface Invalid {
  /** Names the fields and what they must be. */
  readonly invalid: string;
}

export type RaftClusterMetadata = z.output<typeof metadata>;

const metadata = z.object({
  name: z.string().min(1),
  namespace: z.string().min(1),
  uid: z.string().min(1),
  resourceVersion: z.string().min(1),
  generation: z.int(),
  /** Wall time, RFC 3339. */
  creationTimestamp: z.string().min(1),
  /** Set while the object is being deleted. */
  deletionTimestamp: z.string().optional(),
  annotations: requestAnnotations,
});

const rawObject = z.compile(
  z.object({ metadata, spec: z.unknown(), status: z.record(z.string(), z.unknown()).default({}) }),
);

/**
 * Decodes a stored RaftCluster. An unusable spec is `invalid`, and so is a status whose persisted state cannot be
 * decoded: forgetting a removal in flight or sent, an accepted StatefulSet or an applied decommission entry could
 * remove a member twice, or remove one that must stay. Every reconcile recomputes the rest of the status, so invalid
 * fields and list entries there are dropped.
 * Throws a ZodError only if `raw` is not a Kubernetes object. `previous` is an earlier state of the object on the same
 * server. Its spec is reused while the generation is unchanged.
 */
export function decodeRaftCluster(raw: unknown, previous?: DecodedRaftCluster): DecodedRaftCluster {
  const object = rawObject.parse(raw);
  const { uid, generation } = object.metadata;
  const isSameSpec = previous?.metadata.uid === uid && previous.metadata.generation === generation;
  return {
    metadata: object.metadata,
    spec: isSameSpec ? previous.spec : decodeOrInvalid(compiledSpec, object.spec, 'spec'),
    status: decodeStatus(object.status),
  };
}

const { removal, removals, pendingRemovals, statefulSets, leftovers, decommissioned, ...observedFields } =
  raftClusterStatus.shape;
/** The status fields that later reconciles rely on. The other fields only report observations. */
const persistedState = z.object({ removal, removals, pendingRemovals, statefulSets, leftovers, decommissioned });

/** Parsed on every write and watch event. Compiling cuts that time to a third. */
const compiledStatus = z.compile(raftClusterStatus);
/** Compiled, because the specs of all RaftClusters are parsed at startup. */
const compiledSpec = z.compile(raftClusterSpec);

function decodeStatus(raw: Readonly<Record<string, unknown>>): RaftClusterStatus | Invalid {
  const whole = compiledStatus.safeParse(raw);
  if (whole.success) return withoutDefaultGeneration(whole.data);
  const persisted = decodeOrInvalid(persistedState, raw, 'status');
  if ('invalid' in persisted) return persisted;
  const validEntries = Object.entries(observedFields)
    .map(([name, schema]) => [name, dropInvalid(schema, raw[name])])
    .filter(([, value]) => value !== undefined);
  return { ...persisted, ...withoutDefaultGeneration(raftClusterStatus.parse(Object.fromEntries(validEntries))) };
}

/** Drops the placeholder `observedGeneration` that the CRD defaults to. */
function withoutDefaultGeneration({
  observedGeneration,
  ...rest
}: z.output<typeof raftClusterStatus>): RaftClusterStatus {
  const isWritten = observedGeneration !== undefined && observedGeneration !== unwrittenStatus.observedGeneration;
  return { ...(isWritten && { observedGeneration }), ...rest };
}

/** Returns `value` if it is valid, the valid entries if it is a list, and otherwise undefined. */
function dropInvalid(schema: z.ZodType, value: unknown): unknown {
  const whole = schema.safeParse(value);
  if (whole.success || !Array.isArray(value)) return whole.data;
  return schema.safeParse(value.filter((entry) => schema.safeParse([entry]).success)).data;
}

function decodeOrInvalid<T>(schema: z.ZodType<T>, value: unknown, path: string): T | Invalid {
  const result = schema.safeParse(value);
  return result.success ? result.data : { invalid: clipped(formatIssues(result.error, path)) };
}

/** One message per field. The last one wins, because rules run after patterns and name the remedy. */
function formatIssues({ issues }: z.ZodError, root: string): string {
  const fields = new Map(issues.map(({ path, message }) => [pathOf(root, path), message]));
  return [...fields].map(([field, message]) => `${field}: ${message}`).join('; ');
}

/** `spec.members[0].statefulSet` */
function pathOf(root: string, path: readonly PropertyKey[]): string {
  return path.reduce<string>((text, key) => text + (typeof key === 'number' ? `[${key}]` : `.${String(key)}`), root);
}
