import type { Manifest } from '../../testbed/kube-object.ts';
import { NATS_SECRETS } from '../../testbed/nats-accounts.ts';
import { JetStreamError, NatsClient } from '../../testbed/nats-client.ts';
import { natsCluster, type NatsSet } from '../../testbed/nats-cluster.ts';
import { NatsNode } from '../../testbed/nats-node.ts';
import type { RunningPod } from '../../testbed/node-agent/agent.ts';
import type { NatsOptions } from '../history.ts';
import { withContainer, withVariables } from '../stateful-set.ts';
import type { Site, Store } from './store.ts';

const STREAM_NOT_FOUND = 10_059;

interface StreamInfo {
  readonly state: { readonly subjects?: object };
  readonly cluster?: { readonly leader?: string };
}

/** Real NATS. Each collection is a stream with three replicas, named after its storage. */
export class NatsStore implements Store {
  readonly secret = NATS_SECRETS.system.name;
  readonly setting = { name: 'MAX_CONNECTIONS', value: '1000' };
  readonly probes = {
    process: { path: '/healthz?js-server-only=true', port: 'monitor' },
    cluster: { path: '/healthz', port: 'monitor' },
  };
  readonly spec: object = { store: { type: 'Nats' }, admin: { passwordSecretRef: { name: this.secret } } };
  readonly collections: readonly string[];
  readonly #site: Site;
  readonly #leader: number | undefined;
  readonly #clients = new Map<string, NatsClient>();

  constructor(site: Site, { memoryStream, leader }: NatsOptions) {
    this.#leader = leader;
    this.#site = site;
    this.collections = memoryStream ? ['file', 'memory'] : ['file'];
  }

  manifests(overrides: Partial<NatsSet> = {}): readonly Manifest[] {
    const { namespace, setup } = this.#site;
    const { replicas, template, credentials } = this.#site.desired();
    const variables = [
      { name: 'MAX_MEMORY_STORE', value: template === 'starved' ? '0' : '16MB' },
      { name: 'STORE_DIR', value: template === 'otherDirectory' ? '/data/new' : '/data' },
    ];
    return natsCluster({
      namespace,
      name: 'nats',
      replicas,
      routes: setup.replicas,
      accounts: 'systemOnly',
      serverNamePrefix: template === 'renaming' ? 'new-' : '',
      maxMemoryStore: '<< $MAX_MEMORY_STORE >>',
      extraConfig: `max_connections: $${this.setting.name}`,
      ...overrides,
    }).map((manifest) =>
      manifest.metadata.name === this.secret
        ? { ...manifest, stringData: { ...NATS_SECRETS.system.data, password: `${credentials}-password` } }
        : withContainer(manifest, (container) => withVariables(container, variables)),
    );
  }

  /** Gives both twins the same leader, and places their streams on the same servers. */
  async prepare(): Promise<void> {
    const [pod] = this.#site.running();
    if (!pod) throw new Error('no pod is running');
    if (this.#leader !== undefined) await requireLeader(pod, `nats-${this.#leader}`);
    for (const name of this.collections) {
      const placement = this.#site.setup.replicas > 3 && { placement: { tags: ['!nats-0', '!nats-3'] } };
      const config = { name, storage: name, subjects: [`${name}.*`], num_replicas: 3 };
      await this.call(pod, `$JS.API.STREAM.CREATE.${name}`, { ...config, ...placement });
      if (placement) await this.call(pod, `$JS.API.STREAM.UPDATE.${name}`, config);
    }
  }

  async write(pod: RunningPod, stream: string, id: string): Promise<void> {
    await this.call(pod, `${stream}.${id}`, id, { 'Nats-Msg-Id': id });
  }

  async read(pod: RunningPod, stream: string): Promise<readonly string[]> {
    try {
      const info = await this.call<StreamInfo>(pod, `$JS.API.STREAM.INFO.${stream}`, { subjects_filter: '>' });
      if (!info.cluster?.leader) throw new Error(`stream ${stream} has no leader`);
      return Object.keys(info.state.subjects ?? {}).map((subject) => subject.slice(stream.length + 1));
    } catch (error) {
      if (error instanceof JetStreamError && error.code === STREAM_NOT_FOUND) return [];
      throw error;
    }
  }

  async close(): Promise<void> {
    for (const client of this.#clients.values()) client.close();
  }

  protected call<T>({ address }: RunningPod, ...request: Parameters<NatsClient['call']>): Promise<T> {
    const client = this.#clients.get(address) ?? new NatsClient(() => [address], { login: undefined, isShared: true });
    this.#clients.set(address, client);
    return client.call<T>(...request);
  }
}

/** Requests a transfer and throws, unless that pod leads already. */
async function requireLeader({ address }: RunningPod, leader: string): Promise<void> {
  const node = new NatsNode(address, { name: 'nats' });
  if ((await node.leader()) === leader) return;
  await node.transferLeadershipTo(leader);
  throw new Error(`${leader} does not lead yet`);
}
