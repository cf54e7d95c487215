import type { OxlintConfig, OxlintOverride } from 'oxlint';

/** The layers of src/membership. Each imports only those before it. */
const layers = ['model', 'views', 'state', 'data', 'checks', 'assess', 'plan', 'diagnose', 'status'];

// oxlint-disable-next-line import/no-default-export -- oxlint reads the default export
export default {
  plugins: ['typescript', 'unicorn', 'import', 'promise', 'oxc'],
  categories: { correctness: 'error', suspicious: 'error', perf: 'error' },
  env: { es2024: true, node: true },
  ignorePatterns: ['dist', 'node_modules'],
  options: { reportUnusedDisableDirectives: 'error' },
  rules: {
    'typescript/no-floating-promises': 'error',
    'typescript/no-misused-promises': 'error',
    'typescript/await-thenable': 'error',
    'typescript/switch-exhaustiveness-check': ['error', { considerDefaultExhaustiveForUnions: true }],
    'typescript/no-explicit-any': 'error',
    'typescript/no-non-null-assertion': 'error',
    'typescript/consistent-type-imports': 'error',
    'typescript/no-unsafe-assignment': 'error',
    'typescript/no-unsafe-member-access': 'error',
    'typescript/no-unsafe-call': 'error',
    'typescript/no-unsafe-return': 'error',
    'typescript/only-throw-error': 'error',
    'typescript/prefer-readonly': 'error',
    'import/no-cycle': ['error', { ignoreTypes: false }],
    'import/no-default-export': 'error',
    eqeqeq: 'error',
    'no-console': 'error',
    'no-param-reassign': 'error',
    'max-lines': ['error', { max: 300, skipBlankLines: false, skipComments: false }],

    // Sequential awaits are often intended: removals, confirming reads and test steps.
    'no-await-in-loop': 'off',
    // `{ metadata: _, ...rest }` is how a field is omitted.
    'no-underscore-dangle': 'off',
    // The compiler already checks that every case of an exhaustive switch returns.
    'typescript/consistent-return': 'off',
    // These rules mistake any method named `catch` or `then` for a promise's.
    'promise/valid-params': 'off',
    'promise/no-promise-in-callback': 'off',
    // The objects are small and readonly.
    'oxc/no-map-spread': 'off',
    // A small function belongs next to its only use.
    'unicorn/consistent-function-scoping': 'off',
    // A closure may change the condition while the loop awaits.
    'no-unmodified-loop-condition': 'off',
  },
  overrides: [
    // Parts of a simulated server or of the test harness import their owner's type.
    { files: ['test/**'], rules: { 'import/no-cycle': ['error', { ignoreTypes: true }] } },
    {
      files: ['test/**', 'scripts/**', 'bench/**'],
      rules: {
        'no-console': 'off',
        // Tests know the shape of the responses that they read.
        'typescript/no-unsafe-type-assertion': 'off',
        'typescript/no-unsafe-class-instance-assignment': 'off',
        // `void` marks a short callback, or a constructor, that is used only for its effect.
        'typescript/no-meaningless-void-operator': 'off',
        // esbuild's plugin functions and Jest's mocks are designed to be destructured.
        'typescript/unbound-method': 'off',
      },
    },

    // Time, randomness, the network and the process are available only through injected ports, which makes
    // deterministic simulation possible. The ports, their wiring and the health server are exempt.
    {
      files: ['src/**'],
      excludeFiles: [
        'src/ports/**',
        'src/http/**',
        'src/messaging/**',
        'src/cli/{main,node-version}.ts',
        'src/command.ts',
        'src/main.ts',
        'src/options.ts',
        'src/telemetry/read-only-server.ts',
      ],
      rules: {
        'no-restricted-globals': [
          'error',
          {
            checkGlobalObject: true,
            globalObjects: ['global'],
            globals: [
              { name: 'Date', message: 'Take the time from the Clock port; format it with ports/wall-time.ts.' },
              { name: 'performance', message: 'Take the time from the Clock port.' },
              { name: 'crypto', message: 'Take randomness from the Random port.' },
              { name: 'setTimeout', message: 'Wait with the Clock port.' },
              { name: 'setInterval', message: 'Wait with the Clock port.' },
              { name: 'setImmediate', message: 'Wait with the Clock port.' },
              { name: 'clearTimeout', message: 'Wait with the Clock port.' },
              { name: 'clearInterval', message: 'Wait with the Clock port.' },
              { name: 'clearImmediate', message: 'Wait with the Clock port.' },
              { name: 'queueMicrotask', message: 'Wait with the Clock port.' },
              { name: 'globalThis', message: 'Access the outside world through a port.' },
              { name: 'global', message: 'Access the outside world through a port.' },
              { name: 'fetch', message: 'Send requests through the HttpClient port.' },
              { name: 'WebSocket', message: 'Send requests through the HttpClient port.' },
              { name: 'EventSource', message: 'Send requests through the HttpClient port.' },
              { name: 'process', message: 'Only command.ts, main.ts and options.ts may use the process.' },
            ],
          },
        ],
        'no-restricted-properties': [
          'error',
          { object: 'Math', property: 'random', message: 'Take randomness from the Random port.' },
          {
            object: 'AbortSignal',
            property: 'timeout',
            message: 'This uses the real clock. Pass a timeout to the HttpClient port.',
          },
        ],
      },
    },
    {
      files: ['src/telemetry/{fair-share,log,process-samples}.ts'],
      rules: { 'no-restricted-globals': 'off' },
    },

    // The folders and packages that each folder may import. scripts/lint-proof.ts tests these rules.
    imports(
      ['src/api/**'],
      noFolders(
        'membership|ports|stores|kube|controller|telemetry|page|http|messaging|cli|policies',
        'src/api imports no other folder.',
      ),
      onlyPackages(['zod'], 'src/api imports no package but zod.'),
    ),
    imports(['src/policies/**'], {
      regex:
        '^[^.]|/(membership|ports|stores|kube|controller|telemetry|page|http|messaging|cli)/|/(main|operator|options)\\.ts$',
      message: 'src/policies imports only src/api.',
    }),
    imports(
      ['src/membership/**'],
      noFolders(
        'stores|kube|controller|telemetry|page|http|messaging|cli|policies',
        'src/membership is the pure core: it imports src/api and ports/wall-time.ts.',
      ),
      {
        group: ['**/ports/*', '!**/ports/wall-time.ts'],
        message: 'src/membership is the pure core: the only port it imports is wall-time.ts.',
      },
      { regex: '^[^.]', message: 'src/membership is the pure core: it imports no packages or Node.js modules.' },
    ),
    ...layers.map(layerOverride),
    imports(
      ['src/http/**'],
      noFolders(
        'api|membership|stores|kube|controller|telemetry|page|messaging|cli|policies',
        'src/http imports only src/ports.',
      ),
      onlyPackages(['undici', 'socks', 'node:*', 'node:*/*'], 'src/http wraps undici, socks and Node.js.'),
    ),
    imports(
      ['src/messaging/**'],
      noFolders(
        'api|membership|stores|kube|controller|telemetry|page|cli|policies',
        'src/messaging imports only src/ports and src/http.',
      ),
      onlyPackages(
        ['@nats-io', '@nats-io/transport-node', 'node:*'],
        'src/messaging wraps the NATS client and Node.js.',
      ),
    ),
    imports(
      ['src/ports/**'],
      noFolders(
        'api|membership|stores|kube|controller|telemetry|page|http|messaging|cli|policies',
        'src/ports imports no other folder.',
      ),
      onlyPackages(['node:*', 'node:*/*'], 'src/ports wraps Node.js.'),
    ),
    imports(
      ['src/stores/**'],
      noFolders(
        'kube|controller|telemetry|page|http|messaging|cli|policies',
        'src/stores imports src/ports and the evidence types of src/membership.',
      ),
      {
        group: ['*', '**/*', '!./**', '!../**', '!zod', '**/api/**', '!**/api/stores.ts', '!**/api/shell.ts'],
        message: 'A driver imports only zod, ports, the store table and shell quoting.',
      },
    ),
    imports(
      ['src/kube/**'],
      noFolders(
        'api|membership|stores|controller|telemetry|page|http|messaging|cli|policies',
        'src/kube is independent of Raft, and imports only src/ports.',
      ),
      onlyPackages([], 'src/kube works through src/ports.'),
    ),
    imports(['src/kube/models.ts'], {
      group: ['*', '**/*'],
      allowTypeImports: true,
      message: 'The operator does not load client-node. Import only its types.',
    }),
    imports(
      ['src/kube/kube-config.ts', 'src/kube/config/**'],
      noFolders(
        'api|membership|stores|controller|telemetry|page|messaging|cli|policies',
        'src/kube is independent of Raft, and imports only src/ports.',
      ),
      onlyPackages(['node:*', 'yaml', 'zod'], 'src/kube works through src/ports.'),
    ),
    imports(
      ['src/controller/**'],
      noFolders(
        'telemetry|page|http|messaging|cli|policies',
        'src/controller imports src/membership, src/stores, src/kube, src/ports and src/api.',
      ),
      onlyPackages(['node:path', 'node:util'], 'src/controller works through src/ports.'),
    ),
    imports(
      ['src/page/**'],
      noFolders(
        'membership|stores|kube|controller|telemetry|http|messaging|cli|policies',
        'src/page imports only src/api and src/ports.',
      ),
      onlyPackages([], 'src/page only renders text: it imports no packages or Node.js modules.'),
    ),
    imports(
      ['src/telemetry/**'],
      noFolders(
        'membership|stores|kube|controller|page|http|messaging|cli|policies',
        'src/telemetry imports src/ports.',
      ),
      {
        group: [
          '*',
          '**/*',
          '!./**',
          '!../**',
          '!pino',
          '!prom-client',
          '!node:http',
          '**/api/**',
          '!**/api/stores.ts',
        ],
        message: 'src/telemetry imports only pino, prom-client, node:http and the store table.',
      },
    ),
    imports(['src/cli/**'], {
      regex:
        '/(telemetry|policies|controller/(execute|queue|report|budgets))/|/(main|operator|options|controller|reconciler|decider)\\.ts$',
      message: "src/cli observes and decides with the operator's code, and imports nothing that acts.",
    }),
    imports(
      ['src/command.ts', 'src/operator.ts', 'src/options.ts', 'src/main.ts'],
      { regex: '/cli/', message: 'The kubectl plugin is not part of the operator.' },
      { regex: '/policies/', message: 'The admission policies run in the API server.' },
      onlyPackages(['zod', 'node:util', 'node:vm'], 'Wiring works through src/ports, src/kube and src/telemetry.'),
    ),
  ],
} satisfies OxlintConfig;

