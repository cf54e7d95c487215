import type { Manifest } from '../../testbed/kube-object.ts';

/** The arguments and standard input of a kubectl call. */
export interface Request {
  readonly args: readonly string[];
  readonly input?: string;
}

/** Builds a request from the StatefulSet's original manifest. */
export type RequestBuilder = (set: Manifest) => Request;

interface Change {
  readonly replicas?: number;
  readonly start?: number;
  /** A new value in the pod template, such as a list of peers. */
  readonly template?: boolean;
  readonly updateStrategy?: object;
  readonly persistentVolumeClaimRetentionPolicy?: object;
}

export function scale(replicas: number): RequestBuilder {
  return (set) => kubectl(set, 'scale', `--replicas=${replicas}`);
}

/** As a HorizontalPodAutoscaler does. */
export function scaleSubresource(replicas: number): RequestBuilder {
  return (set) => kubectl(set, 'patch', '--subresource=scale', '--type=merge', patch({ spec: { replicas } }));
}

export function mergePatch(change: Change): RequestBuilder {
  return (set) => kubectl(set, 'patch', '--type=merge', patch({ spec: specOf(change) }));
}

export function strategicPatch(change: Change): RequestBuilder {
  return (set) => kubectl(set, 'patch', '--type=strategic', patch({ spec: specOf(change) }));
}

export function jsonPatch(replicas: number): RequestBuilder {
  return (set) =>
    kubectl(set, 'patch', '--type=json', patch([{ op: 'replace', path: '/spec/replicas', value: replicas }]));
}

/** `undefined` omits the field, which then defaults to 1. */
export function replace(replicas: number | undefined): RequestBuilder {
  return (set) => ({ args: ['replace', '-f', '-'], input: changed(set, replicas) });
}

/** As Flux and Argo CD do, with the field manager that created the StatefulSet. */
export function serverSideApply(replicas: number | undefined): RequestBuilder {
  return (set) => ({
    args: ['apply', '--server-side', '--field-manager=testbed', '-f', '-'],
    input: changed(set, replicas),
  });
}

/** A dry run, so that the next test can create it again. */
export function create(replicas: number): RequestBuilder {
  return (set) => ({ args: ['create', '--dry-run=server', '-f', '-'], input: changed(set, replicas) });
}

/** A dry run, so that the StatefulSet remains for later tests. */
export function remove(cascade: 'background' | 'foreground' | 'orphan' = 'background'): RequestBuilder {
  return (set) => kubectl(set, 'delete', `--cascade=${cascade}`, '--dry-run=server');
}

/** A collection delete that names no object, as the namespace controller sends. */
export const removeMany: RequestBuilder = ({ metadata: { name, namespace = '' } }) => {
  const query = `dryRun=All&labelSelector=app%3D${name}`;
  return { args: ['delete', '--raw', `/apis/apps/v1/namespaces/${namespace}/statefulsets?${query}`] };
};

/** Replaces the pods without changing their number, as `helm upgrade` can. */
export const restart: RequestBuilder = (set) => kubectl(set, 'rollout', 'restart');

export const label: RequestBuilder = (set) => kubectl(set, 'label', 'seen=yes');

function kubectl({ metadata }: Manifest, ...[verb = '', ...rest]: readonly string[]): Request {
  const { name, namespace = '' } = metadata;
  const isRollout = verb === 'rollout';
  const about = isRollout ? [verb, ...rest, `statefulset/${name}`] : [verb, `statefulset/${name}`, ...rest];
  return { args: ['-n', namespace, ...about] };
}

function patch(body: unknown): string {
  return `--patch=${JSON.stringify(body)}`;
}

function specOf({ start, template = false, ...fields }: Change): object {
  return {
    ...fields,
    ...(start !== undefined && { ordinals: { start } }),
    ...(template && { template: { metadata: { annotations: { peers: 'new' } } } }),
  };
}

function changed(set: Manifest, replicas: number | undefined): string {
  const { replicas: _, ...spec } = set['spec'] as Readonly<Record<string, unknown>>;
  return JSON.stringify({ ...set, spec: { ...spec, ...(replicas !== undefined && { replicas }) } });
}
