/** In the names that Go and krew use. */
export interface Platform {
  readonly os: string;
  readonly arch: string;
}

/**
 * The plugin is released for these. .github/workflows/plugin.yml has a runner for each. Node.js does not support single
 * executables on Intel macOS (nodejs/node#62893).
 */
export const platforms: readonly Platform[] = [
  { os: 'linux', arch: 'amd64' },
  { os: 'linux', arch: 'arm64' },
  { os: 'darwin', arch: 'arm64' },
  { os: 'windows', arch: 'amd64' },
];

export const hostPlatform: Platform = {
  os: process.platform === 'win32' ? 'windows' : process.platform,
  arch: process.arch === 'x64' ? 'amd64' : process.arch,
};

export function executableName({ os }: Platform): string {
  return os === 'windows' ? 'kubectl-raft.exe' : 'kubectl-raft';
}

export function pluginFiles(version: string, { os, arch }: Platform): Readonly<Record<'archive' | 'sbom', string>> {
  const name = `kubectl-raft-${version}-${os}-${arch}`;
  return { archive: `${name}.tar.gz`, sbom: `${name}.sbom.json` };
}
