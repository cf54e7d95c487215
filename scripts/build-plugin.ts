/**
 * Bundles the kubectl plugin into `dist/kubectl-raft.cjs`: CommonJS, as a single executable application requires.
 * `--executable` also builds `dist/bin/kubectl-raft`, which needs no Node.js.
 */
import { chmodSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

import { build } from 'esbuild';
import type { Plugin } from 'esbuild';

import { currentCommit } from './bundle/commit.ts';
import { buildExecutable } from './bundle/executable.ts';
import { currentFilesUrl, linksToTheManual } from './bundle/links.ts';
import { packagesOf, pluginSources } from './bundle/packages.ts';

const outfile = 'dist/kubectl-raft.cjs';

/** client-node's index loads a generated client for every Kubernetes API, which would take most of the start-up time. */
const withoutGeneratedClients: Plugin = {
  name: 'without-generated-clients',
  setup({ onResolve, onLoad }) {
    onLoad({ filter: /client-node[\\/]dist[\\/]index\.js$/ }, ({ path }) => ({
      resolveDir: dirname(path),
      contents: `export { KubeConfig } from './config.js'; export { PortForward } from './portforward.js';`,
    }));
    onLoad({ filter: /client-node[\\/]dist[\\/]gen[\\/]index\.js$/ }, ({ path }) => ({
      resolveDir: dirname(path),
      contents: `
        export { createConfiguration } from './configuration.js';
        export { ServerConfiguration } from './servers.js';
        // Only for forwarding to Services and Deployments.
        export const AppsV1Api = undefined, CoreV1Api = undefined;
      `,
    }));
    // Optional native add-ons of ws.
    onResolve({ filter: /^(bufferutil|utf-8-validate)$/ }, ({ path }) => ({ path, external: true }));
  },
};

const { outputFiles, metafile } = await build({
  entryPoints: ['src/cli/main.ts'],
  outfile,
  write: false,
  metafile: true,
  bundle: true,
  platform: 'node',
  // An older Node.js must be able to parse it, to print which version is required.
  target: 'node18',
  format: 'cjs',
  minifySyntax: true,
  minifyWhitespace: true,
  // Libraries print what a server sent, unescaped and with any credentials in it.
  drop: ['console'],
  legalComments: 'none',
  define: {
    BUILD_COMMIT: JSON.stringify(currentCommit()),
    'process.env.WS_NO_BUFFER_UTIL': '"1"',
    'process.env.WS_NO_UTF_8_VALIDATE': '"1"',
  },
  plugins: [withoutGeneratedClients, linksToTheManual(currentFilesUrl())],
});

mkdirSync('dist', { recursive: true });
for (const { path, contents } of outputFiles) {
  // Replace the file atomically, because a test may be running the plugin.
  const temporary = `${path}.${process.pid}`;
  writeFileSync(temporary, contents);
  chmodSync(temporary, 0o755);
  renameSync(temporary, path);
  process.stdout.write(`${outfile}: ${Math.round(contents.length / 1024)} KiB\n`);
}
const sources = Object.keys(metafile.inputs);
writeFileSync(pluginSources, JSON.stringify(sources));
const licenses = packagesOf(sources).map(({ name, version, license }) => `${name} ${version}\n\n${license}\n`);
writeFileSync(`${outfile}.LEGAL.txt`, licenses.join('\n\n'));
if (process.argv.includes('--executable')) buildExecutable('dist/bin/kubectl-raft');
