import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';

import { GrowingFile } from './growing-file.ts';

/** One line of a store's request log, and which pod wrote it. */
export interface LoggedRequest {
  /** The name of the pod that received the request. `podUid` identifies the instance. */
  readonly pod: string;
  readonly podUid: string;
  /** RFC 3339, nanoseconds. */
  readonly time: string;
  /** Milliseconds since the epoch, with a fraction. */
  readonly at: number;
  readonly node: string;
  /** A DELETE has two lines: `received`, then `answered` or `abandoned`; everything else only `answered`. */
  readonly phase: 'received' | 'answered' | 'abandoned';
  readonly method: string;
  readonly path: string;
  /** The member to remove, if the path does not name it (every store but Arc). */
  readonly member?: string;
  readonly status?: number;
  readonly tokenPresent: boolean;
  readonly fault?: string;
  readonly isLeader: boolean;
  readonly remote: string;
}

/** The path of a pod's request log. */
export function requestLogFile(folder: string, pod: string, uid: string): string {
  return join(folder, `${pod}~${uid}.jsonl`);
}

/**
 * The requests logged below this folder by all pods, including dead ones, in chronological order. Readiness probes are
 * omitted.
 */
export function readRequestLog(folder: string): readonly LoggedRequest[] {
  const files = readdirSync(folder).filter((name) => name.endsWith('.jsonl'));
  return files.flatMap((name) => fileAt(join(folder, name)).entries).toSorted((a, b) => a.at - b.at);
}

/** Tests poll the logs, so parsed lines are cached. */
const known = new Map<string, GrowingFile<LoggedRequest>>();

function fileAt(path: string): GrowingFile<LoggedRequest> {
  const [pod = '', podUid = ''] = basename(path, '.jsonl').split('~');
  const file = known.get(path) ?? new GrowingFile(path, (line) => requestIn(line, { pod, podUid }));
  known.set(path, file);
  return file;
}

function requestIn(line: string, by: Pick<LoggedRequest, 'pod' | 'podUid'>): readonly LoggedRequest[] {
  const entry = JSON.parse(line) as Omit<LoggedRequest, 'pod' | 'podUid' | 'at'>;
  // Probes never get a standby's 429 or 474. A poll of a Vault without an active node may consist of little else.
  const isProbe = /^\/(readyz?|v1\/sys\/health)$/.test(entry.path) && entry.status !== 474 && entry.status !== 429;
  return isProbe ? [] : [{ ...entry, ...by, at: milliseconds(entry.time) }];
}

/** `Date` has only millisecond precision, and the lines of two nodes may be closer than that. */
export function milliseconds(time: string): number {
  const fraction = /\.(\d+)/.exec(time)?.[1] ?? '0';
  return Date.parse(time.replace(/\.\d+/, '')) + Number(`0.${fraction}`) * 1_000;
}
