import { Terminal } from '../../src/cli/io/terminal.ts';

/** A terminal that records what is written to it. */
export function screen({ isTTY = false, env = {} }: { isTTY?: boolean; env?: Record<string, string> } = {}) {
  const written = { out: '', err: '' };
  const stream = (name: keyof typeof written) => ({ isTTY, write: (text: string) => (written[name] += text) });
  return { written, terminal: new Terminal(stream('out'), stream('err'), env) };
}
