import { createHash } from 'node:crypto';
import { existsSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { cachedFolder, isCached } from '../build/cached-folder.ts';
import { goBuild, goToolchain } from '../build/go.ts';
import { versionFlags } from './version-flags.ts';

/** Names a folder with ready binaries, instead of a build. */
export const READY_BINARIES = 'RAFTCLUSTER_CONTROL_PLANE_BIN';

const MODULE = import.meta.dirname;
export const PROGRAMS = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kubectl'] as const;

/** The path of each program. */
export type Binaries = Readonly<Record<(typeof PROGRAMS)[number], string>>;

/**
 * The control plane's programs, in the versions that `go.mod` names. They are built into the user's cache on first use.
 */
export async function buildControlPlane(log: (line: string) => void): Promise<Binaries> {
  const ready = process.env[READY_BINARIES];
  return ready === undefined || ready === '' ? inFolder(await build(log)) : inFolder(ready);
}

/** Whether the cache has the binaries already. */
export async function isBuilt(): Promise<boolean> {
  return isCached((await recipe()).name);
}

async function recipe(): Promise<{ readonly name: string; readonly flags: string[]; readonly modules: string }> {
  const { minor, platform } = await goToolchain(MODULE);
  const modules = readFileSync(join(MODULE, 'go.mod'), 'utf8');
  const flags = ['-trimpath', '-ldflags', versionFlags(modules)];
  const key = createHash('sha256')
    .update([minor, platform, ...flags, modules, readFileSync(join(MODULE, 'go.sum'), 'utf8')].join('\0'))
    .digest('hex');
  return { name: `control-plane-${key.slice(0, 16)}`, flags, modules };
}

async function build(log: (line: string) => void): Promise<string> {
  const { name, flags, modules } = await recipe();
  return cachedFolder(name, log, async (folder, signal) => {
    log('building the Kubernetes control plane from source, once: about 12 minutes on two cores');
    await goBuild(MODULE, [...flags, '-o', `${folder}/`, ...tools(modules)], 'the control plane', log, signal);
    // The etcd program's package is called `server`.
    renameSync(join(folder, 'server'), join(folder, 'etcd'));
  });
}

function tools(modules: string): string[] {
  const block = /^tool \(\n([^)]*)\)/m.exec(modules)?.[1] ?? '';
  return block.split('\n').flatMap((line) => line.trim() || []);
}

/** The programs of the control plane that a folder lacks. */
export function missingIn(folder: string): readonly string[] {
  return PROGRAMS.filter((name) => !existsSync(join(folder, name)));
}

export function inFolder(folder: string): Binaries {
  const missing = missingIn(folder);
  if (missing.length > 0) throw new Error(`${missing.join(', ')} missing in ${folder}`);
  return Object.fromEntries(PROGRAMS.map((name) => [name, join(folder, name)])) as Binaries;
}
