/**
 * krew installs the plugin's release archive with the README's command, its SBOM lists what it contains, and it finds a
 * dead voter on a PATH without Node.js: `node test/release/plugin-archive.check.ts`.
 */
import assert from 'node:assert/strict';
import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import manifest from '../../package.json' with { type: 'json' };
import { krewManifest } from '../../scripts/release/krew.ts';
import { pluginFiles } from '../../scripts/release/platforms.ts';
import { packagePlugin } from '../../scripts/release/plugin.ts';
import { findsDeadVoter } from '../e2e/installation/outside-the-checkout.ts';
import { shell } from '../e2e/plugin/shell.ts';
import { startBed } from '../testbed/bed.ts';
import { buildKrew } from '../testbed/build/krew.ts';
import { installPlugin } from '../testbed/build/plugin-bundle.ts';
import { requestedVersion, selectControlPlane } from '../testbed/control-plane/select.ts';
import { RunFolder } from '../testbed/run-folder.ts';
import { readmeCommand, serveRelease } from './published.ts';
import { assertDescribes } from './sbom-contents.ts';

const { version } = manifest;
const tools = [
  await buildKrew(console.error),
  (await selectControlPlane(requestedVersion, console.error)).binaries.kubectl,
];
const run = new RunFolder();
try {
  const bundle = readFileSync(join(await installPlugin(run.folder('bundle')), 'kubectl-raft'), 'latin1');
  const [release, home] = [run.folder('release'), run.folder('home')];
  const github = await serveRelease(release);
  const archive = packagePlugin(release, version);
  writeFileSync(join(release, 'raft.yaml'), krewManifest([archive], version, `${github}/owner/raftcluster-operator`));

  const PATH = [...tools.map((tool) => dirname(tool)), process.env['PATH']].join(':');
  const command = readmeCommand('krew', 'https://github.com', github);
  const { code, stderr } = await shell(command, { PATH, HOME: home, KREW_NO_UPGRADE_CHECK: '1' });
  assert.equal(code, 0, stderr);

  const installed = realpathSync(join(home, '.krew/bin/kubectl-raft'));
  const executable = readFileSync(installed, 'latin1');
  assert.ok(executable.includes(bundle), 'the executable contains the bundle');
  assertDescribes(join(release, pluginFiles(version, archive.platform).sbom), {
    code: bundle,
    licenses: readFileSync(join(dirname(installed), 'LICENSE.packages'), 'utf8'),
    node: executable,
  });

  const bed = await startBed({ log: () => undefined });
  try {
    await findsDeadVoter(bed, [join(home, '.krew/bin')]);
  } finally {
    await bed.stop();
  }
} finally {
  run.remove();
}
