import { createHash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { cachedFolder } from './cached-folder.ts';
import { goBuild, goToolchain } from './go.ts';

const MODULE = join(import.meta.dirname, '..', 'arcd');

/** A static binary, so that it also runs in an empty container. */
const STATIC = { CGO_ENABLED: '0' };

/** The path of the `arcd` binary, built once for each state of its sources. */
export async function buildArcd(log: (line: string) => void): Promise<string> {
  const { minor, platform } = await goToolchain(MODULE);
  const hash = createHash('sha256').update(`${minor} ${platform} static`);
  for (const name of globSync(['**/*.go', 'go.mod', 'go.sum'], { cwd: MODULE, exclude: ['**/*_test.go'] }).toSorted()) {
    hash.update(`\0${name}\0`).update(readFileSync(join(MODULE, name)));
  }
  const folder = await cachedFolder(`arcd-${hash.digest('hex').slice(0, 16)}`, log, (staging, signal) => {
    log('building the Arc emulator, once: about a minute on two cores');
    return goBuild(MODULE, ['-trimpath', '-o', join(staging, 'arcd'), '.'], 'arcd', log, signal, STATIC);
  });
  return join(folder, 'arcd');
}