/** An override replaces the rule for all of src/membership, so it has to forbid the same imports again. */
function layerOverride(layer: string, index: number): OxlintOverride {
  const outside = '^[^.]|/(stores|kube|controller|telemetry|page|http|messaging|cli|policies)/';
  const entryPoints = '/(main|operator|options|decide|requeue)\\.ts$';
  const later = layers.slice(index + 1);
  const regex = [outside, entryPoints, ...(later.length > 0 ? [`\\.\\./(${later.join('|')})/`] : [])].join('|');
  const message = `${layer} imports only ${['src/api', ...layers.slice(0, index)].join(', ')}.`;
  return imports(
    [`src/membership/${layer}/**`],
    { regex, message },
    { group: ['**/ports/*', '!**/ports/wall-time.ts'] },
  );
}

function imports(files: string[], ...patterns: object[]): OxlintOverride {
  return { files, rules: { 'no-restricted-imports': ['error', { patterns }] } };
}

/** Forbids these folders of src, and the files that wire the operator together. */
function noFolders(folders: string, message: string): object {
  return { regex: `/(${folders})/|/(main|operator|options)\\.ts$`, message };
}

/** Forbids every package and Node.js module but these. */
function onlyPackages(allowed: readonly string[], message: string): object {
  return { group: ['*', '**/*', '!./**', '!../**', ...allowed.map((name) => `!${name}`)], message };
}
