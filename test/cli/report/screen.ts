import { Terminal } from '../../../src/cli/io/terminal.ts';

/** A terminal that records what is written to it. It is so wide that only commands start a new line, unless `env` is given. */
export function screen({
  isTTY = false,
  env = { COLUMNS: '1000' },
}: { isTTY?: boolean; env?: Record<string, string> } = {}) {
  const written = { out: '', err: '' };
  const stream = (name: keyof typeof written) => ({ isTTY, write: (text: string) => (written[name] += text) });
  return { written, terminal: new Terminal(stream('out'), stream('err'), env) };
}
