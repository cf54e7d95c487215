import { readFileSync } from 'node:fs';

import type { Command } from '../../../src/api/advice/command.ts';
import type { Step as AdviceStep } from '../../../src/api/advice/step.ts';
import type { Managed } from '../../testbed/processes.ts';
import { type Advice, firstAdvice, offerOf, offersIn } from '../advice.ts';
import type { Cluster } from '../cluster.ts';
import type { Step } from '../history.ts';
import { findingsOf } from '../raft-status.ts';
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

  /** Returns the advice that the user starts to follow in this second. */
  tick(): Advice | undefined {
    if (Math.min(this.#twin.quietFor, this.#timeline.now - this.#actedAt) > COMMAND_PATIENCE) this.interrupt();
    if (this.#running) return undefined;
    const planned = this.#takePlanned();
    const advice = planned === undefined ? this.#takeAdvice() : undefined;
    const command = planned ?? advice?.line;
    if (command !== undefined) void this.#run(command);
    return advice;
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

  #takeAdvice(): Advice | undefined {
    const twin = this.#twin;
    if (this.#timeline.now < this.#waitsUntil || !isStuck(twin) || this.idleFor < PAUSE) return undefined;
    const advice = this.#read();
    this.#refusal = '';
    if (!advice || advice.losesData) {
      this.#timeline.track('user', advice ? 'declines' : 'finds', advice?.line ?? 'no command');
      return undefined;
    }
    const attempt = `${twin.commits} ${advice.line}`;
    if (this.#tried.has(attempt)) return undefined;
    this.#tried.add(attempt);
    this.steppedInAt = this.#timeline.now;
    return advice;
  }

  /** A refusal comes first, and then the guard, because the user is waiting for a change. */
  #read(): Advice | undefined {
    const findings = findingsOf(this.#cluster, this.#twin.namespace);
    const ofGuard = findings.filter(({ source }) => source === 'DisruptionGuard');
    const refusals = `${this.#refusal} ${this.#twin.refusal ?? ''}`;
    const ofStatus = [...ofGuard, ...findings].map(({ steps }) => steps.filter(applies).map(offerOf));
    return firstAdvice([offersIn(refusals, this.#waysPastRefusals()), ...ofStatus]);
  }

  /** What the policies offer for the requests of a history: a scale-down, and the deletion of a pod. */
  #waysPastRefusals(): readonly Command[] {
    const { namespace, site } = this.#twin;
    const { view } = this.#cluster;
    const names = { namespace, raftCluster: site.setup.store.name, replicas: site.desired().replicas };
    const pods = view.pods(namespace).map(({ metadata }) => metadata.name);
    return [
      { kind: 'ScaleRaftCluster', ...names },
      { kind: 'DisableScaleDownGuard', ...names },
      ...view
        .sets(namespace)
        .flatMap(({ metadata: { name: statefulSet } }): Command[] => [
          { kind: 'ScaleStatefulSet', ...names, statefulSet },
          ...pods.map((pod): Command => ({ kind: 'RestartProtectedPod', namespace, statefulSet, pod })),
        ]),
    ];
  }

  async #run(command: string): Promise<void> {
    const { bed, environment, signal } = this.#cluster;
    this.commands.push(command);
    this.#timeline.note('user', `runs: ${command}`);
    this.#actedAt = this.#timeline.now;
    // Bash executes the last command in its own process, so a signal reaches it.
    const args = ['-c', command];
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

/** A replacement's condition is a damaged volume or a permanently lost disk, and no history has one. */
function applies({ command, condition }: AdviceStep): boolean {
  return command.kind !== 'ReplaceMember' || condition === undefined;
}
