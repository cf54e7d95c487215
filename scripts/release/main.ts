/**
 * `make release`: writes the release artifacts into `dist/release`.
 *
 * node scripts/release/main.ts [--repository=REPOSITORY] [--tag=v0.1.0] [--images=FOLDER] [--plugins=FOLDER]
 *
 * `--images` has a folder for each architecture with the output of `make image`. Without it, the images are built here.
 * `--plugins` has the output of package-plugin.ts for every platform. Without it, only this platform's is built.
 * `--repository` is where the images will be pushed, and goes into the chart and install.yaml. `--tag` must match the
 * version, and the changelog must have that version. If the images are missing, this writes the rest and then fails.
 * `SOURCE` and `TAG` in the environment select the links to the manual, as they did for the bundles.
 */
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';

import { currentFilesUrl } from '../bundle/links.ts';
import { bundledPackages, pluginPackages } from '../bundle/packages.ts';
import { npmComponents, sbom } from '../bundle/sbom.ts';
import { packageChart } from './chart.ts';
import { sha256 } from './checksum.ts';
import { releaseImages } from './images.ts';
import { writeInstallManifest } from './install-manifest.ts';
import { krewManifest } from './krew.ts';
import { withAbsoluteLinks } from './markdown-links.ts';
import { releaseNotes } from './notes.ts';
import { packNpm } from './npm-package.ts';
import { copyPlugins, packagePlugin } from './plugin.ts';

const FOLDER = 'dist/release';

const { values } = parseArgs({
  options: {
    repository: { type: 'string', default: 'raftcluster-operator' },
    tag: { type: 'string' },
    images: { type: 'string' },
    plugins: { type: 'string' },
  },
});
const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { readonly version: string };
const notes = releaseNotes(readFileSync('CHANGELOG.md', 'utf8'), version, values.tag);
const filesUrl = currentFilesUrl();

rmSync(FOLDER, { recursive: true, force: true });
mkdirSync(FOLDER, { recursive: true });
writeFileSync(join(FOLDER, 'notes.md'), withAbsoluteLinks(notes, '.', filesUrl));
packNpm(FOLDER, filesUrl);
const npmPackages = npmComponents([...bundledPackages(), ...pluginPackages()]);
writeFileSync(join(FOLDER, 'npm-package.sbom.json'), sbom('raftcluster-operator', npmPackages));
const plugins =
  values.plugins === undefined ? [packagePlugin(FOLDER, version)] : copyPlugins(values.plugins, FOLDER, version);
// Outside GitHub Actions there is no download address: krew then needs --archive.
const { GITHUB_SERVER_URL = 'https://example.com', GITHUB_REPOSITORY = 'raftcluster-operator' } = process.env;
// krew requires the file to be named after the plugin.
writeFileSync(join(FOLDER, 'raft.yaml'), krewManifest(plugins, version, `${GITHUB_SERVER_URL}/${GITHUB_REPOSITORY}`));
await packageChart(FOLDER, values.repository, filesUrl);
await writeInstallManifest(join(FOLDER, 'install.yaml'), { repository: values.repository, version, filesUrl });
const missing = releaseImages(FOLDER, version, values.images);
writeFileSync(join(FOLDER, 'SHA256SUMS'), checksums());

for (const name of readdirSync(FOLDER)) {
  console.log(`${FOLDER}/${name}: ${(statSync(join(FOLDER, name)).size / 1e6).toFixed(2)} MB`);
}
if (filesUrl === undefined) console.log('Messages name the manual by path. For URLs, set SOURCE to the repository.');
if (missing !== undefined) {
  console.error(`The release is incomplete because the images are missing: ${missing}`);
  process.exitCode = 1;
}

/** In the format of `sha256sum --check`. */
function checksums(): string {
  return readdirSync(FOLDER)
    .map((name) => `${sha256(join(FOLDER, name))}  ${name}\n`)
    .join('');
}
