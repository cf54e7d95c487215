/** Builds what a release ships, with a known repository, and looks for paths of the manual that are not URLs. */
import { describe, expect, test } from '@jest/globals';
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

import manifest from '../../package.json' with { type: 'json' };
import { packageChart } from '../../scripts/release/chart.ts';
import { writeInstallManifest } from '../../scripts/release/install-manifest.ts';
import { alertRules } from '../alerts/alert-rules.ts';
import type { RunFolder } from '../testbed/run-folder.ts';
import { helm } from './chart/helm.ts';
import type { HelmSetup } from './chart/helm.ts';
import { objectsByName } from './chart/objects.ts';
import { withOfflineHelm } from './chart/offline-helm.ts';
import { chart } from './chart/rendered.ts';

const tag = `v${manifest.version}`;
const filesUrl = `https://git.example/team/operator/blob/${tag}/`;
const env = { ...process.env, SOURCE: 'https://user:hunter2@git.example/team/operator.git', TAG: tag };

let run: RunFolder;
let place: HelmSetup;

withOfflineHelm((helmSetup, folder) => {
  place = helmSetup;
  run = folder;
});

/** The text has URLs of existing pages, and no other mention of a page. */
function expectLinked(text: string): void {
  const mentions = [...text.matchAll(/(https:[\w/.-]+\/)?(docs\/[\w/-]+\.md)/g)];
  expect(mentions).not.toEqual([]);
  const wrong = mentions.filter(([, start, page = '']) => start !== filesUrl || !existsSync(page));
  expect(wrong.map(([mention]) => mention)).toEqual([]);
  expect(text.includes('hunter2')).toBe(false);
}

function fileIn(archive: string, file: string): string {
  return execFileSync('tar', ['-xzOf', archive, file], { encoding: 'utf8', maxBuffer: 1e8 });
}

test('the image’s bundle, the plugin and the npm package link to the release', () => {
  const cwd = run.folder('checkout');
  const copy = (files: readonly string[]) =>
    files.forEach((file) => cpSync(file, join(cwd, file), { recursive: true }));
  const node = (...args: readonly string[]) => execFileSync(process.execPath, args, { cwd, env, encoding: 'utf8' });
  symlinkSync(resolve('node_modules'), join(cwd, 'node_modules'));

  // As in the Dockerfile's build stage, which gets only these files.
  copy(readFileSync('.dockerignore', 'utf8').match(/(?<=^!)(?!dist|scripts\/node).+/gm) ?? []);
  node('scripts/build.ts');
  copy(['scripts/build-plugin.ts', 'scripts/bundle', 'scripts/release', 'crds', 'README.md']);
  node('scripts/build-plugin.ts');
  expectLinked(node('dist/kubectl-raft.cjs', 'explain', 'CertificateExpired'));

  const archive = node('-p', `require('./scripts/release/npm-package.ts').packNpm('.', '${filesUrl}')`).trim();
  const packed = (file: string) => fileIn(join(cwd, archive), `package/${file}`);
  for (const file of ['dist/operator.js', 'dist/kubectl-raft.cjs', 'crds/raftclusters.yaml'])
    expectLinked(packed(file));
  expect(packed('README.md')).toContain(`](${filesUrl}docs/installation.md`);
  expect(packed('README.md').match(/\]\((?!https:|#).*?\)/g)).toBeNull();
}, 300_000);

test('install.yaml links to the release', async () => {
  const file = run.file('install.yaml');
  await writeInstallManifest(file, { repository: manifest.name, version: manifest.version, filesUrl });
  expectLinked(readFileSync(file, 'utf8'));
}, 1_500_000);

describe('the chart', () => {
  const features = ['alerts', 'dashboard', 'scaleDownGuard', 'deletionGuard'].map((name) => `${name}.enabled=true`);

  /** Every object as JSON. `helm template` prints no notes, so a copy of the chart renders them as an object. */
  async function rendered(folder: string, ...settings: readonly string[]): Promise<string> {
    const notes = '{{ include (print .Template.BasePath "/NOTES.txt") . | toJson }}';
    writeFileSync(join(folder, 'templates/notes.yaml'), `kind: Notes\nmetadata: { name: notes }\ntext: ${notes}\n`);
    const set = [...features, 'disruptionGuard.rollouts=true', ...settings].join();
    const yaml = await helm(place, 'template', manifest.name, folder, '--set', set, '--kube-version=1.30.0');
    return JSON.stringify(objectsByName(yaml));
  }

  function cloned(): string {
    cpSync(chart, run.folder('cloned'), { recursive: true });
    return run.folder('cloned');
  }

  function expectLinkedObjects(objects: string): void {
    const runbooks = [...objects.matchAll(/"runbook":"([^"]+)","runbook_url":"([^"]+)"/g)];
    expect(runbooks.map(([, path, url]) => [path, url])).toEqual(
      alertRules().map(({ annotations: { runbook } }) => [runbook, filesUrl + runbook]),
    );
    expectLinked(objects.replaceAll(/"runbook":"[^"]+"/g, ''));
    expect(objects).toContain(`(${filesUrl}docs/guides/kubectl-plugin.md)`);
  }

  test('from a clone has paths, and no runbook_url', async () => {
    const objects = await rendered(cloned());
    expect(objects).toContain('(docs/guides/kubectl-plugin.md)');
    expect(objects.match(/runbook_url|\S*\/docs\/\S*\.md/g)).toBeNull();
  });

  test('from a clone links to docsUrl', async () => {
    expectLinkedObjects(await rendered(cloned(), `docsUrl=${filesUrl}docs/`));
  });

  test('of a release links to the release, unless docsUrl is set', async () => {
    const folder = run.folder('released');
    execFileSync('tar', ['-xzf', await packageChart(folder, manifest.name, filesUrl), '-C', folder]);
    const released = join(folder, manifest.name);
    expectLinkedObjects(await rendered(released));
    for (const file of ['README.md', 'values.yaml']) expectLinked(readFileSync(join(released, file), 'utf8'));
    const mirrored = await rendered(released, 'docsUrl=https://wiki.example/raft');
    expect(mirrored).toContain('"runbook_url":"https://wiki.example/raft/runbooks/quorum-lost.md"');
    expect(mirrored.includes(filesUrl)).toBe(false);
  }, 1_500_000);
});
