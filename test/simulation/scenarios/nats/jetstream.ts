import type { Stream } from '../../nats/stream.ts';
import type { NewStream } from '../../nats/streams.ts';
import { excusedLosses } from '../../oracles/streams/losses.ts';
import { cluster } from '../../world/world.ts';
import { type Scenario, scenario, type ScenarioOptions } from '../scenario.ts';
import type { Stage } from '../stage.ts';

/** Covers the ten minutes after which an evacuation counts as stuck. Milliseconds. */
export const pastDeadline = 720_000;

interface NatsOptions extends ScenarioOptions {
  /** The excused loss that the scenario demonstrates. Without one, nothing may be lost. */
  readonly loss?: keyof typeof excusedLosses;
}

/** As in the chart, a pod starts and stops whatever the others do. */
export function natsPods(replicas: number): ScenarioOptions {
  return { store: 'Nats', sets: [{ name: cluster.name, replicas, parallel: true }], settings: { leaves: true } };
}

/** A scenario that starts with five healthy NATS servers, unless it says otherwise, and no stream. */
export function onNats(
  number: string,
  title: string,
  { loss, replicas = 5, ...options }: NatsOptions,
  steps: (stage: Stage, js: JetStream) => Promise<void>,
): Scenario {
  return scenario(number, title, { ...natsPods(replicas), ...options }, async (stage) => {
    await stage.healthy();
    await steps(stage, new JetStream(stage));
    for (const [name, excuse] of Object.entries(excusedLosses)) {
      const times = stage.world.counts.of(excuse);
      stage.expect(times > 0 === (name === loss), `${times} times: ${excuse}`);
    }
  });
}

/** What a scenario does to streams, and expects of them. */
export class JetStream {
  readonly #stage: Stage;

  constructor(stage: Stage) {
    this.#stage = stage;
  }

  /** The server of every evacuation request so far. */
  get evacuated(): readonly string[] {
    return this.#stage.oracles.evacuations?.sent ?? [];
  }

  /** In account APP, with a replica on each of these ordinals. */
  create(name: string, ordinals: readonly number[], more: Partial<NewStream> = {}): Stream {
    const on = ordinals.map((ordinal) => `arc-${ordinal}`);
    const stream = this.#stage.world.nats.streams.create({ account: 'APP', name, replicas: on.length, on, ...more });
    if (!stream) throw new Error(`stream ${name} cannot be created`);
    return stream;
  }

  /** Sets `spec.replicas`. */
  desire(replicas: number): void {
    this.#stage.users.wantSize(cluster, replicas);
  }

  acceptLoss(server: string): void {
    const acceptDataLoss = [this.#stage.member(server)?.departure ?? 'none'];
    this.#stage.users.editCluster(cluster, (spec) => ({ ...spec, removal: { ...spec.removal, acceptDataLoss } }));
  }

  /** The dead member is blocked, and stays so without any request. */
  async blocks(server: string, message: RegExp): Promise<void> {
    await this.#stage.verdict(server, 'Blocked', 'DataAtRisk', message);
    await this.#stage.condition('Stalled', { reason: 'DataAtRisk' });
    await this.expectIdle();
  }

  /** The same for a planned step. */
  async blocksStep(message: RegExp): Promise<void> {
    await this.#stage.condition('Scaled', { status: 'False', reason: 'ScalingBlocked', message });
    await this.expectIdle();
  }

  /** For a while, nothing is evacuated, removed, started or stopped. */
  async expectIdle(): Promise<void> {
    const stage = this.#stage;
    const state = (): string =>
      `${this.evacuated.length} evacuations, ${stage.sent.length} removals and ${stage.pods.all.length} pods`;
    const before = state();
    await stage.polls(4);
    stage.expect(state() === before, `expected ${before}, not ${state()}`);
  }

  /** Exactly these servers were evacuated, in this order. Repeated requests count once. */
  expectEvacuated(...servers: readonly string[]): void {
    const sent = [...new Set(this.evacuated)].join(', ');
    this.#stage.expect(sent === servers.join(', '), `expected evacuations of [${servers.join(', ')}], not [${sent}]`);
  }

  /** Every stream comes to have all its replicas, caught up on running members. */
  async intact(): Promise<void> {
    const { nats } = this.#stage.world;
    const isWhole = (stream: Stream): boolean =>
      stream.desired === undefined &&
      stream.peers.length === stream.config.replicas &&
      stream.peers.every((peer) => nats.isUp(peer) && stream.isCaughtUp(peer));
    await this.#stage.until('every stream to have all its replicas', () => nats.streams.all.every(isWhole));
  }
}
