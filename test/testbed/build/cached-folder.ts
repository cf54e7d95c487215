import { existsSync, mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { Lifetime } from '../lifetime.ts';
import { whileLocked } from './lock.ts';

type Say = (line: string) => void;
type Fill = (folder: string, signal: AbortSignal) => Promise<void>;

/**
 * Returns the folder `name` in the user's cache, calling `fill` on first use. The folder is filled elsewhere and then
 * renamed, so it is never incomplete. Concurrent callers wait for the first, and log that through `say`. An interrupted
 * build is removed.
 */
export async function cachedFolder(name: string, say: Say, fill: Fill): Promise<string> {
  const ready = join(cacheRoot(), name);
  if (existsSync(ready)) return ready;
  mkdirSync(dirname(ready), { recursive: true });
  const ending = new AbortController();
  const filled = whileLocked(
    `${ready}.lock`,
    (owner) => say(`waiting for process ${owner}, which is running the same build`),
    ending.signal,
    () => fillAside(ready, fill, ending.signal),
  );
  const lifetime = new Lifetime(
    async () => {
      ending.abort(new Error('the build was told to end'));
      await filled.catch(() => undefined);
    },
    () => undefined,
  );
  try {
    await filled;
  } finally {
    await lifetime.end();
  }
  return ready;
}

/** Whether the folder `name` is in the user's cache already. */
export function isCached(name: string): boolean {
  return existsSync(join(cacheRoot(), name));
}

async function fillAside(ready: string, fill: Fill, signal: AbortSignal): Promise<void> {
  if (existsSync(ready)) return;
  removeUnfinished(ready);
  const aside = `${ready}.unfinished-${process.pid}`;
  mkdirSync(aside);
  try {
    await fill(aside, signal);
    renameSync(aside, ready);
  } finally {
    rmSync(aside, { recursive: true, force: true });
  }
}

function removeUnfinished(ready: string): void {
  for (const name of readdirSync(dirname(ready))) {
    if (name.startsWith(`${basename(ready)}.unfinished-`)) {
      rmSync(join(dirname(ready), name), { recursive: true, force: true });
    }
  }
}

function cacheRoot(): string {
  const configured = process.env['XDG_CACHE_HOME'];
  return join(configured || join(homedir(), '.cache'), 'raftcluster-operator');
}
