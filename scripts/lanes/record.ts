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
}

/** Runs the parts that have not passed on this commit of `src`. Those that failed come last. */
export async function runRemaining(
  checkout: string,
  parts: readonly string[],
  passes: (part: string) => Promise<boolean>,
): Promise<void> {
  const commit = sourceCommit(checkout);
  const last = lastAttempts(checkout);
  const file = join(checkout, recordFile);
  const untried = parts.filter((part) => !last.has(part));
  const failed = parts.filter((part) => last.has(part) && last.get(part)?.result !== 'passed');
  for (const part of [...untried, ...failed]) {
    const start = performance.now();
    const result = (await passes(part)) ? 'passed' : 'failed';
    if (sourceCommit(checkout) !== commit) throw new Error(`src changed while ${part} ran, so it is not recorded.`);
    const minutes = ((performance.now() - start) / 60_000).toFixed(1);
    mkdirSync(dirname(file), { recursive: true });
    appendFileSync(file, `${[part, commit, minutes, result].join('\t')}\n`);
  }
}

/** The last attempt of each part on this commit of `src`. */
export function lastAttempts(checkout: string): ReadonlyMap<string, Attempt> {
  const file = join(checkout, recordFile);
  const current = sourceCommit(checkout);
  const attempts = (existsSync(file) ? readFileSync(file, 'utf8') : '').split('\n').map((line): Attempt => {
    const [part = '', commit = '', minutes = '', result = ''] = line.split('\t');
    return { part, commit, minutes, result };
  });
  return new Map(attempts.filter(({ commit }) => commit === current).map((attempt) => [attempt.part, attempt]));
}

function sourceCommit(checkout: string): string {
  const git = (...args: readonly string[]) =>
    execFileSync('git', [...args, '--', 'src'], { cwd: checkout, encoding: 'utf8' }).trim();
  if (git('status', '--porcelain') !== '') throw new Error('src has uncommitted changes. Commit them first.');
  return git('log', '-1', '--format=%H').slice(0, 12);
}
