import { appendFileSync, mkdirSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { builtinModules } from 'node:module';

import { build } from 'esbuild';
import type { Plugin } from 'esbuild';

import { currentCommit } from './bundle/commit.ts';
import { currentFilesUrl, linksToTheManual } from './bundle/links.ts';
import { bundledPackages } from './bundle/packages.ts';

/** undici's index also loads fetch, caches, mocks and WebSockets. This replacement exports only the dispatchers. */
const onlyTheDispatchers: Plugin = {
  name: 'only-the-dispatchers-of-undici',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^undici$/ }, ({ importer }) =>
      /[/]src[/]http[/]/.test(importer) ? { path: 'dispatchers', namespace: 'undici' } : undefined,
    );
    // An optional second HTTP parser, which the operator does not use.
    onResolve({ filter: /^[.][.][/]milo[/]/ }, ({ path }) => ({ path, namespace: 'unused' }));
    onLoad({ filter: /./, namespace: 'unused' }, () => ({ contents: '' }));
    onLoad({ filter: /./, namespace: 'undici' }, () => ({
      resolveDir: process.cwd(),
      contents: `
        const Dispatcher = require('undici/lib/dispatcher/dispatcher.js');
        Object.assign(Dispatcher.prototype, require('undici/lib/api'));
        module.exports.Agent = require('undici/lib/dispatcher/agent.js');
        module.exports.Client = require('undici/lib/dispatcher/client.js');
        module.exports.Dispatcher = Dispatcher;
        module.exports.errors = require('undici/lib/core/errors.js');
        module.exports.Pool = require('undici/lib/dispatcher/pool.js');
        module.exports.ProxyAgent = require('undici/lib/dispatcher/proxy-agent.js');
        module.exports.buildConnector = require('undici/lib/core/connect.js');
      `,
    }));
  },
};

/** prom-client's index also loads process and cluster metrics, the Pushgateway client, summaries and tracing. */
const onlyTheMetrics: Plugin = {
  name: 'only-the-metrics-of-prom-client',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^prom-client$/ }, () => ({ path: 'metrics', namespace: 'prom-client' }));
    onLoad({ filter: /./, namespace: 'prom-client' }, () => ({
      resolveDir: process.cwd(),
      contents: `
        module.exports.Registry = require('prom-client/lib/registry.js');
        module.exports.Counter = require('prom-client/lib/counter.js');
        module.exports.Gauge = require('prom-client/lib/gauge.js');
        module.exports.Histogram = require('prom-client/lib/histogram.js');
      `,
    }));
  },
};

/** zod has messages in 50 languages. Only the English ones are shown. */
const onlyEnglish: Plugin = {
  name: 'only-the-english-of-zod',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /locales\/index\.js$/ }, ({ importer, path, resolveDir }) =>
      importer.includes('/zod/v4/') ? { path, namespace: 'zod-locales', pluginData: resolveDir } : undefined,
    );
    onLoad(
      { filter: /./, namespace: 'zod-locales' },
      ({ path, pluginData }: { path: string; pluginData?: unknown }) => ({
        resolveDir: String(pluginData),
        contents: `export { default as en } from '${path.replace('index.js', 'en.js')}';`,
      }),
    );
  },
};

/**
 * Importing a Node.js module reads all its exports. For `node:http`, that loads Node's own copy of undici: 13 MB that
 * the operator never uses.
 */
const builtinsAsNeeded: Plugin = {
  name: 'builtins-as-needed',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^[\w:/]+$/ }, ({ kind, path }) => {
      const name = path.replace(/^node:/, '');
      return kind === 'import-statement' && builtinModules.includes(name)
        ? { path: name, namespace: 'builtin' }
        : undefined;
    });
    onLoad({ filter: /./, namespace: 'builtin' }, ({ path }) => ({
      contents: `module.exports = process.getBuiltinModule('node:${path}');`,
    }));
  },
};

const externalBundle: Plugin = {
  name: 'beside-the-bundle',
  setup({ onResolve }) {
    onResolve({ filter: /^\.\/main\.ts$/ }, () => ({ path: './operator.js', external: true }));
  },
};

/**
 * Bundles the operator into `dist/operator.js`. Unused code is excluded, because it would dominate startup time and
 * memory.
 */
const { outputFiles } = await build({
  entryPoints: ['src/main.ts'],
  write: false,
  outfile: 'dist/operator.js',
  bundle: true,
  platform: 'node',
  target: 'node24',
  format: 'esm',
  minifySyntax: true,
  minifyWhitespace: true,
  // Libraries print what a server sent, unescaped and with any credentials in it.
  drop: ['console'],
  legalComments: 'linked',
  sourcemap: true,
  sourcesContent: false,
  // CommonJS packages call require() for Node.js modules.
  banner: { js: "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);" },
  define: { BUILD_COMMIT: JSON.stringify(currentCommit()), 'process.env.UNDICI_USE_MILO': 'undefined' },
  plugins: [builtinsAsNeeded, onlyTheDispatchers, onlyTheMetrics, onlyEnglish, linksToTheManual(currentFilesUrl())],
});
// A single non-ASCII character makes V8 store the whole source with two bytes per character.
const nonAscii = /[^\n]{0,40}[^\0-\x7f]/.exec(outputFiles.find(({ path }) => path.endsWith('operator.js'))?.text ?? '');
if (nonAscii) throw new Error(`dist/operator.js must be ASCII to keep its memory use low: ${nonAscii[0]}`);
// Replace the files atomically, because a test may be starting the operator.
mkdirSync('dist', { recursive: true });
for (const { path, contents } of outputFiles) {
  const temporary = `${path}.${process.pid}`;
  writeFileSync(temporary, contents);
  renameSync(temporary, path);
}
// The packages' licenses must be distributed with their code.
for (const { name, version, license } of bundledPackages()) {
  appendFileSync('dist/operator.js.LEGAL.txt', `\n\n${name} ${version}\n\n${license}\n`);
}

/**
 * The npm package's command is a separate file, so that a Node.js that is too old for the bundle can still parse it.
 */
await build({
  entryPoints: { 'raftcluster-operator': 'src/command.ts' },
  outdir: 'dist',
  bundle: true,
  format: 'esm',
  target: 'node14',
  plugins: [externalBundle],
});
process.stdout.write(`dist/operator.js: ${Math.round(statSync('dist/operator.js').size / 1024)} KiB\n`);
