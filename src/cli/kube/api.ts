import { manualManager } from '../../api/manual-change.ts';
import { createHttpClient } from '../../http/client.ts';
import { KubeClient } from '../../kube/kube-client.ts';
import type { ObjectKey, PatchOptions, Preconditions, Selection, Writable } from '../../kube/kube-client.ts';
import type { KubeConnection } from '../../kube/kube-config.ts';
import { KubeError } from '../../kube/kube-error.ts';
import { field } from '../../kube/kube-object.ts';
import type { KubeObject } from '../../kube/kube-object.ts';
import { KubeTransport } from '../../kube/kube-transport.ts';
import type { KubeRequest } from '../../kube/kube-transport.ts';
import { pods } from '../../kube/resource.ts';
import type { Resource } from '../../kube/resource.ts';
import type { Clock } from '../../ports/clock.ts';
import { noMetrics } from '../../ports/metrics.ts';
import { CommandError, messageOf } from '../io/outcome.ts';
import { withRetries } from './retry.ts';

export { at, listAt, textAt } from '../../kube/kube-object.ts';

export interface Permission {
  readonly verb: string;
  readonly resource: Resource;
  readonly subresource?: string;
  readonly name?: string;
  /** Undefined for all namespaces or a cluster-scoped resource. */
  readonly namespace?: string | undefined;
}

/** The API server denied a request. */
export class Forbidden extends CommandError {
  /** `denial` is the server's message, if the cause is not a missing permission. */
  constructor(permission: Permission, denial?: string) {
    super(denial ?? `Missing permission: ${describePermission(permission)}.`);
  }
}

/** `list statefulsets.apps in namespace demo` */
export function describePermission({ verb, resource, subresource, name, namespace }: Permission): string {
  const type = [resource.plural, resource.group].filter(Boolean).join('.') + (subresource ? `/${subresource}` : '');
  const scope = namespace === undefined ? 'in all namespaces' : `in namespace ${namespace}`;
  return [verb, type, name, resource.namespaced && scope].filter(Boolean).join(' ');
}

/** Milliseconds for one request. */
const defaultTimeout = 30_000;

/** A client for the API server. Throws `Forbidden` or `KubeError`. */
export class Api {
  readonly #client: KubeClient;
  /** For responses that are not stored objects. */
  readonly #transport: KubeTransport;
  readonly #connection: KubeConnection;
  readonly #clock: Clock;
  readonly #timeout: number;

  constructor(connection: KubeConnection, clock: Clock, timeout = defaultTimeout) {
    this.#connection = connection;
    this.#clock = clock;
    this.#timeout = timeout;
    this.#client = new KubeClient(connection, createHttpClient, clock);
    this.#transport = new KubeTransport(connection, createHttpClient, clock, noMetrics);
  }

  /** Throws `KubeError` for any failure, a denial included. */
  async get(resource: Resource, key: ObjectKey): Promise<KubeObject> {
    return this.#call('read', async (options) => this.#client.get(resource, key, options));
  }

  /** Undefined if the object does not exist, or its kind is not installed. */
  async find(resource: Resource, key: ObjectKey): Promise<KubeObject | undefined> {
    try {
      return await this.get(resource, key);
    } catch (error) {
      if (error instanceof KubeError && error.status === 404) return undefined;
      throw translateError(error, { verb: 'get', resource, ...key });
    }
  }

  async list(resource: Resource, selection: Selection): Promise<readonly KubeObject[]> {
    const items: KubeObject[] = [];
    let from: string | undefined;
    try {
      do {
        const query = { ...selection, limit: 500, from };
        const page = await this.#call('read', async (options) => this.#client.list(resource, query, options));
        items.push(...page.items);
        from = page.continue;
      } while (from !== undefined);
      return items;
    } catch (error) {
      throw translateError(error, { verb: 'list', resource, namespace: selection.namespace });
    }
  }

  /** Whether the API group is installed. Unlike a list, this needs no permission. */
  async serves({ group, version }: Resource): Promise<boolean> {
    try {
      await this.#send({ what: `GET ${group}`, method: 'GET', path: `/apis/${group}/${version}` });
      return true;
    } catch (error) {
      if (error instanceof KubeError && error.status === 404) return false;
      throw error;
    }
  }

