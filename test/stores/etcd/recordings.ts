import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { HttpResponse } from '../../../src/ports/http.ts';
import { answered } from '../scripted-http.ts';

/** What a real etcd was asked and answered; the name says in which situation. */
export interface Recording {
  readonly version: string;
  readonly name: string;
  readonly path: string;
  readonly asked: Readonly<Record<string, unknown>>;
  readonly status: number;
  readonly body: unknown;
  readonly answer: HttpResponse;
}

const folder = join(import.meta.dirname, 'recordings');

export const recordings: readonly Recording[] = readdirSync(folder).flatMap((file) =>
  readFileSync(join(folder, file), 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => {
      const recording = JSON.parse(line) as Omit<Recording, 'version' | 'answer'>;
      const { status, body } = recording;
      return { ...recording, version: file.replace('.jsonl', ''), answer: answered(status, body) };
    }),
);

export function recordingOf(name: string, version = '3.7.3'): Recording {
  const found = recordings.find((each) => each.name === name && each.version === version);
  if (found === undefined) throw new Error(`etcd ${version} has no recording "${name}"`);
  return found;
}
