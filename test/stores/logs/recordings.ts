/** The ends of real servers' logs, as a kubelet would serve them. `zcat` shows a file. */
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';

import type { StoreType } from '../../../src/api/stores.ts';
import { logFormats, loggedCauses } from '../../../src/cli/diagnosis/logs/logged-cause.ts';
import type { LoggedCause } from '../../../src/cli/diagnosis/logs/logged-cause.ts';
import type { Run } from '../../../src/stores/common/log.ts';

export interface Recording extends Run {
  readonly type: StoreType;
  /** Such as `etcd-3.7`. */
  readonly server: string;
  /** Of the case. */
  readonly name: string;
  readonly pod: string;
}

const folder = join(import.meta.dirname, 'recordings');

let cache: readonly Recording[] | undefined;

export function recorded(server: string, name: string): Recording {
  const found = readRecordings().find((each) => each.server === server && each.name === name);
  if (!found) throw new Error(`there is no recording of ${name} on ${server}`);
  return found;
}

export function readRecordings(): readonly Recording[] {
  return (cache ??= globSync(join(folder, '*.log.gz'))
    .toSorted()
    .flatMap((file) => {
      const [, ...parts] = gunzipSync(readFileSync(file))
        .toString()
        .split(/^=== (.*)\n/m);
      return parts.flatMap((header, index) =>
        index % 2 === 0
          ? { ...(JSON.parse(header) as Recording), server: basename(file, '.log.gz'), log: parts[index + 1] ?? '' }
          : [],
      );
    }));
}

export function writeRecordings(all: readonly Recording[]): void {
  for (const [server, own] of Map.groupBy(all, (each) => each.server)) {
    const sections = own
      .toSorted((a, b) => a.name.localeCompare(b.name))
      .map(({ log, ...header }) => `=== ${JSON.stringify(header)}\n${log.trimEnd()}\n`);
    writeFileSync(join(folder, `${server}.log.gz`), gzipSync(sections.join(''), { level: 9 }));
  }
}

/** What the plugin finds if Kubernetes gives it no reason to doubt a line: every pod has run for long. */
export function causeOf(recording: Recording): LoggedCause | undefined {
  const { type, pod } = recording;
  const format = logFormats[type];
  const pods = [0, 1, 2].map((ordinal) => ({
    name: pod.replace(/\d$/, String(ordinal)),
    ip: `10.0.0.1${ordinal}`,
    runsSince: 0,
  }));
  return (
    format && loggedCauses(pod, recording, format, { namespace: 'demo', hasLeader: false, pods, listed: [pod] })[0]
  );
}

export function followedBy(recording: Recording, line: string): Recording {
  return { ...recording, log: `${recording.log}${new Date(recording.end).toISOString()} ${line}\n` };
}
