import type { ReadResult, View } from '../../../../src/membership/model/evidence.ts';
import { createHttpClient } from '../../../../src/http/client.ts';
import type { HttpResponse, TlsOptions } from '../../../../src/ports/http.ts';
import type { AdminNode } from '../../../../src/stores/common/driver.ts';
import { createEtcdDriver } from '../../../../src/stores/etcd/driver.ts';
import type { Managed } from '../../../testbed/processes.ts';
import { waitUntil } from '../../../testbed/wait-until.ts';
import type { Ground } from './ground.ts';

export const driver = createEtcdDriver();

/** For whatever a server may need a moment for. Milliseconds. */
export const patience = { timeout: 30_000, interval: 20 };

export interface Access {
  readonly scheme: 'http' | 'https';
  readonly port: number;
  readonly tls?: TlsOptions;
}

/** One member of etcd as a process, and the driver's way to it. */
export class Server {
  readonly name: string;
  readonly address: string;
  readonly #ground: Ground;
  readonly #flags: readonly string[];
  readonly #access: Access;
  #process: Managed | undefined;

  constructor(ground: Ground, given: { name: string; address: string; flags: readonly string[]; access: Access }) {
    this.#ground = ground;
    this.name = given.name;
    this.address = given.address;
    this.#flags = given.flags;
    this.#access = given.access;
  }

  /** Starts it, or starts it again on its old data. */
  start(more: readonly string[] = []): void {
    const { run, etcd, processes } = this.#ground;
    this.#process = processes.start({
      name: this.name,
      file: etcd,
      log: run.file(`${this.address}.log`),
      args: [
        `--name=${this.name}`,
        `--data-dir=${run.folder(this.address)}`,
        `--listen-peer-urls=http://${this.address}:2380`,
        `--initial-advertise-peer-urls=http://${this.address}:2380`,
        '--unsafe-no-fsync',
        '--log-level=error',
        ...this.#flags,
        ...more,
      ],
    });
  }

  async kill(): Promise<void> {
    this.#process?.signal('SIGKILL');
    await this.#process?.exited;
  }

  get hasEnded(): boolean {
    return this.#process?.over ?? true;
  }

  /** The driver's endpoint, over a connection of its own; `more` in place of what is usual. */
  node(more: Partial<AdminNode> = {}, tls = this.#access.tls): AdminNode {
    const http = createHttpClient({ connections: 1, connectTimeout: 2_000, ...(tls && { tls }) });
    const { scheme, port } = this.#access;
    return { http, origin: `${scheme}://${this.address}:${port}`, timeout: 3_000, ...more };
  }

  async read(more: Partial<AdminNode> = {}, closely = false): Promise<ReadResult> {
    return driver.read(this.node(more), closely);
  }

  /** The first that it gives: on a busy machine a request may time out. */
  async view(more: Partial<AdminNode> = {}): Promise<View> {
    return this.viewThat('gives a view', () => true, more);
  }

  /** Waits for a view for which `isWanted`. */
  async viewThat(what: string, isWanted: (view: View) => boolean, more: Partial<AdminNode> = {}): Promise<View> {
    return waitUntil(`${this.name} that ${what}`, patience, async () => {
      const result = await this.read(more);
      if (result.kind !== 'view') throw new Error(`${this.name} gives no view: ${result.message}`);
      return isWanted(result.view) && result.view;
    });
  }

  /** What the API answers to a request that the driver never sends. */
  async call(path: string, body: object, token?: string): Promise<HttpResponse> {
    const { http, origin } = this.node();
    const headers = { accept: 'application/json', ...(token !== undefined && { authorization: token }) };
    return http.send({
      method: 'POST',
      origin,
      path,
      headers,
      body: JSON.stringify(body),
      timeout: 10_000,
      maxBytes: 1e6,
    });
  }
}
