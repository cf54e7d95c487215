import { allowDeletionKey } from '../../../../src/api/deletion-guard.ts';
import { Forbidden } from '../../../../src/cli/kube/api.ts';
import type { DryRun, Permission } from '../../../../src/cli/kube/api.ts';
import { KubeError } from '../../../../src/kube/kube-error.ts';
import { pods } from '../../../../src/kube/resource.ts';
import type { Resource } from '../../../../src/kube/resource.ts';
import { copyOf, wallTime } from './state.ts';
import type { State, Stored } from './state.ts';

interface Key {
  readonly name: string;
  readonly uid?: string;
  readonly resourceVersion?: string;
  readonly gracePeriodSeconds?: number;
}

/** Runs a write, which is named as in `patch pods db-1`. */
export type Writer = <T>(name: string, write: () => T) => T;

/** The plugin's `Api`, with preconditions, finalizers, graceful deletion and the deletion guard on every pod and PVC. */
export class ApiServer {
  /** Such as `patch persistentvolumes`. */
  readonly forbidden = new Set<string>();
  /** The message with which admission refuses a dry run, by verb and resource. */
  readonly denied = new Map<string, string>();
  readonly #state: State;
  readonly #write: Writer;

  constructor(state: State, write: Writer) {
    this.#state = state;
    this.#write = write;
  }

  get now(): number {
    return wallTime(this.#state);
  }

  async serves(): Promise<boolean> {
    return true;
  }

  async allows({ verb, resource }: Permission): Promise<boolean> {
    return !this.forbidden.has(`${verb} ${resource.plural}`);
  }

  async list(resource: Resource): Promise<readonly Stored[]> {
    return copyOf(Object.values(this.#objects('list', resource)));
  }

  async find(resource: Resource, { name }: Key): Promise<Stored | undefined> {
    const found = this.#objects('get', resource)[name];
    return found && copyOf(found);
  }

  async get(resource: Resource, key: Key): Promise<Stored> {
    return (await this.find(resource, key)) ?? Promise.reject(notFound());
  }

  async create(resource: Resource, object: Stored): Promise<Stored> {
    const { name } = object.metadata;
    return this.#write(`create ${resource.plural} ${name}`, () => {
      if (this.#objects('create', resource)[name]) throw new KubeError('alreadyExists', 'exists', { status: 409 });
      return copyOf(store(this.#state, resource.plural, name, copyOf(object)));
    });
  }

  async patch(resource: Resource, { name }: Key, patch: { readonly metadata: Partial<Stored['metadata']> }) {
    return this.#write(`patch ${resource.plural} ${name}`, () => {
      const object = this.#objects('patch', resource)[name];
      if (!object) throw notFound();
      requireMatch(object, patch.metadata);
      const { deletionTimestamp, finalizers = [] } = object.metadata;
      if (deletionTimestamp !== undefined && patch.metadata.finalizers?.some((each) => !finalizers.includes(each)))
        throw new KubeError('invalid', 'no new finalizers can be added', { status: 422 });
      merge(object, copyOf(patch));
      return copyOf(touch(object));
    });
  }

  async delete(resource: Resource, key: Key): Promise<void> {
    this.#write(`delete ${resource.plural} ${key.name}`, () => {
      const object = this.#objects('delete', resource)[key.name];
      if (!object) return;
      const { annotations, deletionTimestamp } = object.metadata;
      const isGuarded = resource.plural === 'persistentvolumeclaims' || object.status?.['phase'] === 'Running';
      if (isGuarded && deletionTimestamp === undefined && annotations?.[allowDeletionKey] !== 'true')
        throw new Forbidden({ verb: 'delete', resource }, `To allow it, annotate it with ${allowDeletionKey}=true.`);
      requireMatch(object, key);
      if (resource.plural === 'leases') drop(this.#state, 'leases', key.name);
      else markDeleted(this.#state, object, key.gracePeriodSeconds);
    });
  }

  async dryRun(write: DryRun): Promise<void> {
    const denial = this.denied.get(`${write.verb} ${write.resource.plural}`);
    if (denial !== undefined) throw new Forbidden(write, denial);
    if (write.verb === 'create') throw new KubeError('alreadyExists', 'exists', { status: 409 });
  }

  async evict(key: Key): Promise<void> {
    this.#write(`evict pods ${key.name}`, () => {
      const pod = this.#objects('create', pods)[key.name];
      if (!pod) throw notFound();
      requireMatch(pod, key);
      markDeleted(this.#state, pod);
    });
  }

  #objects(verb: string, resource: Resource): Record<string, Stored> {
    if (this.forbidden.has(`${verb} ${resource.plural}`)) throw new Forbidden({ verb, resource, namespace: 'demo' });
    return this.#state.objects[resource.plural] ?? {};
  }
}

type Draft = Omit<Stored, 'metadata'> & { readonly metadata?: Partial<Stored['metadata']> };

export function store(state: State, plural: string, name: string, draft: Draft): Stored {
  const identity = {
    name,
    namespace: 'demo',
    uid: `uid-${++state.serial}`,
    resourceVersion: `${state.serial}000`,
    generation: 1,
  };
  const creationTimestamp = new Date(wallTime(state)).toISOString();
  const object = { ...draft, metadata: { ...draft.metadata, ...identity, creationTimestamp } };
  (state.objects[plural] ??= {})[name] = object;
  return object;
}

export function drop(state: State, plural: string, name: string): void {
  Reflect.deleteProperty(state.objects[plural] ?? {}, name);
}

export function touch(object: Stored): Stored {
  object.metadata.resourceVersion = String(Number(object.metadata.resourceVersion) + 1);
  return object;
}

/** Only a pod on a node has a grace period, which a later deletion can shorten. */
export function markDeleted(state: State, object: Stored, seconds = 30): void {
  const grace = object.spec['nodeName'] === undefined ? 0 : seconds;
  if (grace >= (object.metadata.deletionGracePeriodSeconds ?? Infinity)) return;
  object.metadata.deletionGracePeriodSeconds = grace;
  object.metadata.deletionTimestamp = new Date(wallTime(state) + 1000 * grace).toISOString();
  touch(object);
}

function requireMatch({ metadata }: Stored, { uid, resourceVersion }: Partial<Key>): void {
  if (
    (uid ?? metadata.uid) !== metadata.uid ||
    (resourceVersion ?? metadata.resourceVersion) !== metadata.resourceVersion
  )
    throw new KubeError('conflict', 'the object has been modified', { status: 409 });
}

function notFound(): KubeError {
  return new KubeError('notFound', 'not found', { status: 404 });
}

/** RFC 7386. */
function merge(target: object, patch: object): object {
  for (const [key, value] of Object.entries(patch) as [string, unknown][]) {
    const isNested = typeof value === 'object' && !Array.isArray(value);
    if (value === null) Reflect.deleteProperty(target, key);
    else Reflect.set(target, key, isNested ? merge((Reflect.get(target, key) ?? {}) as object, value) : value);
  }
  return target;
}
