import { appendFileSync, mkdirSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { builtinModules } from 'node:module';

import { build } from 'esbuild';
import type { Plugin } from 'esbuild';

import { bundledPackages } from './bundle/packages.ts';

/** undici's index loads fetch, caches, mocks and WebSockets as well: here is what it does for its dispatchers alone. */
const onlyTheDispatchers: Plugin = {
  name: 'only-the-dispatchers-of-undici',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^undici$/ }, ({ importer }) =>
      /[/]src[/]http[/]/.test(importer) ? { path: 'dispatchers', namespace: 'undici' } : undefined,
    );
    // A second parser, for whoever asks for it.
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

/** prom-client's index loads what it can measure of a process, of a cluster of them, push, summaries and tracing as well. */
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

/** Messages of zod in 50 languages, all but the English ones never shown. */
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
 * An `import` of one of Node's modules reads every export of it: of `node:http` that loads Node's own copy of undici, 13 MB
 * that nothing here uses.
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

const besideTheBundle: Plugin = {
  name: 'beside-the-bundle',
  setup({ onResolve }) {
    onResolve({ filter: /^\.\/main\.ts$/ }, () => ({ path: './operator.js', external: true }));
  },
};

/** Bundles the operator into `dist/operator.js`, without what it never runs: that is most of its start-up time and memory. */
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
  legalComments: 'linked',
  sourcemap: true,
  sourcesContent: false,
  // Packages that are CommonJS call require() for Node's own modules.
  banner: { js: "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);" },
  define: { 'process.env.UNDICI_USE_MILO': 'undefined' },
  plugins: [builtinsAsNeeded, onlyTheDispatchers, onlyTheMetrics, onlyEnglish],
});
// V8 would keep every character in two bytes.
const strange = /[^\n]{0,40}[^\0-\x7f]/.exec(outputFiles.find(({ path }) => path.endsWith('operator.js'))?.text ?? '');
if (strange) throw new Error(`dist/operator.js must be ASCII to keep its memory use low: ${strange[0]}`);
// Whoever starts the operator meanwhile gets the old bundle or the new one.
mkdirSync('dist', { recursive: true });
for (const { path, contents } of outputFiles) {
  const aside = `${path}.${process.pid}`;
  writeFileSync(aside, contents);
  renameSync(aside, path);
}
// Their licences want to go where their code goes.
for (const { name, version, license } of bundledPackages()) {
  appendFileSync('dist/operator.js.LEGAL.txt', `\n\n${name} ${version}\n\n${license}\n`);
}

/** The npm package's command, in a file of its own: one that a Node.js can read that is too old for the bundle. */
await build({
  entryPoints: { 'raftcluster-operator': 'src/command.ts' },
  outdir: 'dist',
  bundle: true,
  format: 'esm',
  target: 'node14',
  plugins: [besideTheBundle],
});
process.stdout.write(`dist/operator.js: ${Math.round(statSync('dist/operator.js').size / 1024)} KiB\n`);
