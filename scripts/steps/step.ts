import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { styleText } from 'node:util';

import { killedWithParent } from '../../test/testbed/killed-with-parent.ts';
import { cpuTime, duration, measured } from './cpu-time.ts';
import { forwardSignals, unlessInterrupted } from './interruption.ts';

/** Milliseconds between the progress lines of a long step. */
const PROGRESS_INTERVAL = 60_000;

export interface Step {
  readonly name: string;
  readonly command: string;
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly folder?: string;
  /** Output lines to print immediately. The rest is printed only if the step fails. */
  readonly shown?: RegExp;
  /** Counts the tests in the output. By default the step counts as one test. */
  readonly count?: (output: string) => Count;
  /** Converts machine-readable output to text, if the step fails. */
  readonly readable?: (output: string) => string;
  /** The step starts real servers, which miss their timeouts if they are starved of CPU. */
  readonly real?: boolean;
  /** Narrows `step`, which is this one with any later changes, to the cases that match these regular expressions. */
  readonly only?: (cases: readonly string[], step: Step) => Step;
  /** Any failure may be a forbidden action or a lost write. */
  readonly isNeverRetried?: true;
  /** Names of the steps that must finish first. */
  readonly after?: readonly string[];
  /** Why the step cannot run on this machine. It then fails without starting. */
  readonly unavailable?: string;
}

export interface Count {
  readonly passed: number;
  readonly failed: number;
  readonly skipped?: number;
  /** The names of the failed cases. */
  readonly cases?: readonly string[];
  /** A failure that the step's own output does not show. */
  readonly error?: string;
}

export interface Result extends Count {
  readonly name: string;
  /** Wall time in milliseconds. */
  readonly elapsed: number;
  /** CPU time in milliseconds, including child processes. */
  readonly cpu: number;
  /** The full output, if the step failed. */
  readonly output?: string;
}

/** Runs a step and prints its result, with the full output if it failed. */
export async function runStep(step: Step): Promise<Result> {
  const start = performance.now();
  const progress = setInterval(
    () => print('dim', '…', step.name, duration(performance.now() - start)),
    PROGRESS_INTERVAL,
  );
  const { code, output: raw, cpu } = await run(step).finally(() => clearInterval(progress));
  const elapsed = performance.now() - start;
  const counted = countOf(step, code, raw);
  const failed = code === 0 ? counted.failed : Math.max(counted.failed, 1);
  const result = { ...counted, failed, name: step.name, elapsed, cpu };
  if (failed === 0) {
    print('green', '✓', step.name, `${summary(step, result)}${duration(elapsed)}`);
    return result;
  }
  const output = `${step.readable?.(raw) ?? raw}${counted.error ? `\nError: ${counted.error}` : ''}`;
  console.log(output.trimEnd());
  print('red', '✗', step.name, `${summary(step, result)}${duration(elapsed)}`);
  console.log(`  Command: ${commandLine(step)}\n`);
  return { ...result, output };
}

/** The step as a shell command. */
export function commandLine({ command, args, env = {}, folder }: Step): string {
  const quote = (word: string): string => (/^[\w./=,:@-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`);
  const variables = Object.entries(env).map(([name, value]) => `${name}=${quote(value)}`);
  return [...(folder ? [`cd ${folder} &&`] : []), ...variables, command, ...args.map(quote)].join(' ');
}

interface Exit {
  readonly code: number;
  readonly output: string;
  readonly cpu: number;
}

async function run({ command, args, env, folder, shown, unavailable }: Step): Promise<Exit> {
  await unlessInterrupted();
  if (unavailable !== undefined) return { code: 1, output: `Error: cannot run here: ${unavailable}`, cpu: 0 };
  // SIGKILL cannot be forwarded, so the kernel must kill both the measuring shell and the command with their parents.
  const child = spawn(...killedWithParent(...measured(...killedWithParent(command, args))), {
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
    // Some programs print colors whenever CI is set.
    env: { ...process.env, ...(process.stdout.isTTY ? {} : { NO_COLOR: '1' }), ...env },
    ...(folder !== undefined && { cwd: folder }),
  });
  forwardSignals(child);
  const lines: string[] = [];
  const [, stdout, stderr, measurement] = child.stdio as unknown as readonly [null, Readable, Readable, Readable];
  for (const stream of [stdout, stderr]) {
    createInterface(stream).on('line', (line) => {
      lines.push(line);
      if (shown?.test(line)) console.log(`    ${line}`);
    });
  }
  let times = '';
  measurement.on('data', (text: Buffer) => (times += text.toString()));
  const code = await new Promise<number>((resolve) => {
    child.once('error', (error) => {
      lines.push(error.message);
      resolve(127);
    });
    child.once('close', (exit) => resolve(exit ?? 1));
  });
  await unlessInterrupted();
  return { code, output: lines.join('\n'), cpu: cpuTime(times) };
}

/** A step that exited without reporting its tests counts as one failure. */
function countOf({ count }: Step, code: number, output: string): Count {
  if (count === undefined) return { passed: code === 0 ? 1 : 0, failed: code === 0 ? 0 : 1 };
  try {
    return count(output);
  } catch {
    return { passed: 0, failed: 1 };
  }
}

function summary({ count }: Step, { passed, failed, skipped = 0 }: Count): string {
  if (count === undefined) return '';
  const rest = [failed > 0 ? `${failed} failed` : '', skipped > 0 ? `${skipped} skipped` : ''].filter(
    (text) => text !== '',
  );
  return `${[`${passed} passed`, ...rest].join(', ')}, `;
}

function print(style: 'dim' | 'green' | 'red', mark: string, name: string, rest: string): void {
  console.log(`  ${styleText(style, mark)} ${name.padEnd(56)} ${rest.padStart(24)}`);
}
