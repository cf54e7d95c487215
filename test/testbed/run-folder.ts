import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isAlive, processIdentity } from './process-identity.ts';

const PREFIX = 'raftcluster-operator-';
const OWNER = 'owner';

/**
 * A temporary folder for everything that a run writes, marked with the owning process. If a run is killed, the next one
 * removes its folder.
 */
export class RunFolder {
  readonly path: string;

  /** Runs with another `prefix` leave more than a folder behind, and do their own cleanup. */
  constructor(prefix: string = PREFIX) {
    for (const path of abandonedRuns(prefix)) rmSync(path, { recursive: true, force: true });
    this.path = mkdtempSync(join(tmpdir(), prefix));
    writeFileSync(join(this.path, OWNER), processIdentity(process.pid));
  }

  /** The path of a subfolder, which is created if necessary. */
  folder(...parts: readonly string[]): string {
    const path = join(this.path, ...parts);
    mkdirSync(path, { recursive: true });
    return path;
  }

  /** The path of a file inside, written at once when `content` is given. Only the owner may read it. */
  file(name: string, content?: string): string {
    const path = join(this.path, name);
    if (content !== undefined) writeFileSync(path, content, { mode: 0o600 });
    return path;
  }

  /** Remove it again at exit, because a process that was still starting may have recreated it. */
  remove(): void {
    rmSync(this.path, { recursive: true, force: true, maxRetries: 5, retryDelay: 50 });
    if (removed.size === 0) process.once('exit', removeAgain);
    removed.add(this.path);
  }
}

const removed = new Set<string>();

function removeAgain(): void {
  for (const path of removed) rmSync(path, { recursive: true, force: true });
}

/** The folders of runs that were killed. */
export function abandonedRuns(prefix: string): readonly string[] {
  const runs = readdirSync(tmpdir()).filter((name) => name.startsWith(prefix));
  return runs
    .map((name) => join(tmpdir(), name))
    .filter((path) => {
      const owner = ownerOf(path);
      return owner !== undefined && !isAlive(owner);
    });
}

/** Undefined if there is no marker: the folder does not belong to a run, or is just being created. */
function ownerOf(path: string): string | undefined {
  try {
    return readFileSync(join(path, OWNER), 'utf8');
  } catch {
    return undefined;
  }
}
