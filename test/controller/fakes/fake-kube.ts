import type { Writable } from '../../../src/kube/body.ts';
import type { CallOptions, ObjectKey } from '../../../src/kube/kube-client.ts';
import { KubeError } from '../../../src/kube/kube-error.ts';
import type { KubeObject } from '../../../src/kube/kube-object.ts';
import type { Resource, RequestTarget } from '../../../src/kube/resource.ts';

export interface Call {
  readonly verb: 'get' | 'create' | 'update' | 'patch' | 'delete';
  readonly resource: string;
  readonly name: string;
}

const plurals: Readonly<Record<string, string>> = {
  RaftCluster: 'raftclusters',
  StatefulSet: 'statefulsets',
  Pod: 'pods',
  PodDisruptionBudget: 'poddisruptionbudgets',
  Secret: 'secrets',
  ServiceAccount: 'serviceaccounts',
  ConfigMap: 'configmaps',
  PersistentVolumeClaim: 'persistentvolumeclaims',
};

/** An in-memory API server with one namespace and one resourceVersion counter. Records every call. */
export class FakeKube {
  readonly calls: Call[] = [];
  /** Runs before a call is served, so that a test can fail it, delay it or change objects first. */
  before: ((call: Call, options: CallOptions) => Promise<void> | void) | undefined;
  /** Runs after a status is stored and before the response is returned. */
  written: ((object: KubeObject) => Promise<void> | void) | undefined;
  /** A status field that is dropped on write, as an older CRD would prune it. */
  prunes: string | undefined;
  username = 'system:serviceaccount:raftcluster-system:raftcluster-operator';
  readonly #objects = new Map<string, KubeObject>();
  #version = 100;

