import assert from 'node:assert/strict';
import type { Manifest } from '../../../testbed/kube-object.ts';
import { NATS_SECRETS, type NatsAccount, testUserOf } from '../../../testbed/nats-accounts.ts';
import { NatsClient } from '../../../testbed/nats-client.ts';
import { NATS_TLS, natsCluster, type NatsSet } from '../../../testbed/nats-cluster.ts';
import { NatsNode, natsPeers } from '../../../testbed/nats-node.ts';
import { waitUntil } from '../../../testbed/wait-until.ts';
import type { MemberNames } from './member-names.ts';
import { NatsData } from '../traffic/nats-data.ts';
import type { Scene } from '../scene.ts';
import { Store, type StoreOptions } from './store.ts';

type Host = Pick<Scene, 'suite' | 'namespace' | 'onCleanup' | 'keepSecret'>;
type NatsOptions = NonNullable<StoreOptions['nats']>;

interface HeldStream {
  readonly name: string;
  readonly state: { readonly messages: number; readonly first_seq: number; readonly last_seq: number };
}

interface Holdings {
  readonly account_details?: readonly { readonly stream_detail?: readonly HeldStream[] }[];
}

/** The `spec.admin` that matches these options. Its undefined fields override those of the store table. */
export function natsAdmin({ accounts = 'named', tls, handshakeFirst }: NatsOptions = {}): Record<string, unknown> {
  return {
    passwordSecretRef: accounts === 'none' ? undefined : { name: NATS_SECRETS.system.name },
    nats: {
      ...(accounts === 'named' && { accountUsersSecretRef: { name: NATS_SECRETS.accounts.name } }),
      ...(tls !== undefined && { tls: handshakeFirst === true ? 'HandshakeFirst' : 'Enabled' }),
    },
    ...(tls !== undefined && { caSecretRef: { name: NATS_TLS.secret }, serverName: NATS_TLS.serverName }),
    ...(tls === 'both' && { scheme: 'HTTPS' }),
  };
}

export function asNats(store: Store): NatsStore {
  if (store instanceof NatsStore) return store;
  throw new Error('this scenario needs NATS');
}

/** One StatefulSet of real NATS pods, with streams that are written to throughout. */
export class NatsStore extends Store {
  readonly data: NatsData;
  readonly #scene: Host;
  readonly #set: NatsOptions & { readonly name: string };
  #routes: number | undefined;
  #isOver = false;

  constructor(scene: Host, options: StoreOptions, names: MemberNames) {
    super(scene.suite, scene.namespace, options);
    this.#scene = scene;
    this.#set = { ...options.nats, name: this.name };
    this.data = new NatsData(scene, {
      client: (account) => this.client(account),
      tagsFor: (on) => this.#tagsFor(on),
      members: () => Promise.any(this.running.map(({ address }) => this.nodeAt(address).memberIds())),
    });
    names.learn(natsPeers(this.#set));
    scene.keepSecret(NATS_SECRETS.system.data.password, ...Object.values(NATS_SECRETS.accounts.data));
    scene.onCleanup(() => (this.#isOver = true));
  }

  /** Resolves when every pod is a voter, and the default streams exist. */
  override async start(replicas: number): Promise<void> {
    const { jetStream = true, clustered = true, dataOn = replicas } = this.#set;
    await super.start(replicas);
    if (!jetStream || this.#set.joins !== undefined) return;
    if (clustered) await this.everyNodeLists(Array.from({ length: replicas }, (_, index) => `${this.name}-${index}`));
    if (dataOn > 0) await this.data.addDefaults(dataOn);
  }

  /** The server of this pod. */
  at(pod: string): NatsNode {
    const found = this.running.find(({ key }) => key === this.pod(pod));
    if (!found) throw new Error(`no process runs for ${pod}`);
    return this.nodeAt(found.address);
  }

  /** Shell text that points the `nats` CLI and `$monitor` at this pod, in place of a user's port forward. */
  cliTarget(pod: string): string {
    const address = this.running.find(({ key }) => key === this.pod(pod))?.address;
    return `export NATS_URL=nats://${address}:4222 monitor=http://${address}:8222`;
  }

  /** A client of any running pod, or only of this one. It is closed when the scenario ends. */
  client(account: NatsAccount = 'ORDERS', pod?: string): NatsClient {
    const { accounts = 'named' } = this.#set;
    const addresses = () =>
      this.running
        .filter(({ key }) => !this.#isOver && (pod === undefined || key === this.pod(pod)))
        .map(({ address }) => address);
    const login = accounts === 'named' ? testUserOf(account) : undefined;
    const client = new NatsClient(addresses, { ...this.#set, login });
    this.#scene.onCleanup(() => client.close());
    return client;
  }

  /** Waits until every running server has caught up in all its groups. */
  async allCurrent(): Promise<void> {
    await waitUntil(`every server of ${this.name} to be current`, { timeout: 120_000, interval: 250 }, () =>
      Promise.all(this.running.map(({ address }) => this.nodeAt(address).monitor('/healthz'))),
    );
  }

  /** The number of messages in this pod's replica of a stream, if it has one. */
  async messagesOn(pod: string, stream: string): Promise<number | undefined> {
    return (await this.streamsOn(pod)).find(({ name }) => name === stream)?.state.messages;
  }

  async streamsOn(pod: string): Promise<readonly HeldStream[]> {
    const { account_details = [] } = await this.at(pod).monitor<Holdings>('/jsz?streams=1');
    return account_details.flatMap(({ stream_detail = [] }) => stream_detail);
  }

  /** Scales the StatefulSet down, and resolves when the surplus pods are gone. The remaining ones need not be Ready. */
  async shrinkTo(replicas: number): Promise<void> {
    await this.scaleTo(replicas);
    await waitUntil(
      `${replicas} pods of ${this.name}`,
      { timeout: 60_000 },
      async () => (await this.object()).status?.replicas === replicas,
    );
  }

  /** The pods whose evacuation the operator has requested, each once, in order. */
  get evacuated(): readonly string[] {
    const paths = this.#scene.suite.bed.requestLog(this.#scene.namespace).map(({ path }) => path);
    return [...new Set(paths.flatMap((path) => /EVACUATE\/(.*)/.exec(path)?.[1] ?? []))];
  }

  /** A step-down fails while the preferred server is not current. */
  override async leadBy(name: string): Promise<void> {
    await this.allCurrent();
    await super.leadBy(name);
  }

  override async verifyData(): Promise<void> {
    const { problems, ...counts } = await this.data.readBack();
    this.verified = counts;
    assert.deepEqual(problems, []);
  }

  protected override manifests(size: Pick<NatsSet, 'namespace' | 'name' | 'replicas'>): readonly Manifest[] {
    this.#routes ??= size.replicas;
    return natsCluster({ routes: this.#routes, ...this.#set, ...size });
  }

  protected override nodeAt(address: string): NatsNode {
    return new NatsNode(address, this.#set);
  }

  /** A stream needs all of its tags on each server, so several pods can only be selected by excluding the others. */
  #tagsFor(ordinals: readonly number[]): readonly string[] {
    if (this.#set.clustered === false) return [];
    return natsPeers(this.#set).flatMap(({ name }, ordinal) => (ordinals.includes(ordinal) ? [] : [`!${name}`]));
  }
}
