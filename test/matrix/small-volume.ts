import { execFileSync } from 'node:child_process';
import { appendFileSync, existsSync, globSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

import type { Subject } from './subject.ts';

/** A pod's volume on a tmpfs that can really fill up. An idle process holds the mount, in a namespace of its own. */
export class SmallVolume {
  readonly #ballast: string;

  private constructor(folder: string) {
    this.#ballast = join(folder, 'ballast');
  }

  /** Restarts the pod on a copy of its data. The mount ends with the bed. */
  static async under(subject: Subject, pod: string): Promise<SmallVolume> {
    const { agent, cluster, twin } = subject;
    const [claim] = globSync(join(cluster.bed.run.folder('claims', twin.namespace), `*-${pod}-*`));
    if (claim === undefined) throw new Error(`${pod} has no volume`);
    const point = cluster.bed.run.folder('mounts', twin.namespace);
    const script = 'mount -t tmpfs -o size=200m tmpfs "$0" && mkdir "$0/volume" && exec sleep infinity';
    const args = ['--map-root-user', '--mount', 'sh', '-c', script, point];
    const holder = cluster.bed.processes.start({ name: 'tmpfs', file: 'unshare', args, log: `${point}.log` });
    const folder = `/proc/${holder.pid}/root${point}/volume`;
    await subject.require('the tmpfs', () => existsSync(folder));
    await agent.killAndStayDown(subject.keyOf(pod));
    execFileSync('cp', ['-a', '--sparse=always', `${claim}/.`, folder]);
    rmSync(claim, { recursive: true });
    symlinkSync(folder, claim);
    agent.release(subject.keyOf(pod));
    return new SmallVolume(folder);
  }

  fill(): void {
    try {
      for (const megabyte = Buffer.alloc(2 ** 20); ;) appendFileSync(this.#ballast, megabyte);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error;
    }
  }

  free(): void {
    rmSync(this.#ballast);
  }
}
