/** Three plain server processes, with the names and volumes of a StatefulSet's pods. Needs private mount and network namespaces. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { Managed } from '../../../testbed/processes.ts';
import { waitUntil } from '../../../testbed/wait-until.ts';
import type { WaitOptions } from '../../../testbed/wait-until.ts';
import type { Change, Server } from './server.ts';

const megabyte = Buffer.alloc(2 ** 20);

/** The run itself loads the machine, so a wait does not stretch with the load. A case that fails is repeated instead. */
export function patience(): WaitOptions {
  return { timeout: 75_000, interval: 400, signal: AbortSignal.timeout(75_000) };
}

export interface Site {
  /** Holds `hosts`, which is also mounted as `/etc/hosts`. */
  readonly folder: string;
  readonly server: Server;
  readonly binary: string;
}

export class Cluster {
  static #count = 0;
  readonly id = ++Cluster.#count;
  readonly namespace = `cluster-${this.id}`;
  readonly members: readonly [Member, Member, Member];
  /** Where its settings say that the peers are. A restored copy keeps those of the original. */
  readonly peers: Cluster;
  readonly site: Site;

  constructor(site: Site, original?: Cluster) {
    this.site = site;
    this.peers = original ?? this;
    this.members = [new Member(this, 0), new Member(this, 1), new Member(this, 2)];
    const records = this.members.map(({ address, host }) => `${address}\t${host} ${this.service}\n`);
    appendFileSync(this.hosts, records.join(''));
  }

  /** The host name of its headless Service. */
  get service(): string {
    return `${this.site.server.name}.${this.namespace}.svc.cluster.local`;
  }

  get hosts(): string {
    return join(this.site.folder, 'hosts');
  }

  /** Resolves once every member has taken a write. */
  async start(): Promise<void> {
    for (const member of this.members) member.start();
    await this.serve(this.members);
  }

  async serve(members: readonly Member[]): Promise<void> {
    await Promise.all(
      members.map(async (member) =>
        waitUntil(`a write to ${member.host}`, patience(), async () => {
          await this.site.server.unseal?.(member);
          await this.site.server.write(member, 1);
          return true;
        }),
      ),
    );
  }

  /** Drops the packets to the peer port, as a network policy does. */
  blockPeers(): void {
    const target = ['-d', `127.1.${this.id}.0/24`, '-p', 'tcp', '--dport', String(this.site.server.peerPort)];
    execFileSync('iptables', ['-A', 'INPUT', ...target, '-j', 'DROP']);
  }

  /** As after its Service was deleted. */
  unpublish(): void {
    const lines = readFileSync(this.hosts, 'utf8').split('\n');
    writeFileSync(this.hosts, lines.filter((line) => !line.includes(`.${this.namespace}.`)).join('\n'));
  }

  async kill(): Promise<void> {
    await Promise.all(this.members.map(async (member) => member.kill()));
  }
}

export class Member {
  readonly cluster: Cluster;
  readonly name: string;
  readonly address: string;
  readonly host: string;
  readonly folder: string;
  readonly volume: string;
  #process: Managed | undefined;
  #runs = 0;

  constructor(cluster: Cluster, ordinal: number) {
    const { folder, server } = cluster.site;
    this.cluster = cluster;
    this.name = `${server.name}-${ordinal}`;
    this.address = `127.1.${cluster.id}.${10 + ordinal}`;
    this.host = `${this.name}.${cluster.service}`;
    this.folder = join(folder, cluster.namespace, this.name);
    this.volume = join(this.folder, 'data');
    mkdirSync(this.volume, { recursive: true });
  }

  /** The latest run. Each has its own log, as a container has. */
  get process(): Managed {
    if (!this.#process) throw new Error(`${this.host} has never run`);
    return this.#process;
  }

  start(change: Change = {}): void {
    const { server, binary } = this.cluster.site;
    const pod = { POD_HOSTS: this.cluster.hosts, POD_ADDRESS: this.address, POD_REQUEST_LOG: '/dev/null' };
    const env = { HOME: this.folder, ...pod, ...server.environment?.(this, change), ...change.env };
    const args = [...server.prepare(this, change), ...(change.args ?? [])];
    const log = join(this.folder, `${++this.#runs}.log`);
    this.#process = new Managed({ name: this.host, file: binary, args, env, folder: this.folder, log });
  }

  async kill(): Promise<void> {
    this.#process?.signal('SIGKILL');
    await this.#process?.exited;
  }

  /** Returns the folder of the copy. */
  backUp(name: string): string {
    const copy = join(this.folder, name);
    execFileSync('cp', ['-a', '--sparse=always', this.volume, copy]);
    return copy;
  }

  /** Empties the volume, and fills it from a backup if there is one. */
  restore(backup?: string): void {
    for (const name of readdirSync(this.volume)) rmSync(join(this.volume, name), { recursive: true });
    if (backup !== undefined) execFileSync('cp', ['-a', '--sparse=always', `${backup}/.`, this.volume]);
  }

  /** Makes the volume a small tmpfs, which `fill` can use up. */
  shrink(): void {
    execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${this.cluster.site.server.volumeSize}`, 'tmpfs', this.volume]);
  }

  fill(): void {
    try {
      for (;;) appendFileSync(join(this.volume, 'ballast'), megabyte);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error;
    }
  }
}
