import { readFileSync } from 'node:fs';

import type { Managed } from '../../testbed/processes.ts';
import { firstAdvice } from '../advice.ts';
import type { Cluster } from '../cluster.ts';
import type { Step } from '../history.ts';
import type { Timeline } from '../timeline.ts';
import type { Twin } from '../twin.ts';
import { isStuck, PATIENCE, PAUSE } from './patience.ts';

/** Seconds without progress until the user interrupts a command. */
const COMMAND_PATIENCE = 60;

/** The owner of the guarded twin, who does what the history and the product say. */
export class GuardedUser {
  readonly commands: string[] = [];
  /** The second of the last command that was needed to get the twin going. */
  steppedInAt: number | undefined;
  readonly #cluster: Cluster;
  readonly #twin: Twin;
  readonly #timeline: Timeline;
  /** A command is run once for each commit. */
  readonly #tried = new Set<string>();
  /** The history's `suspend` and `resume` that have not run yet. */
  readonly #planned: Step[];
  /** A user who will commit the bypass annotation follows no advice until it has had time to work. */
  readonly #waitsUntil: number;
  #running: Managed | undefined;
  #refusal = '';
  #actedAt = -Infinity;

  constructor(cluster: Cluster, twin: Twin, timeline: Timeline, steps: readonly Step[]) {
    this.#cluster = cluster;
    this.#twin = twin;
    this.#timeline = timeline;
    this.#planned = steps.filter((step) => step.do === 'suspend' || step.do === 'resume');
    this.#waitsUntil = (steps.find((step) => step.do === 'annotate')?.at ?? -Infinity) + PATIENCE;
  }

  /** Seconds since the last command ended. */
  get idleFor(): number {
    return this.#running ? 0 : this.#timeline.now - this.#actedAt;
  }

  /** Returns the command that the user starts in this second. */
  tick(): string | undefined {
    if (Math.min(this.#twin.quietFor, this.#timeline.now - this.#actedAt) > COMMAND_PATIENCE) this.interrupt();
    if (this.#running) return undefined;
    const command = this.#takePlanned() ?? this.#takeAdvice();
    if (command !== undefined) void this.#run(command);
    return command;
  }

  interrupt(): void {
    this.#running?.signal('SIGKILL');
  }

  #takePlanned(): string | undefined {
    const { namespace, site, isUpdated } = this.#twin;
    const [step] = this.#planned;
    if (!step || step.at > this.#timeline.now) return undefined;
    this.#planned.shift();
    if (step.do === 'resume' && !isUpdated) this.steppedInAt = this.#timeline.now;
    return `kubectl raft ${step.do} ${site.setup.store.name} -n ${namespace}`;
  }

  #takeAdvice(): string | undefined {
    const twin = this.#twin;
    if (this.#timeline.now < this.#waitsUntil || !isStuck(twin) || this.idleFor < PAUSE) return undefined;
    const advice = firstAdvice([this.#refusal, ...twin.messages]);
    this.#refusal = '';
    if (!advice || advice.losesData) {
      this.#timeline.track('user', advice ? 'declines' : 'finds', advice?.command ?? 'no command');
      return undefined;
    }
    const attempt = `${twin.commits} ${advice.command}`;
    if (this.#tried.has(attempt)) return undefined;
    this.#tried.add(attempt);
    this.steppedInAt = this.#timeline.now;
    return advice.command;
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
