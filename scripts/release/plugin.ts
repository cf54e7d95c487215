import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { stringify } from 'yaml';

import { buildExecutable } from '../bundle/executable.ts';

/** Writes the plugin's archive for this platform and its krew manifest into `target`. `homepage` is the GitHub repository. */
export function packagePlugin(target: string, version: string, homepage: string): void {
  const platform = { os: process.platform, arch: process.arch === 'x64' ? 'amd64' : process.arch };
  const archive = `kubectl-raft-${version}-${platform.os}-${platform.arch}.tar.gz`;
  const folder = mkdtempSync(join(tmpdir(), 'kubectl-raft-archive-'));
  try {
    buildExecutable(join(folder, 'kubectl-raft'));
    copyFileSync('LICENSE', join(folder, 'LICENSE'));
    copyFileSync('dist/kubectl-raft.cjs.LEGAL.txt', join(folder, 'LICENSE.packages'));
    copyFileSync(join(process.execPath, '../../LICENSE'), join(folder, 'LICENSE.node'));
    const files = ['kubectl-raft', 'LICENSE', 'LICENSE.packages', 'LICENSE.node'];
    execFileSync('tar', ['-czf', join(target, archive), '-C', folder, ...files]);
  } finally {
    rmSync(folder, { recursive: true });
  }
  const download = {
    selector: { matchLabels: platform },
    uri: `${homepage}/releases/download/v${version}/${archive}`,
    sha256: createHash('sha256')
      .update(readFileSync(join(target, archive)))
      .digest('hex'),
    bin: 'kubectl-raft',
  };
  const spec = {
    version: `v${version}`,
    homepage,
    shortDescription: 'Find dead Raft voters in StatefulSets',
    description:
      'Queries the pods of Raft-based stores through port forwarding, and reports\n' +
      'dead voters and fault tolerance. Needs nothing installed in the cluster.\n',
    platforms: [download],
  };
  // krew requires the file to be named after the plugin.
  const manifest = {
    apiVersion: 'krew.googlecontainertools.github.com/v1alpha2',
    kind: 'Plugin',
    metadata: { name: 'raft' },
    spec,
  };
  writeFileSync(join(target, 'raft.yaml'), stringify(manifest));
}
