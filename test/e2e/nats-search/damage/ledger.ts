import { setTimeout as sleep } from 'node:timers/promises';

import { SMALL_BLOCKS } from '../../../testbed/nats-blocks.ts';
import { JetStreamError } from '../../../testbed/nats-client.ts';
import type { NatsClient } from '../../../testbed/nats-client.ts';
import { eventually } from '../eventually.ts';

const noSuchMessage = 10_037;

/** A stream with three copies, and what a client can read from each of them. */
export class Ledger {
  readonly name = 'LEDGER';
  readonly #client: NatsClient;
  readonly #acknowledged: number[] = [];

  constructor(client: NatsClient) {
    this.#client = client;
  }

  async create(settings: object): Promise<void> {
    const { name } = this;
    await this.#createStream({ name, subjects: [`${name}.>`], max_bytes: SMALL_BLOCKS.maxBytes, ...settings });
  }

  /** Adds a stream that sources this one, and waits until that has every message. */
  async drain(): Promise<void> {
    await this.#createStream({ name: 'SINK', sources: [{ name: this.name }] });
    await eventually('the source to be drained', async () => {
      const { state } = await this.#client.call<{ state: { messages: number } }>('$JS.API.STREAM.INFO.SINK');
      return state.messages === this.#acknowledged.length;
    });
  }

  async addConsumer(name: string): Promise<void> {
    const request = { stream_name: this.name, config: { durable_name: name, ack_policy: 'explicit' } };
    await eventually(`consumer ${name}`, () =>
      this.#client.call(`$JS.API.CONSUMER.CREATE.${this.name}.${name}`, request),
    );
  }

  async consume(name: string, count: number): Promise<void> {
    for (let done = 0; done < count; done++) {
      const { reply = '' } = await this.#client.request(`$JS.API.CONSUMER.MSG.NEXT.${this.name}.${name}`, '1');
      await this.#client.request(reply, '+ACK');
    }
  }

  /** Each message has a subject of its own, and an ID that makes a retry safe. */
  async publish(sizes: readonly number[]): Promise<void> {
    for (const size of sizes) {
      const key = String(this.#acknowledged.length).padStart(3, '0');
      const { seq } = await eventually(`message ${key}`, () =>
        this.#client.call<{ seq: number }>(`${this.name}.${key}`, ''.padEnd(size - 32, '.'), { 'Nats-Msg-Id': key }),
      );
      this.#acknowledged.push(seq);
    }
  }

  /** One step of a client that publishes so many empty messages per second. */
  async update(rate: number): Promise<void> {
    const pause = sleep(1000 / rate);
    await this.#client.call(`${this.name}.hot`).finally(() => pause);
  }

  /** The acknowledged messages that a client can read while this pod leads the stream. */
  async readFrom(pod: string): Promise<ReadonlySet<number>> {
    return eventually(`a read from ${pod}`, async () => {
      if ((await this.#leader()) !== pod) {
        await this.#client.call(`$JS.API.STREAM.LEADER.STEPDOWN.${this.name}`);
        return false;
      }
      const stored = await Promise.all(this.#acknowledged.map(async (seq) => ((await this.#has(seq)) ? [seq] : [])));
      return (await this.#leader()) === pod && new Set(stored.flat());
    });
  }

  async #has(seq: number): Promise<boolean> {
    try {
      await this.#client.call(`$JS.API.STREAM.MSG.GET.${this.name}`, { seq });
      return true;
    } catch (error) {
      if (error instanceof JetStreamError && error.code === noSuchMessage) return false;
      throw error;
    }
  }

  async #leader(): Promise<string | undefined> {
    const { cluster } = await this.#client.call<{ cluster?: { leader?: string } }>(`$JS.API.STREAM.INFO.${this.name}`);
    return cluster?.leader;
  }

  async #createStream(config: { readonly name: string; readonly [setting: string]: unknown }): Promise<void> {
    await eventually(`stream ${config.name}`, () =>
      this.#client.call(`$JS.API.STREAM.CREATE.${config.name}`, { num_replicas: 3, ...config }),
    );
  }
}
