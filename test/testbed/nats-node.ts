import { createHash } from 'node:crypto';
import { Agent } from 'undici';
import { testUserOf } from './nats-accounts.ts';
import { type NatsAccess, NatsClient } from './nats-client.ts';
import { NATS_PORTS, type NatsSet } from './nats-cluster.ts';
import { requestJson } from './request-json.ts';

const DIGITS = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
const agent = new Agent({ allowH2: false, connect: { rejectUnauthorized: false } });

type Settings = Omit<NatsSet, 'namespace' | 'replicas'> & Pick<NatsAccess, 'ca'>;

export interface MetaGroup {
  readonly id: string;
  readonly leader?: string;
  readonly size: number;
  readonly peers?: Readonly<Record<string, { readonly name: string }>>;
}

/** The peer IDs of the first pods of a StatefulSet, with the names of those pods. */
export function natsPeers({ name, serverNamePrefix = '' }: Settings): readonly { id: string; name: string }[] {
  return Array.from({ length: 10 }, (_, ordinal) => {
    const hash = createHash('sha256').update(`${serverNamePrefix}${name}-${ordinal}`).digest();
    return { id: [...hash.subarray(0, 8)].map((byte) => DIGITS[byte % 62]).join(''), name: `${name}-${ordinal}` };
  });
}

/** A client for one NATS server, so that tests can read its state independently of the operator. Members are pod names. */
export class NatsNode {
  readonly #address: string;
  readonly #set: Settings;

  constructor(address: string, set: Settings) {
    this.#address = address;
    this.#set = set;
  }

  async voters(): Promise<readonly string[]> {
    return (await this.memberIds()).map((id) => this.#podOf(id));
  }

  async memberIds(): Promise<readonly string[]> {
    const { id, size, peers = {} } = await this.metaGroup();
    const others = Object.keys(peers);
    return [...others, ...(size > others.length ? [id] : [])];
  }

  /** Empty if it knows none. */
  async leader(): Promise<string> {
    return this.#podOf((await this.metaGroup()).leader ?? '');
  }

  async metaGroup(): Promise<MetaGroup> {
    const byAccount = await this.monitor<Record<string, { _meta_?: MetaGroup }>>('/raftz?group=_meta_');
    const group = Object.values(byAccount)[0]?._meta_;
    if (!group) throw new Error(`${this.#address} has no meta group`);
    return group;
  }

  /** 2.10 ignores the preference, and chooses any other server of the cluster. */
  async transferLeadershipTo(pod: string): Promise<void> {
    const placement = { cluster: this.#set.name, preferred: this.#serverOf(pod) };
    await this.asSystem('$JS.API.META.LEADER.STEPDOWN', { placement });
  }

  /** Removes a server by name, which the request log does not attribute to the operator. */
  async remove(pod: string): Promise<void> {
    await this.asSystem('$JS.API.SERVER.REMOVE', { peer: this.#serverOf(pod) });
  }

  async asSystem<T>(subject: string, body: object): Promise<T> {
    const client = new NatsClient(() => [this.#address], { ...this.#set, login: testUserOf('$SYS') });
    try {
      return await client.call<T>(subject, body);
    } finally {
      client.close();
    }
  }

  /** Replaces the faults, which `nats/tracer.go` defines: `freezeOnRemoval` and `freezeAfterCopying`. */
  async setFaults(faults: Readonly<Record<string, unknown>>): Promise<void> {
    await requestJson(this.#origin, 'PUT', '/faults', { content: faults, agent });
  }

  /** Throws unless the response is a success. */
  async monitor<T>(path: string): Promise<T> {
    return (await requestJson(this.#origin, 'GET', path, { agent })) as T;
  }

  get #origin(): string {
    return `${this.#set.tls === 'both' ? 'https' : 'http'}://${this.#address}:${NATS_PORTS.monitor}`;
  }

  #podOf(id: string): string {
    return natsPeers(this.#set).find((peer) => peer.id === id)?.name ?? id;
  }

  #serverOf(pod: string): string {
    return `${this.#set.serverNamePrefix ?? ''}${pod}`;
  }
}
