import { expect } from '@jest/globals';

import type { AuditEntry } from '../../testbed/audit-log.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import type { SceneOperator } from '../harness/operator/operator-process.ts';
import type { Scene } from '../harness/scene.ts';

/** An operator with leader election and the default Lease times, as its log and the audit log show it. */
export class Leader {
  readonly #scene: Scene;
  readonly #operator: SceneOperator;
  readonly #startedAt: number;

  private constructor(scene: Scene, operator: SceneOperator, startedAt: number) {
    this.#scene = scene;
    this.#operator = operator;
    this.#startedAt = startedAt;
  }

  /** Resolves when it leads. */
  static async start(scene: Scene): Promise<Leader> {
    const startedAt = Date.now();
    const leader = new Leader(scene, await scene.operator({ leaderElect: true }), startedAt);
    await leader.renews(1);
    return leader;
  }

  get hasStoppedLeading(): boolean {
    return this.#operator.loggedAt('Stopped leading') !== undefined;
  }

  /** Waits for this many more renewals of the Lease. */
  async renews(times: number): Promise<void> {
    const expected = this.#renewals.length + times;
    await waitUntil(
      `${times} renewals of the Lease`,
      { timeout: 60_000, interval: 500 },
      () => this.#renewals.length >= expected,
    );
  }

  expectAlwaysLed(): void {
    expect(this.#operator.lines.filter(({ msg }) => msg === 'Stopped leading')).toEqual([]);
  }

  /** Prints the longest time between two renewals. No test depends on it. */
  printLongestGap(label: string): void {
    const times = this.#renewals.map(({ completed }) => Date.parse(completed));
    const longest = Math.max(...times.map((time, index) => time - (times[index - 1] ?? time)));
    process.stdout.write(`Longest gap between Lease renewals, ${label}: ${(longest / 1000).toFixed(1)} s\n`);
  }

  get #renewals(): readonly AuditEntry[] {
    return this.#scene.suite.bed
      .auditLog()
      .filter(({ resource, name }) => resource === 'leases' && name === 'raftcluster-operator')
      .filter(({ verb, status }) => verb === 'update' && status === 200)
      .filter(({ received }) => Date.parse(received) >= this.#startedAt);
  }
}
