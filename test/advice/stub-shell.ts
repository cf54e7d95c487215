import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const programs = ['kubectl', 'helm', 'etcdctl', 'nats', 'vault', 'bao', 'awk', 'grep', 'sed', 'seq', 'sleep'];

/** Records its name and arguments in one write, because the programs of a pipeline run at once. */
const stub = String.raw`#!/bin/sh
printf '%s\0' "${'$'}{0##*/}" "$@" END >>"$CALLS"
trap '' PIPE
echo 1 2>/dev/null
exit 0
`;

/** A POSIX shell whose only programs are stubs. */
export class StubShell {
  readonly #folder = mkdtempSync(join(tmpdir(), 'stub-shell-'));

  constructor() {
    for (const program of programs) writeFileSync(join(this.#folder, program), stub, { mode: 0o755 });
  }

  /** Each program that the line starts, with its arguments, sorted. Throws if the shell complains. */
  paste(line: string): readonly (readonly string[])[] {
    const calls = join(this.#folder, 'calls');
    writeFileSync(calls, '');
    const options = { cwd: this.#folder, env: { PATH: this.#folder, CALLS: calls }, encoding: 'utf8' } as const;
    const { status, stderr } = spawnSync('/bin/sh', ['-c', completed(line)], options);
    if (status !== 0 || stderr !== '') throw new Error(`${line}\nexits with ${status}: ${stderr}`);
    const records = readFileSync(calls, 'utf8').split('\0END\0').slice(0, -1);
    return records.toSorted().map((record) => record.split('\0'));
  }

  remove(): void {
    rmSync(this.#folder, { recursive: true });
  }
}

/** Some kinds are one line of a script. */
function completed(line: string): string {
  if (line.endsWith('<<EOF &&')) return `${line}\nEOF\n:`;
  return line.endsWith('&&') ? `${line} :` : line;
}
