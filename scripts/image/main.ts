/**
 * `make image`: builds the operator's image, `dist/image.tar` and the SBOM.
 *
 * node scripts/image/main.ts [--architecture=arm64] [--base=public|debian] [--twice]
 *
 * By default the Dockerfile's base is used. If it cannot be pulled, or in a cross-build, the base is built from Debian
 * packages. `--twice` builds again, and fails unless the layers are identical.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';

import { currentCommit } from '../bundle/commit.ts';
import { repositoryUrl } from '../bundle/links.ts';
import { type Architecture, cpuOf, hostArchitecture } from './architecture.ts';
import { prepareContext } from './context.ts';
import { debianBase } from './debian-base.ts';
import { buildArguments, docker } from './docker.ts';
import { markArchitecture } from './mark-architecture.ts';
import { billOfMaterials } from './sbom.ts';

/** Milliseconds. */
const pullTimeout = 60_000;

const { values } = parseArgs({
  options: { architecture: { type: 'string' }, base: { type: 'string' }, twice: { type: 'boolean' } },
});
const host = hostArchitecture();
const architecture = (values.architecture ?? host) as Architecture;
if (!(architecture in cpuOf)) throw new Error(`--architecture must be one of ${Object.keys(cpuOf).join(', ')}`);
const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { readonly version: string };
const suffix = architecture === host ? '' : `-${architecture}`;
const image = `raftcluster-operator:${version}${suffix}`;
const file = `dist/image${suffix}`;
// The engine has a public base only for its own architecture, and BuildKit accepts no other.
const isPublic = values.base === 'public' || (values.base === undefined && architecture === host && canPull());
if (architecture !== host) process.env['DOCKER_BUILDKIT'] = '0';

const layers = build(image);
docker('save', '--output', `${file}.tar`, image);
if (architecture !== host) markArchitecture(`${file}.tar`, architecture, version);
writeFileSync(`${file}.sbom.json`, billOfMaterials(image, architecture));
console.log(`${image} (linux/${architecture}) on ${isPublic ? 'the Dockerfile’s base' : 'Debian’s packages'}`);
console.log(`${file}.tar: ${(statSync(`${file}.tar`).size / 1e6).toFixed(1)} MB; ${file}.sbom.json`);
for (const layer of layers) console.log(layer);
if (values.twice) compareWithAnother();

function build(tag: string): readonly string[] {
  prepareContext(architecture);
  const bases = isPublic ? [] : debianBases();
  docker(
    'build',
    ...bases,
    ...buildArguments({
      BUNDLE: 'context',
      VERSION: version,
      REVISION: currentCommit(),
      SOURCE: repositoryUrl(process.env['SOURCE']) ?? '',
    }),
    // Two builds must share nothing but their sources.
    '--network=none',
    '--no-cache',
    '--force-rm',
    '--quiet',
    `--tag=${tag}`,
    '.',
  );
  return JSON.parse(docker('image', 'inspect', '--format', '{{json .RootFS.Layers}}', tag)) as readonly string[];
}

function compareWithAnother(): void {
  const other = `${image}-again`;
  execFileSync('node', ['scripts/build.ts'], { stdio: 'ignore' });
  const again = build(other);
  docker('image', 'rm', other);
  if (again.join() !== layers.join())
    throw new Error(`the build is not reproducible, the second run produced other layers:\n${again.join('\n')}`);
  console.log('reproducible: two builds produced the same layers');
}

function debianBases(): readonly string[] {
  const [BUILD, RUNTIME] = ['raftcluster-operator-base:build', `raftcluster-operator-base:runtime-${architecture}`];
  debianBase(BUILD, host, true);
  debianBase(RUNTIME, architecture, false);
  return buildArguments({ BUILD, RUNTIME });
}

/** Whether the Dockerfile's base images can be pulled. */
function canPull(): boolean {
  const bases = readFileSync('Dockerfile', 'utf8').matchAll(/^ARG (?:BUILD|RUNTIME)=(.+)$/gm);
  try {
    for (const [, name = ''] of bases) {
      execFileSync('docker', ['pull', '--quiet', name], { stdio: 'ignore', timeout: pullTimeout });
    }
    return true;
  } catch {
    return false;
  }
}
