import { globSync, readFileSync } from 'node:fs';

import { describe, expect, test } from '@jest/globals';
import { parse, parseAllDocuments } from 'yaml';

import { isTested, stores, storeTypes } from '../../src/api/stores.ts';

const root = new URL('../../', import.meta.url);
const read = (path: string): string => readFileSync(new URL(path, root), 'utf8');

describe('a new store touches only its folder, the table, the list of drivers and the plugin’s tables', () => {
  const folders = storeTypes.map((type) => `src/stores/${type.toLowerCase()}/`);
  const own = [
    ...folders,
    'src/api/stores.ts',
    'src/stores/drivers.ts',
    'src/cli/discover/stores.ts',
    'src/cli/diagnosis/identity/settings.ts',
    'src/cli/diagnosis/logs/logged-cause.ts',
    'src/cli/diagnosis/network/peer-ports.ts',
    'src/cli/replace/plan/procedures.ts',
    'src/cli/replace/plan/etcd.ts',
    'src/controller/observe/servers.ts',
  ];
  const shared = globSync('src/**/*.ts', { cwd: root }).filter((path) => !own.some((start) => path.startsWith(start)));

  const types = storeTypes.join('|');
  /** Prose may give a store as an example. Code may not depend on one, and a list of stores would go stale. */
  const violations = [
    new RegExp(`['"](?:${types})['"]|\\w\\.(?:${types})\\b|^\\s*(?:${types}):`, 'm'),
    new RegExp(`from '[^']*/(?:${types})/`, 'i'),
    new RegExp(`\\b(${types})\\b[^.;]{0,60}\\b(?!\\1)(${types})\\b[^.;]{0,60}\\b(?!\\1|\\2)(?:${types})\\b`, 'i'),
  ];
  const violationIn = (source: string) => violations.map((pattern) => pattern.exec(source)?.[0]).find(Boolean);

  test.each([
    "if (type === 'Etcd') return;",
    'cel: "self.store.type == \'Arc\'"',
    'const driver = drivers.Weaviate;',
    '{\n  Rqlite: 4001,\n}',
    "import { toView } from '../stores/openbao/view.ts';",
    "'Supported by Arc, etcd and rqlite.'",
  ])('finds %j', (source) => expect(violationIn(source)).toBeDefined());

  test('no other source file names a store type, imports from a store’s folder or lists stores', () => {
    expect(shared.length).toBeGreaterThan(100);
    const found = shared.map((path) => [path, violationIn(read(path))]).filter(([, violation]) => violation);
    expect(found).toEqual([]);
  });
});

describe('the default ports of all stores are open in the network policy', () => {
  const natsClientPort = 4222;
  const ports = [...new Set(storeTypes.map((type) => stores[type].port)), natsClientPort];

  test('of the chart', () =>
    expect(parse(read('charts/raftcluster-operator/values.yaml'))).toMatchObject({
      networkPolicy: { storePorts: ports },
    }));

  test('of the manifests', () => {
    const rules = parseAllDocuments(read('config/network-policy/network-policy.yaml')).flatMap(
      (policy) => (policy.toJS() as { spec: { egress?: { ports: { port: number }[] }[] } }).spec.egress ?? [],
    );
    expect(rules.map((rule) => rule.ports.map(({ port }) => port))).toContainEqual(ports);
  });
});

test.each([
  ['3.5.0', true],
  ['v3.7.12', true],
  ['3.6.0-rc.1', true],
  ['3.7', true],
  ['3.4.45', false],
  ['3.8.0-alpha.0', false],
  ['3.10.0', false],
  ['3.50000.0', false],
  ['4.6.0', false],
  ['main-6de7a98', false],
  ['', false],
])('etcd %j is in the tested range: %s', (version, expected) => expect(isTested(stores.Etcd, version)).toBe(expected));

test.each(storeTypes)('the table lists the versions of %s that have recordings, all in the tested range', (type) => {
  const { servers, recordings } = stores[type].versions;
  expect([...servers, ...recordings].filter((version) => !isTested(stores[type], version))).toEqual([]);
  const files = globSync('*.jsonl', { cwd: new URL(`test/stores/${type.toLowerCase()}/recordings/`, root) });
  // Arc's recordings are kept by topic.
  if (type !== 'Arc') expect(files.toSorted()).toEqual(recordings.map((version) => `${version}.jsonl`));
});

test.each([
  ['Etcd', 'go.etcd.io/etcd/server/v3'],
  ['Weaviate', 'github.com/weaviate/weaviate'],
  ['Nats', 'github.com/nats-io/nats-server/v2'],
] as const)('the table lists the versions of %s that the test bed builds', (type, module) => {
  const required = new RegExp(`${RegExp.escape(module)} v(\\S+)`);
  const built = globSync(`test/testbed/${type.toLowerCase()}/*.mod`, { cwd: root }).flatMap(
    (path) => required.exec(read(path))?.[1] ?? [],
  );
  expect(built.toSorted()).toEqual(stores[type].versions.servers);
});
