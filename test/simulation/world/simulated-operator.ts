import { perStore } from '../../../src/api/stores.ts';
import { KubeClient } from '../../../src/kube/kube-client.ts';
import { defaultLeaseTimes } from '../../../src/kube/lease-elector.ts';
import { Operator } from '../../../src/operator.ts';
import type { Log, LogFields } from '../../../src/ports/log.ts';
import { noMetrics } from '../../../src/ports/metrics.ts';
import { drivers } from '../../../src/stores/drivers.ts';
import type { StoreDriver } from '../../../src/stores/common/driver.ts';
import type { Network } from '../engine/network.ts';
import { SimulatedProcess } from '../engine/process.ts';
import type { ClockFault } from '../engine/process.ts';
import type { Seeded } from '../engine/seeded.ts';
import { messagingOver } from '../engine/simulated-messaging.ts';
import type { Trace } from '../engine/trace.ts';

/** One operator process: all of `src/operator.ts` with the real driver, over simulated ports. */
export class SimulatedOperator {
  readonly process: SimulatedProcess;
  readonly elects: boolean;
  readonly #signal = new AbortController();
  readonly #operator: Operator;
  #isOver = false;

  constructor(options: SimulatedOperatorOptions) {
    const { name, network, random, trace, server, token, through = (driver: StoreDriver) => driver } = options;
    this.process = new SimulatedProcess(name, network.timeline, options.clock);
    this.elects = options.elects;
    const createHttpClient = network.clientsOf(this.process);
    const { clock } = this.process;
    const connection = { server, authorize: async () => ({ headers: { authorization: `Bearer ${token}` } }) };
    this.#operator = new Operator({
      client: new KubeClient(connection, createHttpClient, clock),
      createHttpClient,
      connectMessaging: messagingOver(createHttpClient),
      drivers: perStore((type) => through(drivers[type])),
      clock,
      random,
      log: loggerFor(trace, name),
      metrics: noMetrics,
      namespace: undefined,
      leaseNamespace: options.elects ? 'raftcluster-system' : undefined,
      leaseTimes: defaultLeaseTimes,
      host: name,
      stopping: this.#signal.signal,
    });
    const run = async (): Promise<void> => {
      await this.#operator.run();
      this.#isOver = true;
      trace.log(name, 'has exited');
    };
    run().catch((error: unknown) => options.onDefect(`${name} failed: ${String(error)}`));
    network.timeline.touch();
  }

  /** It has exited after `stop`, or crashed. */
  get isOver(): boolean {
    return this.#isOver || !this.process.isAlive;
  }

  get isStopping(): boolean {
    return this.#signal.signal.aborted;
  }

  /** The first sample that a scrape would return for this gauge. */
  gauge(name: string): number | undefined {
    const read = this.#operator.samples()[name];
    if (!read) throw new RangeError(`there is no gauge ${name}`);
    const [sample] = read();
    return sample?.value;
  }

  /** SIGTERM. */
  stop(): void {
    this.process.deliver(() => this.#signal.abort());
  }

  /** SIGKILL. */
  crash(): void {
    this.process.crash();
  }
}

/** Wraps the driver to emulate a store with different capabilities. */
export type Through = (driver: StoreDriver) => StoreDriver;

export interface SimulatedOperatorOptions {
  /** The pod name, which must be unique for each process. */
  readonly name: string;
  readonly network: Network;
  readonly random: Seeded;
  readonly trace: Trace;
  /** The origin of its API server. */
  readonly server: string;
  /** Its bearer token for the API server. */
  readonly token: string;
  /** Whether it uses leader election. Otherwise it is active from the start. */
  readonly elects: boolean;
  readonly clock?: ClockFault;
  readonly through?: Through;
  readonly onDefect: (message: string) => void;
}

/** Sends the operator's log to the trace. */
function loggerFor(trace: Trace, name: string): Log {
  const at = (level: string) => (fields: LogFields, message: string) =>
    trace.log(name, `${level}: ${message} ${JSON.stringify(fields)}`);
  return { debug: () => {}, info: at('info'), warn: at('warn'), error: at('error') };
}
