import type { Manifest } from '../../testbed/kube-object.ts';
import { NatsClient } from '../../testbed/nats-client.ts';
import { NATS_IMAGE, NATS_TLS } from '../../testbed/nats-cluster.ts';
import { NatsNode } from '../../testbed/nats-node.ts';
import type { RunningPod } from '../../testbed/node-agent/agent.ts';
import { withContainer } from '../../twins/stateful-set.ts';
import { NatsStore } from '../../twins/stores/nats.ts';
import type { Site } from '../../twins/stores/store.ts';
import { Certificates } from './certificates.ts';
import type { MatrixStore, StoreOptions } from './store.ts';

export const OLD_NATS = { version: '2.11', image: `${NATS_IMAGE}:2.11` } as const;

/** Bytes. The first fills the storage quickly, and the last leaves no room for the client's messages. */
const MESSAGE_SIZES = [2 ** 17, 2 ** 12, 2 ** 7, 1];

/** With TLS, the monitor port stays plain, as in the chart. */
export class Nats extends NatsStore implements MatrixStore {
  readonly voters = ['nats-0', 'nats-1', 'nats-2'] as const;
  readonly database = 'jetstream/**/*';
  readonly reloads = true;
  readonly certificates = new Certificates(NATS_TLS.secret, NATS_TLS.serverName);
  declare spec: object;
  /** A change of these takes effect with the next commit. */
  image: string = NATS_IMAGE;
  maxFileStore: number;
  readonly #site: Site;
  readonly #options: StoreOptions;

  constructor(site: Site, options: StoreOptions) {
    super(site, { name: 'nats', memoryStream: false });
    this.#site = site;
    this.#options = options;
    this.maxFileStore = options.isSmall ? 2 ** 21 : 2 ** 30;
    const admin = { passwordSecretRef: { name: this.secret }, nats: { tls: 'Enabled' }, ...this.certificates.admin };
    if (options.tls) this.spec = { ...this.spec, admin };
  }

  override manifests(): readonly Manifest[] {
    const { tls } = this.#options;
    const own = super
      .manifests({ maxFileStore: this.maxFileStore, isReloadable: true, ...(tls && { tls: 'client' }) })
      .map((each) => withContainer(each, (container) => ({ ...container, image: this.image })));
    return tls ? this.certificates.addTo(own, this.#site.namespace) : own;
  }

  /** The first pod leads, as on the other stores. */
  override async prepare(): Promise<void> {
    await super.prepare();
    const [pod] = this.#site.running();
    if (!pod || (await this.nodeOf(pod).leader()) === this.voters[0]) return;
    await this.nodeOf(pod).transferLeadershipTo(this.voters[0]);
    throw new Error(`${this.voters[0]} does not lead yet`);
  }

  nodeOf({ address }: RunningPod): NatsNode {
    return new NatsNode(address, { name: 'nats', ...this.#tls });
  }

  remove(leader: RunningPod, member: string): Promise<void> {
    return this.nodeOf(leader).remove(member);
  }

  /** Creates a second stream without limits, and publishes to it until every message is refused. */
  async fill(pod: RunningPod): Promise<void> {
    await this.call(pod, '$JS.API.STREAM.CREATE.logs', { name: 'logs', subjects: ['logs'], num_replicas: 3 });
    for (const size of MESSAGE_SIZES) {
      const isAccepted = () => this.call(pod, 'logs', 'x'.repeat(size)).then(Boolean, () => false);
      for (let sent = 0; sent < 100 && (await isAccepted()); sent++);
    }
  }

  /** Creates an empty R3 stream that reserves this many bytes on each server. */
  async reserve(pod: RunningPod, name: string, bytes: number): Promise<void> {
    await this.call(pod, `$JS.API.STREAM.CREATE.${name}`, { name, max_bytes: bytes, num_replicas: 3 });
  }

  /** Enables a feature of 2.12 on the client's stream. */
  async allowAtomic(pod: RunningPod): Promise<void> {
    const { config } = await this.call<{ config: object }>(pod, '$JS.API.STREAM.INFO.file');
    await this.call(pod, '$JS.API.STREAM.UPDATE.file', { ...config, allow_atomic: true });
  }

  get #tls() {
    return this.#options.tls && ({ tls: 'client', ca: this.certificates.current.ca } as const);
  }

  protected override async call<T>({ address }: RunningPod, ...request: Parameters<NatsClient['call']>): Promise<T> {
    const client = new NatsClient(() => [address], { login: undefined, ...this.#tls });
    try {
      return await client.call<T>(...request);
    } finally {
      client.close();
    }
  }
}
