/** Runs parts one at a time and records each result in a file, so that a later run continues where this one stopped. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Relative to the checkout. It has one line for each attempt, with the fields of `Attempt`. */
export const recordFile = 'dist/test-release.tsv';

export interface Attempt {
  readonly part: string;
  /** The last commit that changed `src`. */
  readonly commit: string;
  readonly minutes: string;
  /** `passed` or `failed`. */
  readonly result: string;
  /** The version in package.json. */
  readonly version: string;
}

/** The parts that have not passed for this version, on any commit. Those that failed come last. */
export function remaining(checkout: string, parts: readonly string[]): readonly string[] {
  const last = lastAttempts(checkout);
  const untried = parts.filter((part) => !last.has(part));
  const failed = parts.filter((part) => last.has(part) && last.get(part)?.result !== 'passed');
  return [...untried, ...failed];
}

export async function runAndRecord(
  checkout: string,
  parts: readonly string[],
  passes: (part: string) => Promise<boolean>,
): Promise<void> {
  const [commit, version] = [sourceCommit(checkout), versionOf(checkout)];
  const file = join(checkout, recordFile);
  for (const part of parts) {
    const start = performance.now();
    const result = (await passes(part)) ? 'passed' : 'failed';
    if (sourceCommit(checkout) !== commit) throw new Error(`src changed while ${part} ran, so it is not recorded.`);
    const minutes = ((performance.now() - start) / 60_000).toFixed(1);
    mkdirSync(dirname(file), { recursive: true });
    appendFileSync(file, `${[part, commit, minutes, result, version].join('\t')}\n`);
  }
}

/** The last attempt of each part for this version. */
export function lastAttempts(checkout: string): ReadonlyMap<string, Attempt> {
  const file = join(checkout, recordFile);
  const current = versionOf(checkout);
  const attempts = (existsSync(file) ? readFileSync(file, 'utf8') : '').split('\n').map((line): Attempt => {
    const [part = '', commit = '', minutes = '', result = '', version = ''] = line.split('\t');
    return { part, commit, minutes, result, version };
  });
  return new Map(attempts.filter(({ version }) => version === current).map((attempt) => [attempt.part, attempt]));
}

export function sourceCommit(checkout: string): string {
  const git = (...args: readonly string[]) =>
    execFileSync('git', [...args, '--', 'src'], { cwd: checkout, encoding: 'utf8' }).trim();
  if (git('status', '--porcelain') !== '') throw new Error('src has uncommitted changes. Commit them first.');
  return git('log', '-1', '--format=%H').slice(0, 12);
}

function versionOf(checkout: string): string {
  return (JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8')) as { readonly version: string }).version;
}
