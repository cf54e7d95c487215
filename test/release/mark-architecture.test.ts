import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { markArchitecture } from '../../scripts/image/mark-architecture.ts';

const config = { architecture: 'amd64', os: 'linux', config: { Env: [] } };
const name = 'raftcluster-operator:0.1.0';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'archive-'));
  mkdirSync(join(folder, 'image/blobs/sha256'), { recursive: true });
});
afterEach(() => rmSync(folder, { recursive: true }));

test('an archive of an older engine says which architecture the image is for', () => {
  write('abc.json', config);
  write('manifest.json', [{ Config: 'abc.json', RepoTags: [`${name}-arm64`], Layers: ['l/layer.tar'] }]);
  mark();
  expect(read('manifest.json')).toEqual([{ Config: 'abc.json', RepoTags: [name], Layers: ['l/layer.tar'] }]);
  expect(read('abc.json')).toEqual({ ...config, architecture: 'arm64' });
});

test('an OCI archive gets the architecture too, and its digests stay valid', () => {
  const layer = blob('a layer');
  const image = blob(JSON.stringify({ config: blob(JSON.stringify(config)), layers: [layer] }));
  const annotations = { 'org.opencontainers.image.ref.name': '0.1.0-arm64' };
  write('index.json', { manifests: [{ ...image, annotations }] });
  const path = `blobs/sha256/${hash(JSON.stringify(config))}`;
  write('manifest.json', [{ Config: path, RepoTags: [`${name}-arm64`], Layers: [] }]);
  mark();

  const blobs = readdirSync(join(folder, 'image/blobs/sha256'));
  expect(blobs.map((file) => hash(readFileSync(join(folder, 'image/blobs/sha256', file), 'utf8')))).toEqual(blobs);
  const { manifests } = read('index.json') as { manifests: [{ digest: string; annotations: object }] };
  expect(manifests[0].annotations).toEqual({ 'org.opencontainers.image.ref.name': '0.1.0' });
  const manifest = read(pathOf(manifests[0])) as { config: { digest: string; size: number }; layers: object };
  expect(manifest.layers).toEqual([layer]);
  const marked = { ...config, architecture: 'arm64' };
  expect(manifest.config.size).toBe(JSON.stringify(marked).length);
  expect(read(pathOf(manifest.config))).toEqual(marked);
  expect(read('manifest.json')).toEqual([{ Config: pathOf(manifest.config), RepoTags: [name], Layers: [] }]);
});

function mark(): void {
  const archive = join(folder, 'image.tar');
  execFileSync('tar', ['-cf', archive, '-C', join(folder, 'image'), '.']);
  markArchitecture(archive, 'arm64', '0.1.0');
  rmSync(join(folder, 'image'), { recursive: true });
  mkdirSync(join(folder, 'image'));
  execFileSync('tar', ['-xf', archive, '-C', join(folder, 'image')]);
}

function write(file: string, value: unknown): void {
  writeFileSync(join(folder, 'image', file), JSON.stringify(value));
}

function read(file: string): unknown {
  return JSON.parse(readFileSync(join(folder, 'image', file), 'utf8'));
}

function blob(content: string): { readonly digest: string; readonly size: number } {
  writeFileSync(join(folder, 'image/blobs/sha256', hash(content)), content);
  return { digest: `sha256:${hash(content)}`, size: content.length };
}

function pathOf({ digest }: { readonly digest: string }): string {
  return `blobs/sha256/${digest.replace('sha256:', '')}`;
}

function hash(content: string): string {
  return createHash('sha256').update(content).digest('hex');
}
