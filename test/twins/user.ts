import { readFileSync } from 'node:fs';

import type { Managed } from '../testbed/processes.ts';
import { firstAdvice } from './advice.ts';
import type { Cluster } from './cluster.ts';
import type { Timeline } from './timeline.ts';
import type { Twin } from './twin.ts';

/** Seconds without a successful write, or without progress, until the user reads the status. */
export const PATIENCE = 45;
/** Seconds between two commands. */
const PAUSE = 10;
/** Seconds without progress until the user interrupts a command. */
const COMMAND_PATIENCE = 60;

/** The owner of the guarded twin, who does what the product says. */
export class User {
  readonly commands: string[] = [];
  readonly #cluster: Cluster;
  readonly #twin: Twin;
  readonly #timeline: Timeline;
  /** A command is run once for each commit. */
  readonly #tried = new Set<string>();
  #running: Managed | undefined;
  #refusal = '';
  #actedAt = -Infinity;

  constructor(cluster: Cluster, twin: Twin, timeline: Timeline) {
    this.#cluster = cluster;
    this.#twin = twin;
    this.#timeline = timeline;
  }

  /** Seconds since the last command ended. */
  get idleFor(): number {
    return this.#running ? 0 : this.#timeline.now - this.#actedAt;
  }

  tick(): void {
    const twin = this.#twin;
    if (Math.min(twin.quietFor, this.#timeline.now - this.#actedAt) > COMMAND_PATIENCE) this.interrupt();
    const isStuck = twin.client.downFor >= PATIENCE || (!twin.isHealthy && twin.stalledFor >= PATIENCE);
    if (!isStuck || this.idleFor < PAUSE) return;
    const advice = firstAdvice([this.#refusal, ...twin.messages]);
    this.#refusal = '';
    if (!advice) return this.#timeline.track('user', 'finds', 'no command');
    if (advice.losesData) return this.#timeline.track('user', 'declines', advice.command);
    const attempt = `${twin.commits} ${advice.command}`;
    if (this.#tried.has(attempt)) return;
    this.#tried.add(attempt);
    void this.#run(advice.command);
  }

  interrupt(): void {
    this.#running?.signal('SIGKILL');
  }

  async #run(command: string): Promise<void> {
    const { bed, environment, signal } = this.#cluster;
    this.commands.push(command);
    this.#timeline.note('user', `runs: ${command}`);
    this.#actedAt = this.#timeline.now;
    // The user confirms the plan of a restart. Bash executes the last command in its own process, so a signal reaches it.
    const args = ['-c', command.replace('kubectl raft restart', '$& --yes')];
    const log = bed.run.file(`${this.#twin.namespace}-command-${this.commands.length}.log`);
    this.#running = bed.processes.start({ name: command, file: 'bash', args, env: environment, log });
    const { code } = await this.#running.exited;
    if (signal.aborted) return;
    const output = readFileSync(log, 'utf8');
    this.#timeline.note('user', `exit ${code ?? 'by interruption'}: ${output}`);
    // Any other failure counts as declined.
    if (output.includes('denied request')) this.#refusal = output;
    this.#running = undefined;
    this.#actedAt = this.#timeline.now;
  }
}
