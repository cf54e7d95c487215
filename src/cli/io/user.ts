import { createInterface } from 'node:readline';

import { escapeText } from './terminal.ts';

/** Reads one line from the terminal. The end of the input counts as an empty reply. */
export async function prompt(question: string): Promise<string> {
  process.stderr.write(escapeText(question));
  const lines = createInterface({ input: process.stdin, terminal: false });
  const reply = await new Promise<string>((resolve) => lines.once('line', resolve).once('close', () => resolve('')));
  lines.close();
  return reply;
}

/** Aborts at the first termination signal. A second one ends the process. */
export function interruption(): AbortSignal {
  const controller = new AbortController();
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'];
  const abort = (): void => {
    for (const signal of signals) process.off(signal, abort);
    controller.abort();
  };
  for (const signal of signals) process.on(signal, abort);
  return controller.signal;
}