  /** Stores an object with a new resourceVersion. */
  put(object: KubeObject): KubeObject {
    const stored = { ...object, metadata: { ...object.metadata, resourceVersion: String(++this.#version) } };
    this.#objects.set(keyOf(plurals[object.kind ?? ''] ?? '', object.metadata.name), stored);
    return stored;
  }

  remove(plural: string, name: string): { readonly object: KubeObject | undefined; readonly version: string } {
    const key = keyOf(plural, name);
    const object = this.#objects.get(key);
    this.#objects.delete(key);
    return { object, version: String(++this.#version) };
  }

  peek(plural: string, name: string): KubeObject {
    const object = this.#objects.get(keyOf(plural, name));
    if (!object) throw new Error(`no ${plural} ${name}`);
    return object;
  }

  async get<T extends KubeObject>({ plural }: Resource<T>, { name }: ObjectKey, options: CallOptions = {}): Promise<T> {
    await this.#serve({ verb: 'get', resource: plural, name }, options);
    const object = this.#objects.get(keyOf(plural, name));
    if (!object) throw new KubeError('notFound', `GET ${plural} ${name}: 404`);
    return object as T;
  }

  async updateStatus<T extends KubeObject>(
    { plural }: Resource<T>,
    { metadata, status }: Writable,
    options: CallOptions = {},
  ): Promise<T> {
    await this.#serve({ verb: 'update', resource: plural, name: metadata.name }, options);
    const known = this.#objects.get(keyOf(plural, metadata.name));
    if (!known) throw new KubeError('notFound', `PUT ${plural} ${metadata.name}: 404`);
    const { uid, resourceVersion } = known.metadata;
    if (metadata['uid'] !== uid || metadata['resourceVersion'] !== resourceVersion) {
      throw new KubeError('conflict', `PUT ${plural} ${metadata.name}: 409`);
    }
    const kept = JSON.parse(JSON.stringify(status)) as Record<string, unknown>;
    if (this.prunes !== undefined) delete kept[this.prunes];
    const stored = this.put({ ...known, status: kept });
    await this.written?.(stored);
    return stored as T;
  }

  all(plural: string): readonly KubeObject[] {
    return [...this.#objects].filter(([key]) => key.startsWith(`${plural}/`)).map(([, object]) => object);
  }

  async create<T extends KubeObject>({ plural }: Resource<T>, object: Writable, options: CallOptions = {}): Promise<T> {
    const { name } = object.metadata;
    await this.#serve({ verb: 'create', resource: plural, name }, options);
    if (this.#objects.has(keyOf(plural, name))) throw new KubeError('alreadyExists', `POST ${plural} ${name}: 409`);
    const metadata = { ...object.metadata, uid: `${name}-${this.#version}`, resourceVersion: '', generation: 1 };
    return this.put({ ...object, metadata }) as T;
  }

  async update<T extends KubeObject>({ plural }: Resource<T>, object: Writable, options: CallOptions = {}): Promise<T> {
    const { name, resourceVersion } = object.metadata;
    await this.#serve({ verb: 'update', resource: plural, name }, options);
    const known = this.peek(plural, name);
    if (known.metadata.resourceVersion !== resourceVersion)
      throw new KubeError('conflict', `PUT ${plural} ${name}: 409`);
    const generation = (known.metadata.generation ?? 0) + 1;
    const metadata = { ...known.metadata, ...object.metadata, generation } as KubeObject['metadata'];
    return this.put({ ...known, ...object, metadata }) as T;
  }

  async delete({ plural }: Resource, { name }: ObjectKey, options: CallOptions = {}): Promise<void> {
    await this.#serve({ verb: 'delete', resource: plural, name }, options);
    this.remove(plural, name);
  }

  /** Only records the request. */
  async patch<T extends KubeObject>(
    { plural }: Resource<T>,
    { name, subresource }: ObjectKey & Pick<RequestTarget, 'subresource'>,
    _patch: unknown,
    options: CallOptions = {},
  ): Promise<T> {
    await this.#serve({ verb: 'patch', resource: [plural, subresource ?? []].flat().join('/'), name }, options);
    return this.peek(plural, name) as T;
  }

  /** Only records the request. */
  async evict({ name }: ObjectKey, options: CallOptions = {}): Promise<void> {
    await this.#serve({ verb: 'create', resource: 'pods/eviction', name }, options);
  }

  async updateScale(
    { plural }: Resource,
    { name, resourceVersion, replicas }: ObjectKey & { readonly resourceVersion: string; readonly replicas: number },
    { dryRun = false, ...options }: CallOptions & { readonly dryRun?: boolean } = {},
  ): Promise<void> {
    await this.#serve({ verb: 'update', resource: `${plural}/scale`, name }, options);
    const known = this.peek(plural, name);
    if (known.metadata.resourceVersion !== resourceVersion)
      throw new KubeError('conflict', `PUT ${plural} ${name}: 409`);
    if (dryRun) return;
    const spec = { ...(known['spec'] as object), replicas };
    this.put({ ...known, metadata: { ...known.metadata, generation: (known.metadata.generation ?? 0) + 1 }, spec });
  }

  /** The returned token encodes the request, so that tests can inspect it. */
  async requestToken({ namespace, name }: ObjectKey, spec: object, options: CallOptions = {}): Promise<string> {
    await this.#serve({ verb: 'create', resource: 'serviceaccounts/token', name }, options);
    if (!this.#objects.has(keyOf('serviceaccounts', name))) throw new KubeError('notFound', `POST ${name}: 404`);
    return Buffer.from(JSON.stringify({ namespace, name, ...spec })).toString('base64url');
  }

  async whoAmI(options: CallOptions = {}): Promise<string> {
    await this.#serve({ verb: 'create', resource: 'selfsubjectreviews', name: '' }, options);
    return this.username;
  }

  count(verb: Call['verb'], resource: string): number {
    return this.calls.filter((call) => call.verb === verb && call.resource === resource).length;
  }

  async #serve(call: Call, options: CallOptions): Promise<void> {
    this.calls.push(call);
    if (options.signal?.aborted === true) throw new KubeError('aborted', 'aborted');
    await this.before?.(call, options);
  }
}

function keyOf(plural: string, name: string): string {
  return `${plural}/${name}`;
}
