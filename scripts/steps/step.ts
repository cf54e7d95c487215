import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { styleText } from 'node:util';

import { dyingWithUs } from '../../test/testbed/dying-with-us.ts';
import { endsWithUs, unlessInterrupted } from './interruption.ts';
import { duration, measured, processorTime } from './processor-time.ts';

/** Milliseconds between two signs of life of a step that takes long. */
const SIGN_OF_LIFE = 60_000;

export interface Step {
  readonly name: string;
  readonly command: string;
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly folder?: string;
  /** Lines of its output that are shown at once; the rest is shown when it fails. */
  readonly shown?: RegExp;
  /** How many tests passed and failed, from its output; default: the step itself is one. */
  readonly count?: (output: string) => Count;
  /** Makes machine-readable output readable, when the step fails. */
  readonly readable?: (output: string) => string;
  /** It mostly waits, for others and for time to pass: it runs beside steps that compute, and goes first. */
  readonly waits?: boolean;
  /** It waits for real processes, although it computes as well: a busy machine may be to blame for its failure, too. */
  readonly real?: boolean;
  /** Names of the steps that must have ended before it begins. */
  readonly after?: readonly string[];
}

export interface Count {
  readonly passed: number;
  readonly failed: number;
  readonly skipped?: number;
}

export interface Result extends Count {
  readonly name: string;
  /** Milliseconds from its begin to its end. */
  readonly elapsed: number;
  /** Milliseconds of processor time, its own and that of all that it started. */
  readonly processor: number;
  /** All that it printed, if it failed. */
  readonly output?: string;
}

/** Runs a step to its end and prints one line about it, or all that it printed when it failed. */
export async function runStep(step: Step): Promise<Result> {
  const began = performance.now();
  const alive = setInterval(() => print('dim', '…', step.name, duration(performance.now() - began)), SIGN_OF_LIFE);
  const { code, output: raw, processor } = await run(step).finally(() => clearInterval(alive));
  const elapsed = performance.now() - began;
  const counted = countOf(step, code, raw);
  const failed = code === 0 ? counted.failed : Math.max(counted.failed, 1);
  const output = failed > 0 && step.readable ? step.readable(raw) : raw;
  if (failed > 0) console.log(output.trimEnd());
  const [style, mark] = failed > 0 ? (['red', '✗'] as const) : (['green', '✓'] as const);
  print(style, mark, step.name, `${summary(step, counted)}${duration(elapsed)}`);
  if (failed > 0) console.log(`  Command: ${[step.command, ...step.args].join(' ')}\n`);
  return { ...counted, failed, name: step.name, elapsed, processor, ...(failed > 0 && { output }) };
}

interface End {
  readonly code: number;
  readonly output: string;
  readonly processor: number;
}

async function run({ command, args, env, folder, shown, waits = false }: Step): Promise<End> {
  await unlessInterrupted();
  // Where we are killed nobody hears of it: the kernel ends the step with us, and its command with the step.
  const own = measured(...dyingWithUs(command, args), waits ? 0 : 5);
  const child = spawn(...dyingWithUs(...own), {
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
    // Some programs take CI for a terminal.
    env: { ...process.env, ...(process.stdout.isTTY ? {} : { NO_COLOR: '1' }), ...env },
    ...(folder !== undefined && { cwd: folder }),
  });
  endsWithUs(child);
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
  return { code, output: lines.join('\n'), processor: processorTime(times) };
}

/** A step that ended before it could say how many tests there are is one that failed. */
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
  console.log(`  ${styleText(style, mark)} ${name.padEnd(44)} ${rest.padStart(24)}`);
}
