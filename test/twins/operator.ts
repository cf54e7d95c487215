import { copyFileSync } from 'node:fs';

import type { Bed } from '../testbed/bed.ts';
import { operatorBundle } from '../testbed/build/operator-bundle.ts';
import type { Managed } from '../testbed/processes.ts';

/** Milliseconds between two restarts. Each one resets the operator's timers, of which some run for 30 s. */
const RESTART_INTERVAL = 60_000;

/** The one operator of a run. It cannot leave out a namespace, so a restart reaches every seed that is running. */
export class Operator {
  readonly #start: () => Managed;
  #process: Managed;
  #restarts = 0;
  #restartedAt = -Infinity;

  private constructor(start: () => Managed) {
    this.#start = start;
    this.#process = start();
  }

  /** Runs the operator of the checkout `product`. */
  static async start(bed: Bed, product: string): Promise<Operator> {
    const bundle = bed.run.file('operator.mjs');
    copyFileSync(await operatorBundle(product), bundle);
    const kubeconfig = await bed.operatorKubeconfig('raftcluster-system', 'raftcluster-operator');
    const listeners = ['health', 'metrics', 'ui'].flatMap((name) => [`--${name}-address`, '127.0.0.1:0']);
    const spec = {
      name: 'operator',
      file: process.execPath,
      args: [bundle, '--kubeconfig', kubeconfig, '--leader-elect', 'false', ...listeners],
      env: { POD_NAME: 'operator' },
      log: bed.run.file('operator.log'),
    };
    return new Operator(() => bed.processes.start(spec));
  }

  get process(): Managed {
    return this.#process;
  }

  get restarts(): number {
    return this.#restarts;
  }

  /** Kills the operator and starts another. False if that is too soon, or would hide that it has exited by itself. */
  tryRestart(): boolean {
    if (this.#process.over || performance.now() < this.#restartedAt + RESTART_INTERVAL) return false;
    this.#process.signal('SIGKILL');
    this.#process = this.#start();
    this.#restartedAt = performance.now();
    this.#restarts++;
    return true;
  }
}
