/** Runs `kubectl raft replace` as a user does. SHOW=1 prints every command and its output. */
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { PassThrough } from 'node:stream';

import { resultOf } from '../../../testbed/command-result.ts';
import { waitUntil } from '../../../testbed/wait-until.ts';
import type { Variables } from '../../plugin/shell.ts';

export interface Result {
  readonly code: number;
  /** Standard output, and then standard error. */
  readonly output: string;
}

/** Sees each line as soon as it is printed, and may send a signal to the plugin. */
export type Watcher = (line: string, signal: (name: NodeJS.Signals) => void) => void;

const waitOptions = { timeout: 120_000, interval: 3000 };

export const isShown = Boolean(process.env['SHOW']);

export function show(label: string, line: string): void {
  if (isShown) process.stderr.write(`${new Date().toISOString().slice(11, 21)} ${label} ${line}\n`);
}

export class Administrator {
  /** What they ran, without immediate repeats. */
  readonly commands: string[] = [];
  /** Whether they may change PersistentVolumes. If not, they confirm each plan with `--no-backup`. */
  readonly keepsBackups: boolean;
  readonly #label: string;
  readonly #env: Variables;

  /** `env` has kubectl, the plugin and a kubeconfig. */
  constructor(label: string, env: Variables, keepsBackups = true) {
    this.keepsBackups = keepsBackups;
    this.#label = label;
    this.#env = env;
  }

  /** The command that a screen offers for this pod, once it does. */
  async advisedOn(screen: string, pod: string): Promise<string> {
    const offer = new RegExp(`kubectl raft replace [^\`\\n]*--pod=${pod}\\b[^\`\\n]*`);
    return String(offer.exec(await this.until(screen, 1, offer))?.[0]);
  }

  /** Confirms the plan of `command`, and returns the output. Throws unless the replacement finishes. */
  async replace(command: string): Promise<string> {
    const first = await this.confirm(command);
    // An election on a busy machine can end a run, which then says how to go on.
    const last = first.output.includes('Run the same command again') ? await this.confirm(command) : first;
    const output = last === first ? first.output : first.output + last.output;
    if (last.code !== 0) throw new Error(`\`${command}\` has failed:\n${output}`);
    return output;
  }

  /** Repeats `command` while it refuses before it has a plan, and returns the result of the run that had one. */
  async confirm(command: string, watcher?: Watcher): Promise<Result> {
    const backup = this.keepsBackups ? '' : ' --no-backup';
    const line = `${command}${backup} --yes${command.includes('--timeout') ? '' : ' --timeout=5m'}`;
    return waitUntil(`a plan from \`${command}\``, waitOptions, async () => {
      const result = await this.run(line, watcher);
      if (result.output.includes('Plan for pod')) return result;
      throw new Error(result.output);
    });
  }

  /** Repeats a command until it exits with `code` and its output matches. Returns that output. */
  async until(line: string, code: number, expected = /./): Promise<string> {
    return waitUntil(`exit status ${code} and ${expected} from \`${line}\``, waitOptions, async () => {
      const result = await this.run(line);
      if (result.code === code && expected.test(result.output)) return result.output;
      throw new Error(`exit status ${result.code}:\n${result.output}`);
    });
  }

  /** With a watcher, `line` must be a single command. kubectl replaces itself with the plugin, so signals reach that. */
  async run(line: string, watcher?: Watcher): Promise<Result> {
    if (this.commands.at(-1) !== line) this.commands.push(line);
    show(this.#label, `$ ${line}`);
    const env = this.#env;
    const script = watcher ? `exec ${line}` : line;
    const child = spawn('/bin/sh', ['-c', script], { env, cwd: env['HOME'], stdio: ['ignore', 'pipe', 'pipe'] });
    for (const stream of [child.stdout, child.stderr])
      createInterface(stream.pipe(new PassThrough())).on('line', (printed) => {
        watcher?.(printed, (name) => child.kill(name));
        show(this.#label, `  ${printed}`);
      });
    const { code, stdout, stderr } = await resultOf(child, 600_000);
    show(this.#label, `[${code}]`);
    return { code, output: stdout + stderr };
  }
}
