import type { ChildProcess } from 'node:child_process';
import { constants } from 'node:os';

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/** Each child leads its own process group. */
const running = new Set<ChildProcess>();
let isInterrupted = false;

/** Forwards signals to the child's process group, and exits once all children have cleaned up. A second signal kills them. */
export function forwardSignals(child: ChildProcess): void {
  if (running.size === 0) for (const signal of signals) process.on(signal, interrupt);
  running.add(child);
  child.once('close', () => {
    running.delete(child);
    if (running.size === 0 && !isInterrupted) for (const signal of signals) process.off(signal, interrupt);
  });
}

/** Never resolves after an interruption, so that no further step starts. */
export async function unlessInterrupted(): Promise<void> {
  if (isInterrupted) await new Promise(() => undefined);
}

function interrupt(signal: NodeJS.Signals): void {
  for (const child of running) {
    if (!isInterrupted) child.once('close', () => running.size === 0 && process.exit(128 + constants.signals[signal]));
    signalGroup(child, isInterrupted ? 'SIGKILL' : signal);
  }
  isInterrupted = true;
}

function signalGroup({ pid }: ChildProcess, signal: NodeJS.Signals): void {
  try {
    if (pid !== undefined) process.kill(-pid, signal);
  } catch {
    // The group has exited, and its output is still being read.
  }
}
