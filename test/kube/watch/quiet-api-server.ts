import type { Selection } from '../../../src/kube/kube-client.ts';
import { KubeError } from '../../../src/kube/kube-error.ts';
import type { Identified, KubeObject } from '../../../src/kube/kube-object.ts';
import { pods, type Query, type Resource } from '../../../src/kube/resource.ts';
import { Reflector } from '../../../src/kube/watch/reflector.ts';
import { createRandom } from '../../../src/ports/random.ts';
import { pod } from '../fake-api-server.ts';
import type { ManualClock } from '../manual-clock.ts';
import { identify } from '../reflector-harness.ts';
import { testLog } from '../test-log.ts';

/**
 * An idle API server. Like the real one (k8s.io/apiserver, `storage/cacher`), it sends a bookmark every minute only to
 * watches that started at an older version than its own. Watches that start at a future version wait.
 */
export class QuietApiServer {
  readonly clock: ManualClock;
  version = 20;
  names = ['a'];
  /** Whether etcd sends progress notifications, which advance the version although no pod changes. */
  reportsProgress = false;
  isUnreachable = false;
  /** Whether it supports streaming lists. If not, it sends the objects without the final bookmark. */
  marksEnd = true;
  /** The requests so far: `state`, `version` (a state without objects), `watch` or `list`. */
  readonly requests: string[] = [];

  constructor(clock: ManualClock) {
    this.clock = clock;
  }

  async list<T extends KubeObject>(_: Resource<T>, { limit }: Selection & { readonly limit: number }) {
    this.requests.push('list');
    if (this.isUnreachable) throw new KubeError('network', 'unreachable');
    return { items: this.#state().slice(0, limit) as T[], resourceVersion: String(this.version) };
  }

  async watch(
    _: Resource,
    { labelSelector }: Selection,
    query: Query,
    signal: AbortSignal,
  ): Promise<AsyncIterable<Uint8Array>> {
    const isState = query['resourceVersion'] === undefined;
    this.requests.push(isState ? (labelSelector === undefined ? 'state' : 'version') : 'watch');
    if (this.isUnreachable) throw new KubeError('timeout', 'unreachable');
    return this.#stream(query, labelSelector === undefined ? this.#state() : [], signal);
  }

  async *#stream(
    { resourceVersion }: Query,
    state: readonly KubeObject[],
    signal: AbortSignal,
  ): AsyncGenerator<Uint8Array, void> {
    const from = Number(resourceVersion ?? this.version);
    if (resourceVersion === undefined) {
      for (const object of state) yield line('ADDED', object);
      const annotations = this.marksEnd ? { 'k8s.io/initial-events-end': 'true' } : {};
      if (this.marksEnd) yield line('BOOKMARK', { metadata: { resourceVersion: String(from), annotations } });
    }
    for (;;) {
      await this.clock.sleep(60_000, signal);
      if (this.reportsProgress) this.version += 1;
      const metadata = { resourceVersion: String(this.version) };
      if (this.version > from && !this.isUnreachable) yield line('BOOKMARK', { metadata });
    }
  }

  #state(): readonly KubeObject[] {
    return this.names.map((name) => pod(name, 8) as KubeObject);
  }
}

/** A reflector of an idle API server's pods, with a record of what it emitted. */
export function reflect(server: QuietApiServer) {
  const emitted: string[] = [];
  const watchErrors: (string | undefined)[] = [];
  const stop = new AbortController();
  const reflector = new Reflector<Identified>({
    client: server,
    clock: server.clock,
    random: createRandom(),
    log: testLog(),
    resource: pods,
    selection: {},
    project: identify,
    onEvent: ({ type, object }) => void emitted.push(`${type} ${object.name}`),
    onSynced: () => void emitted.push('synced'),
    onWatchError: (error) => void watchErrors.push(error?.code),
  });
  const running = reflector.run(stop.signal);
  const end = async (): Promise<void> => {
    stop.abort();
    await server.clock.advance(0);
    await running;
  };
  return { reflector, emitted, watchErrors, end };
}

function line(type: string, object: object): Uint8Array {
  return Buffer.from(`${JSON.stringify({ type, object })}\n`);
}
