import { globSync, readFileSync } from 'node:fs';

import { describe, expect, test } from '@jest/globals';
import { parse, parseAllDocuments } from 'yaml';

import { stores, storeTypes } from '../../src/api/stores.ts';

const root = new URL('../../', import.meta.url);
const read = (path: string): string => readFileSync(new URL(path, root), 'utf8');

describe('a new store touches only its folder, the table and the list of drivers', () => {
  const folders = storeTypes.map((type) => `src/stores/${type.toLowerCase()}/`);
  const own = [...folders, 'src/api/stores.ts', 'src/stores/drivers.ts'];
  const shared = globSync('src/**/*.ts', { cwd: root }).filter((path) => !own.some((start) => path.startsWith(start)));

  const types = storeTypes.join('|');
  /** Prose may give a store as an example. Code may not depend on one, and a list of stores would go stale. */
  const violations = [
    new RegExp(`['"](?:${types})['"]|\\w\\.(?:${types})\\b|^\\s*(?:${types}):`, 'm'),
    new RegExp(`from '[^']*/(?:${types})/`, 'i'),
  ];
  const violationIn = (source: string) => violations.map((pattern) => pattern.exec(source)?.[0]).find(Boolean);

  test.each([
    "if (type === 'Etcd') return;",
    'cel: "self.store.type == \'Arc\'"',
    'const driver = drivers.Weaviate;',
    '{\n  Rqlite: 4001,\n}',
    "import { toView } from '../stores/openbao/view.ts';",
  ])('finds %j', (source) => expect(violationIn(source)).toBeDefined());

  test('no other source file names a store type or imports from a store’s folder', () => {
    expect(shared.length).toBeGreaterThan(100);
    const found = shared.map((path) => [path, violationIn(read(path))]).filter(([, violation]) => violation);
    expect(found).toEqual([]);
  });
});

describe('the default ports of all stores are open in the network policy', () => {
  const ports = storeTypes.map((type) => stores[type].port);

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
