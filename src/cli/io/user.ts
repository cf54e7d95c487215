import { createInterface } from 'node:readline';

import { RefusedError } from './outcome.ts';
import { escapeText } from './terminal.ts';

/** Reads one line from the terminal. The end of the input counts as an empty reply. */
export async function prompt(
  { stdin, stderr }: Pick<NodeJS.Process, 'stdin' | 'stderr'>,
  question: string,
): Promise<string> {
  stderr.write(escapeText(question));
  const lines = createInterface({ input: stdin, terminal: false });
  const reply = await new Promise<string>((resolve) => lines.once('line', resolve).once('close', () => resolve('')));
  lines.close();
  return reply;
}

export function requireYes(reply: string | undefined): void {
  if (!/^y(es)?$/i.test(reply?.trim() ?? '')) throw new RefusedError('Not confirmed. Nothing was changed.');
}

/** Aborts at the first termination signal. A second one ends the process. */
export function interruption(source: NodeJS.EventEmitter): AbortSignal {
  const controller = new AbortController();
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'];
  const abort = (): void => {
    for (const signal of signals) source.off(signal, abort);
    controller.abort();
  };
  for (const signal of signals) source.on(signal, abort);
  return controller.signal;
}
