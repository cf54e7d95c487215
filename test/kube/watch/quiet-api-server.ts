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
 * An API server at which nothing happens. As the real one (k8s.io/apiserver, `storage/cacher`), it sends a bookmark a minute
 * only to watches that began at an older version than it has heard of, and lets those wait that begin at one still to come.
 */
export class QuietApiServer {
  readonly clock: ManualClock;
  version = 20;
  names = ['a'];
  /** Whether etcd reports its progress, with which the version goes on though no pod changes. */
  reportsProgress = false;
  isAway = false;
  /** Whether it knows how to stream the state; else it sends what there is, and no mark of its end. */
  marksEnd = true;
  /** `state`, `version` (a state without objects), `watch`, `list`. */
  readonly asked: string[] = [];

  constructor(clock: ManualClock) {
    this.clock = clock;
  }

  async list(_: Resource, { limit }: Selection & { readonly limit: number }) {
    this.asked.push('list');
    if (this.isAway) throw new KubeError('network', 'it is away');
    return { items: this.#state().slice(0, limit), resourceVersion: String(this.version) };
  }

  async watch(
    _: Resource,
    { labelSelector }: Selection,
    query: Query,
    signal: AbortSignal,
  ): Promise<AsyncIterable<Uint8Array>> {
    const isState = query['resourceVersion'] === undefined;
    this.asked.push(isState ? (labelSelector === undefined ? 'state' : 'version') : 'watch');
    if (this.isAway) throw new KubeError('timeout', 'it is away');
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
      if (this.version > from && !this.isAway) yield line('BOOKMARK', { metadata });
    }
  }

  #state(): readonly KubeObject[] {
    return this.names.map((name) => pod(name, 8) as KubeObject);
  }
}

/** A reflector of the pods of a quiet API server, and all that it told. */
export function reflect(server: QuietApiServer) {
  const told: string[] = [];
  const troubles: (string | undefined)[] = [];
  const stop = new AbortController();
  const reflector = new Reflector<Identified>({
    client: server,
    clock: server.clock,
    random: createRandom(),
    log: testLog(),
    resource: pods,
    selection: {},
    project: identify,
    onEvent: ({ type, object }) => void told.push(`${type} ${object.name}`),
    onSynced: () => void told.push('synced'),
    onWatchError: (trouble) => void troubles.push(trouble?.code),
  });
  const running = reflector.run(stop.signal);
  const end = async (): Promise<void> => {
    stop.abort();
    await server.clock.advance(0);
    await running;
  };
  return { reflector, told, troubles, end };
}

function line(type: string, object: object): Uint8Array {
  return Buffer.from(`${JSON.stringify({ type, object })}\n`);
}
