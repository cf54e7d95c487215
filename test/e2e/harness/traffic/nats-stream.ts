import type { NatsAccount } from '../../../testbed/nats-accounts.ts';
import { JetStreamError, type NatsClient } from '../../../testbed/nats-client.ts';
import { waitUntil } from '../../../testbed/wait-until.ts';
import type { DataCounts } from '../run/summary.ts';

const waitOptions = { timeout: 60_000, interval: 250 };
/** The stream, the consumer or the message does not exist. */
const notFound = new Set([10_059, 10_014, 10_037]);
/** Concurrent reads. */
const batch = 50;

export interface StreamPlan {
  /** A name that starts with `KV_` makes a key-value bucket, in which every write is a new key. */
  readonly name: string;
  /** Default: `ORDERS`. Without named accounts, every stream is in `$G`. */
  readonly account?: NatsAccount;
  /** The ordinals of its pods, one for each replica. */
  readonly on: readonly number[];
  /** It keeps the placement tags that put it there. */
  readonly isPinned?: boolean;
  readonly storage?: 'file' | 'memory';
  readonly maxBytes?: number;
}

interface Group {
  readonly leader?: string;
  readonly replicas?: readonly { readonly name: string; readonly peer: string }[];
}

interface StreamInfo {
  readonly config: { readonly num_replicas: number };
  readonly cluster?: Group;
}

interface ConsumerInfo {
  readonly cluster?: Group;
  readonly ack_floor: { readonly stream_seq: number };
}

interface Written {
  readonly subject: string;
  readonly seq: number;
  readonly payload: string;
}

export interface ReadBack extends DataCounts {
  /** What is missing or different. */
  readonly problems: readonly string[];
}

/** One stream, with a record of everything that the servers acknowledged. */
export class NatsStream {
  readonly name: string;
  readonly client: NatsClient;
  readonly #written: Written[] = [];
  readonly #positions = new Map<string, number>();
  readonly #storage: string;
  readonly #maxBytes: number;
  #replicas: number;
  #attempts = 0;

  constructor({ name, on, storage = 'file', maxBytes = -1 }: StreamPlan, client: NatsClient) {
    this.#maxBytes = maxBytes;
    this.#storage = storage;
    this.name = name;
    this.client = client;
    this.#replicas = on.length;
  }

  get acknowledged(): number {
    return this.#written.length;
  }

  /** Creates it on the servers that match `tags`. */
  async create(tags: readonly string[], isPinned: boolean): Promise<void> {
    const placement = tags.length > 0 ? { placement: { tags } } : {};
    await this.#retried(`$JS.API.STREAM.CREATE.${this.name}`, { ...this.#config, ...placement });
    if (tags.length > 0 && !isPinned) await this.update();
  }

  /** Drops its placement tags, and sets its replicas. */
  async update(replicas = this.#replicas): Promise<void> {
    this.#replicas = replicas;
    await this.#retried(`$JS.API.STREAM.UPDATE.${this.name}`, this.#config);
  }

  /** Makes `readBack` expect this many copies, although the stream's configuration has more replicas. */
  expectReplicas(replicas: number): void {
    this.#replicas = replicas;
  }

  async delete(): Promise<void> {
    await this.#found(() => this.client.call(`$JS.API.STREAM.DELETE.${this.name}`));
  }

  /** Publishes one message, once. `size` pads it to that many bytes. */
  async write(size = 0): Promise<void> {
    const number = this.#attempts++;
    const [subject, payload] = [`${this.#prefix}.${number}`, `${this.name} ${number}`.padEnd(size, '.')];
    const { seq } = await this.client.call<{ seq: number }>(subject, payload);
    this.#written.push({ subject, seq, payload });
  }

  /** Resolves when this many more messages are acknowledged. */
  async writeMany(count: number, size = 0): Promise<void> {
    const total = this.acknowledged + count;
    await waitUntil(`${count} messages in ${this.name}`, waitOptions, async () => {
      while (this.acknowledged < total) await this.write(size);
      return true;
    });
  }

