import type { Manifest } from '../../testbed/kube-object.ts';
import { SMALL_BLOCKS } from '../../testbed/nats-blocks.ts';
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

interface StreamInfo {
  readonly name: string;
  readonly cluster: { readonly leader?: string };
  readonly state: { readonly messages: number };
}

interface Holdings {
  readonly account_details: readonly { readonly stream_detail?: readonly StreamInfo[] }[];
}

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
  routeNamespace: string | undefined;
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
      .manifests({
        maxFileStore: this.maxFileStore,
        routeNamespace: this.routeNamespace,
        isReloadable: true,
        ...(tls && { tls: 'client' }),
      })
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

  /** Creates a stream with a replica on each of these pods. */
  createOn(name: string, pods: readonly string[], settings: object = {}): Promise<unknown> {
    const tags = this.voters.filter((pod) => !pods.includes(pod)).map((pod) => `!${pod}`);
    const config = { name, num_replicas: pods.length, ...(tags.length > 0 && { placement: { tags } }), ...settings };
    return this.call(this.#anyPod, `$JS.API.STREAM.CREATE.${name}`, config);
  }

  /** Creates a stream that has several block files on every pod. A repeat adds no message twice. */
  async fillBlocks(name: string): Promise<void> {
    const { maxBytes, messages, size } = SMALL_BLOCKS;
    await this.createOn(name, this.voters, { max_bytes: maxBytes });
    for (let number = 0; number < messages; number++)
      await this.call(this.#anyPod, name, 'x'.repeat(size), { 'Nats-Msg-Id': String(number) });
  }

  /** The number of messages in each running pod's own copy. */
  messagesIn(stream: string): Promise<readonly number[]> {
    return Promise.all(
      this.#site.running().map(async (pod) => {
        const { account_details } = await this.nodeOf(pod).monitor<Holdings>('/jsz?streams=1');
        const own = account_details
          .flatMap(({ stream_detail = [] }) => stream_detail)
          .find(({ name }) => name === stream);
        return own?.state.messages ?? 0;
      }),
    );
  }

  /** The number of messages that clients see. Requests a transfer and throws, unless that pod leads the stream already. */
  async leadStreamBy(stream: string, preferred: string): Promise<number> {
    const { cluster, state } = await this.call<StreamInfo>(this.#anyPod, `$JS.API.STREAM.INFO.${stream}`);
    if (cluster.leader === preferred) return state.messages;
    await this.call(this.#anyPod, `$JS.API.STREAM.LEADER.STEPDOWN.${stream}`, { placement: { preferred } });
    throw new Error(`${preferred} does not lead ${stream} yet`);
  }

  /** Enables a feature of 2.12 on the client's stream. */
  async allowAtomic(pod: RunningPod): Promise<void> {
    const { config } = await this.call<{ config: object }>(pod, '$JS.API.STREAM.INFO.file');
    await this.call(pod, '$JS.API.STREAM.UPDATE.file', { ...config, allow_atomic: true });
  }

  get #anyPod(): RunningPod {
    const [pod] = this.#site.running();
    if (!pod) throw new Error('no pod is running');
    return pod;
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
