import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../machine/shell.ts';

/** The fields of an image's configuration that define what it runs. */
export interface ImageSettings {
  readonly Entrypoint?: readonly string[];
  readonly Cmd?: readonly string[];
  readonly Env?: readonly string[];
  readonly User?: string;
}

/** Writes `<folder>.tar` in the format of `docker save`: an image whose only layer is the content of `folder`. */
export function imageArchive(folder: string, name: string, config: ImageSettings): string {
  const staging = `${folder}.image`;
  run('mkdir', '-p', staging);
  run(
    'tar',
    '--create',
    '--owner=0',
    '--group=0',
    '--numeric-owner',
    '-f',
    join(staging, 'layer.tar'),
    '-C',
    folder,
    '.',
  );
  const layer = createHash('sha256')
    .update(readFileSync(join(staging, 'layer.tar')))
    .digest('hex');
  const architecture = { x64: 'amd64', arm64: 'arm64' }[process.arch as string] ?? process.arch;
  const rootfs = { type: 'layers', diff_ids: [`sha256:${layer}`] };
  writeFileSync(join(staging, 'config.json'), JSON.stringify({ architecture, os: 'linux', config, rootfs }));
  const manifest = [{ Config: 'config.json', RepoTags: [name], Layers: ['layer.tar'] }];
  writeFileSync(join(staging, 'manifest.json'), JSON.stringify(manifest));
  run('tar', '--create', '-f', `${folder}.tar`, '-C', staging, 'manifest.json', 'config.json', 'layer.tar');
  rmSync(staging, { recursive: true });
  return `${folder}.tar`;
}

/** The configuration and the layer of an archive that `imageArchive` wrote. */
export function readArchive(archive: string): { readonly config: { config: ImageSettings }; readonly layer: Buffer } {
  const extract = (file: string) => execFileSync('tar', ['-xOf', archive, file], { maxBuffer: Infinity });
  const config = JSON.parse(extract('config.json').toString()) as { config: ImageSettings };
  return { config, layer: extract('layer.tar') };
}