  async create(resource: Resource, object: Writable): Promise<KubeObject> {
    return this.#call('write', async (options) => this.#client.create(resource, object, options)).catch(
      (error: unknown) => {
        throw translateError(error, { verb: 'create', resource, namespace: object.metadata.namespace });
      },
    );
  }

  /** A JSON merge patch. */
  async patch(resource: Resource, key: ObjectKey, patch: object): Promise<KubeObject> {
    return this.#patch(resource, key, patch, { fieldManager: manualManager });
  }

  /** A server-side apply. It fails if it would change a field of another manager. */
  async apply(resource: Resource, key: ObjectKey, object: object, fieldManager: string): Promise<KubeObject> {
    return this.#patch(resource, key, object, { fieldManager, isApply: true });
  }

  async #patch(resource: Resource, key: ObjectKey, patch: object, how: PatchOptions): Promise<KubeObject> {
    return this.#call('write', async (options) =>
      this.#client.patch(resource, key, patch, { ...options, ...how }),
    ).catch((error: unknown) => {
      throw translateError(error, { verb: 'patch', resource, ...key });
    });
  }

  /** Succeeds if the object is already gone. */
  async delete(resource: Resource, key: ObjectKey & Preconditions & { readonly uid: string }): Promise<void> {
    await this.#call('write', async (options) => this.#client.delete(resource, key, options)).catch(
      (error: unknown) => {
        if (error instanceof KubeError && error.status === 404) return;
        throw translateError(error, { verb: 'delete', resource, ...key });
      },
    );
  }

  /** Must never be retried, not even after HTTP 429: each attempt needs a fresh decision. */
  async evict({ uid, ...key }: Required<ObjectKey> & { readonly uid: string }): Promise<void> {
    const timeout = Math.min(this.#timeout, defaultTimeout);
    await this.#client.evict({ ...key, uid }, { timeout }).catch((error: unknown) => {
      throw translateError(error, { verb: 'create', resource: pods, subresource: 'eviction', ...key });
    });
  }

  /** Such as `v1.34.1-eks-1`. */
  async version(): Promise<string> {
    return String(field(await this.#send({ what: 'GET version', method: 'GET', path: '/version' }), 'gitVersion'));
  }

  /** Whether `account` (default: the current user) has the permission. The API server does not store access reviews. */
  async allows(permission: Permission, account?: Required<ObjectKey>): Promise<boolean> {
    const { resource, ...attributes } = permission;
    const kind = account ? 'SubjectAccessReview' : 'SelfSubjectAccessReview';
    const reviews = { group: 'authorization.k8s.io', version: 'v1', plural: `${kind.toLowerCase()}s` };
    const spec = {
      resourceAttributes: { ...attributes, group: resource.group, resource: resource.plural },
      ...(account && {
        user: `system:serviceaccount:${account.namespace}:${account.name}`,
        groups: ['system:authenticated', 'system:serviceaccounts', `system:serviceaccounts:${account.namespace}`],
      }),
    };
    const review = await this.#send({
      what: `POST ${reviews.plural}`,
      method: 'POST',
      path: `/apis/${reviews.group}/v1/${reviews.plural}`,
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ apiVersion: `${reviews.group}/v1`, kind, spec }),
    }).catch((error: unknown) => {
      throw translateError(error, { verb: 'create', resource: { ...reviews, namespaced: false } });
    });
    return field(field(review, 'status'), 'allowed') === true;
  }

  async #send(request: Omit<KubeRequest, 'timeout'>): Promise<unknown> {
    const { body } = await this.#call('read', async (options) => this.#transport.send({ ...request, ...options }));
    return JSON.parse(new TextDecoder().decode(body));
  }

  async #call<T>(kind: 'read' | 'write', send: (options: { readonly timeout: number }) => Promise<T>): Promise<T> {
    return withRetries(this.#clock, kind, async () => {
      // An exec plugin may prompt for a login, which must not count against the timeout.
      await this.#connection.authorize(false).catch((cause: unknown) => {
        throw new KubeError('unauthorized', `Cannot load the credentials: ${messageOf(cause)}`);
      });
      return send({ timeout: this.#timeout });
    });
  }
}

function translateError(error: unknown, permission: Permission): unknown {
  if (!(error instanceof KubeError)) return error;
  if (error.status === 401) return new CommandError('The API server rejected your credentials. Log in again.');
  // With --as, the missing permission may be the one to impersonate.
  if (error.message.includes(' cannot impersonate ')) return error;
  if (error.code !== 'forbidden') return error;
  // Admission policies, webhooks and quotas also deny a write with 403. Only authorization has this wording.
  const isAdmission = !['get', 'list'].includes(permission.verb) && !/ cannot \w+ resource "/.test(error.message);
  return new Forbidden(permission, isAdmission ? error.message : undefined);
}