  /** Adds a durable consumer that has acknowledged at least `position` messages. With `on`, it has one replica, there. */
  async addConsumer(name: string, position: number, on?: string): Promise<void> {
    await this.#createConsumer(name, { durable_name: name, ack_policy: 'all' }, on);
    await waitUntil(`consumer ${name} to reach ${position}`, { ...waitOptions, interval: 10 }, async () => {
      if ((await this.#consumer(name)).ack_floor.stream_seq >= position) return true;
      const { reply = '' } = await this.client.request(`$JS.API.CONSUMER.MSG.NEXT.${this.name}.${name}`, '1');
      await this.client.request(reply, '+ACK');
      return false;
    });
    this.#positions.set(name, (await this.#consumer(name)).ack_floor.stream_seq);
  }

  /** Adds the consumer that a client creates to watch a bucket. It outlives the scenario without a subscriber. */
  async addWatcher(name: string, on: string): Promise<void> {
    const delivery = { deliver_subject: `_INBOX.${name}`, deliver_policy: 'last_per_subject', ack_policy: 'none' };
    const config = { ...delivery, filter_subject: `${this.#prefix}.>`, mem_storage: true, inactive_threshold: 3.6e12 };
    await this.#createConsumer(name, config, on);
  }

  /** The servers of the stream or of one of its consumers, the leader first. */
  async servers(consumer?: string): Promise<readonly string[]> {
    return waitUntil(`a leader of ${consumer ?? this.name}`, waitOptions, async () => {
      const { cluster } = consumer === undefined ? await this.#info() : await this.#consumer(consumer);
      return cluster?.leader !== undefined && [cluster.leader, ...(cluster.replicas ?? []).map(({ name }) => name)];
    });
  }

  /**
   * Compares every acknowledged message, every position and the number of replicas with what the servers return. A replica
   * counts only if its server is among the `members` of the meta group, by ID.
   */
  async readBack(members: () => Promise<readonly string[]>): Promise<ReadBack> {
    let messagesRead = 0;
    for (let start = 0; start < this.#written.length; start += batch) {
      const found = await Promise.all(this.#written.slice(start, start + batch).map((each) => this.#isStored(each)));
      messagesRead += found.filter(Boolean).length;
    }
    const problems = messagesRead < this.acknowledged ? [`has ${messagesRead} of ${this.acknowledged} messages`] : [];
    let positionsRead = 0;
    for (const [name, position] of this.#positions) {
      const found = (await this.#found(() => this.#consumer(name)))?.ack_floor.stream_seq;
      if (found === position) positionsRead++;
      else problems.push(`has consumer ${name} at ${found ?? 'no position'} instead of ${position}`);
    }
    const replicas = await this.#settledReplicas(members);
    if (replicas !== this.#replicas) problems.push(`has ${replicas} of ${this.#replicas} replicas`);
    return {
      messagesWritten: this.acknowledged,
      messagesRead,
      positionsWritten: this.#positions.size,
      positionsRead,
      problems: problems.map((problem) => `${this.name} ${problem}`),
    };
  }

  /** NATS chooses the server of a consumer with one replica at random, so it is created until it is on the right one. */
  async #createConsumer(name: string, config: object, on: string | undefined): Promise<void> {
    const request = { stream_name: this.name, config: { name, ...config, num_replicas: on === undefined ? 0 : 1 } };
    await waitUntil(`consumer ${name} on ${on ?? 'any server'}`, { ...waitOptions, interval: 10 }, async () => {
      const subject = `${this.name}.${name}`;
      const { cluster } = await this.client.call<ConsumerInfo>(`$JS.API.CONSUMER.CREATE.${subject}`, request);
      if (on === undefined || cluster?.leader === on) return true;
      await this.client.call(`$JS.API.CONSUMER.DELETE.${subject}`);
      return false;
    });
  }

  async #isStored({ subject, seq, payload }: Written): Promise<boolean> {
    const query = this.#isBucket ? { last_by_subj: subject } : { seq };
    const stored = await this.#found(() =>
      this.client.call<{ message: { subject: string; data: string } }>(`$JS.API.STREAM.MSG.GET.${this.name}`, query),
    );
    return stored?.message.subject === subject && Buffer.from(stored.message.data, 'base64').toString() === payload;
  }

  /** The leader may not know all its followers just after an election. Extra replicas of a move are not counted. */
  async #settledReplicas(members: () => Promise<readonly string[]>): Promise<number> {
    let count = 0;
    await waitUntil(`the replicas of ${this.name}`, { ...waitOptions, timeout: 20_000 }, async () => {
      const info = await this.#found(() => this.#info());
      if (!info) return true;
      const followers = info.cluster?.replicas ?? [];
      const known = followers.length > 0 ? await members() : [];
      const held = followers.filter(({ peer }) => known.includes(peer)).length + 1;
      count = Math.min(info.config.num_replicas, held);
      return count === this.#replicas;
    }).catch(() => undefined);
    return count;
  }

  /** Repeats a read until it succeeds, or until the servers respond that there is no such thing. */
  async #found<T>(read: () => Promise<T>): Promise<T | undefined> {
    const { value } = await waitUntil(`${this.name} to be readable`, waitOptions, async () => {
      try {
        return { value: await read() };
      } catch (error) {
        if (error instanceof JetStreamError && notFound.has(error.code)) return { value: undefined };
        throw error;
      }
    });
    return value;
  }

  #info(): Promise<StreamInfo> {
    return this.client.call<StreamInfo>(`$JS.API.STREAM.INFO.${this.name}`);
  }

  #consumer(name: string): Promise<ConsumerInfo> {
    return this.client.call<ConsumerInfo>(`$JS.API.CONSUMER.INFO.${this.name}.${name}`);
  }

  async #retried(subject: string, body: object | string): Promise<void> {
    await waitUntil(subject, waitOptions, () => this.client.call(subject, body));
  }

  get #isBucket(): boolean {
    return this.name.startsWith('KV_');
  }

  get #prefix(): string {
    return this.#isBucket ? `$KV.${this.name.slice('KV_'.length)}` : this.name.toLowerCase();
  }

  get #config(): object {
    const bucket = { max_msgs_per_subject: 1, discard: 'new', allow_rollup_hdrs: true, deny_delete: true };
    return {
      name: this.name,
      subjects: [`${this.#prefix}.>`],
      storage: this.#storage,
      max_bytes: this.#maxBytes,
      num_replicas: this.#replicas,
      ...(this.#isBucket && { ...bucket, allow_direct: true }),
    };
  }
}
