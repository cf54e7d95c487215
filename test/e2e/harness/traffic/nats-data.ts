import { setTimeout as sleep } from 'node:timers/promises';
import type { NatsAccount } from '../../../testbed/nats-accounts.ts';
import type { NatsClient } from '../../../testbed/nats-client.ts';
import { NatsStream, type ReadBack, type StreamPlan } from './nats-stream.ts';
import { repeated } from './repeated.ts';
import type { Scene } from '../scene.ts';

/** Between two writes to a stream. Milliseconds. */
const pause = 250;
const firstMessages = 10;

interface Servers {
  /** A new client in this account. */
  readonly client: (account: NatsAccount) => NatsClient;
  /** The placement tags that select exactly the pods with these ordinals. */
  readonly tagsFor: (ordinals: readonly number[]) => readonly string[];
  /** The peer IDs in the meta group. */
  readonly members: () => Promise<readonly string[]>;
}

/** The streams of one NATS cluster, and the clients that keep writing to them. */
export class NatsData {
  readonly #scene: Pick<Scene, 'onCleanup'>;
  readonly #servers: Servers;
  readonly #streams = new Map<string, NatsStream>();
  readonly #writers = new Map<string, () => Promise<void>>();

  constructor(scene: Pick<Scene, 'onCleanup'>, servers: Servers) {
    this.#scene = scene;
    this.#servers = servers;
  }

  /**
   * Adds an R1 stream, an R3 stream and a bucket to each account, spread over this many pods. The R1 streams are on the
   * first pod, and each R3 group has one replica at most beyond the third. Every stream has two consumers.
   */
  async addDefaults(pods: number): Promise<void> {
    const group = (...ordinals: readonly number[]) => (pods < 3 ? [0] : ordinals);
    const [last, secondLast] = [pods - 1, Math.max(pods - 2, 2)];
    const plans: readonly StreamPlan[] = [
      { name: 'ORDERS', on: group(0, 1, last) },
      { name: 'AUDIT', on: [0] },
      { name: 'KV_carts', on: group(0, 1, secondLast) },
      { name: 'INVOICES', account: 'BILLING', on: pods > 3 ? [1, 2, last] : group(0, 1, 2) },
      { name: 'RECEIPTS', account: 'BILLING', on: [0] },
      { name: 'KV_rates', account: 'BILLING', on: pods > 4 ? [0, 2, secondLast] : group(0, 1, 2) },
    ];
    await Promise.all(
      plans.map(async (plan) => {
        const stream = await this.add(plan);
        if (!plan.name.startsWith('KV_'))
          await Promise.all([stream.addConsumer('early', 3), stream.addConsumer('late', 7)]);
        this.keepWriting(stream);
      }),
    );
  }

  /** Adds a stream with ten messages. */
  async add(plan: StreamPlan): Promise<NatsStream> {
    const stream = new NatsStream(plan, this.#servers.client(plan.account ?? 'ORDERS'));
    this.#streams.set(plan.name, stream);
    await stream.create(this.#servers.tagsFor(plan.on), plan.isPinned ?? false);
    await stream.writeMany(firstMessages);
    return stream;
  }

  stream(name: string): NatsStream {
    const stream = this.#streams.get(name);
    if (!stream) throw new Error(`there is no stream ${name}`);
    return stream;
  }

  keepWriting(stream: NatsStream): void {
    const write = async () => {
      await stream.write();
      await sleep(pause);
    };
    this.#writers.set(
      stream.name,
      repeated(this.#scene, () => write().catch(() => sleep(pause))),
    );
  }

  async stopWriting(): Promise<void> {
    await Promise.all([...this.#writers.values()].map((stop) => stop()));
    this.#writers.clear();
  }

  /** Leaves a stream out of `readBack`, once a scenario has shown that its loss was accepted. */
  forget(stream: NatsStream): void {
    this.#streams.delete(stream.name);
    stream.client.close();
  }

  /** Stops writing, and reads every stream back. */
  async readBack(): Promise<ReadBack> {
    await this.stopWriting();
    const all = await Promise.all([...this.#streams.values()].map((stream) => stream.readBack(this.#servers.members)));
    const sum = (key: Exclude<keyof ReadBack, 'problems'>) => all.reduce((total, each) => total + each[key], 0);
    return {
      messagesWritten: sum('messagesWritten'),
      messagesRead: sum('messagesRead'),
      positionsWritten: sum('positionsWritten'),
      positionsRead: sum('positionsRead'),
      problems: all.flatMap(({ problems }) => problems),
    };
  }
}
