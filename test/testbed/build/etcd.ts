import { createHash } from 'node:crypto';
import { globSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { cachedFolder } from './cached-folder.ts';
import { goBuild, goToolchain } from './go.ts';

const MODULE = join(import.meta.dirname, '..', 'etcd');

/** The module file of each minor version that can be run. */
const MODULE_FILES = { '3.7': 'go.mod', '3.6': '3.6.mod', '3.5': '3.5.mod' } as const;

export type EtcdVersion = keyof typeof MODULE_FILES;

export function isEtcdVersion(text: string): text is EtcdVersion {
  return Object.hasOwn(MODULE_FILES, text);
}

/** Throws if the test bed cannot build this version. */
export function etcdVersionOf(text = ''): EtcdVersion {
  if (isEtcdVersion(text)) return text;
  throw new RangeError(`the test bed has no etcd ${text}, only ${Object.keys(MODULE_FILES).join(', ')}`);
}

/** The path of the `etcd` binary, with `etcdctl` beside it, built once for each version and state of its sources. */
export async function buildEtcd(version: EtcdVersion, log: (line: string) => void): Promise<string> {
  const { minor, platform } = await goToolchain(MODULE);
  const file = MODULE_FILES[version];
  const hash = createHash('sha256').update(`${minor} ${platform}`);
  for (const name of [...globSync('*.go', { cwd: MODULE }).toSorted(), file, file.replace(/mod$/, 'sum')]) {
    hash.update(`\0${name}\0`).update(readFileSync(join(MODULE, name)));
  }
  const folder = await cachedFolder(
    `etcd-${version}-${hash.digest('hex').slice(0, 16)}`,
    log,
    async (staging, signal) => {
      log(`building etcd ${version}, once: about 2 minutes on two cores`);
      const flags = ['-trimpath', `-modfile=${file}`, '-o', join(staging, 'etcd')];
      await goBuild(MODULE, [...flags, '.'], `etcd ${version}`, log, signal);
      symlinkSync('etcd', join(staging, 'etcdctl'));
    },
  );
  return join(folder, 'etcd');
}
