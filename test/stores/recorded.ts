import { readFileSync } from 'node:fs';
import type { HttpResponse } from '../../src/ports/http.ts';
import { answered } from './scripted-http.ts';

/** What a real server was asked and answered; the name says in which situation. */
export interface Recording {
  readonly name: string;
  readonly method: string;
  readonly path: string;
  /** Who asked, where that is a user. */
  readonly user?: string;
  readonly asked?: unknown;
  /** The node was told to have nobody else answer (OpenBao). */
  readonly isNotForwarded?: boolean;
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: unknown;
  readonly answer: HttpResponse;
}

/** One line of JSON a recording. */
export function readRecordings(path: string): readonly Recording[] {
  const lines = readFileSync(path, 'utf8').trimEnd().split('\n');
  return lines.map((line) => {
    const recording = JSON.parse(line) as Omit<Recording, 'answer'>;
    const { status, body, headers } = recording;
    return { ...recording, answer: answered(status, body, headers) };
  });
}
