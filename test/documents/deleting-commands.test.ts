import { expect, test } from '@jest/globals';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { stores } from '../e2e/stores.ts';
import { deletingCommandsIn, followed, natsAdviceTests, sequenceTests } from './deleting-commands.ts';
import { pages } from './pages.ts';

const root = join(import.meta.dirname, '..', '..');
const read = (file: string) => readFileSync(join(root, file), 'utf8');
const find = (...patterns: readonly string[]) => globSync([...patterns], { cwd: root });

test('every deleting command that a user is shown has a scenario that follows it on a real store with data', () => {
  const files = [...pages(), ...find('src/**/*.ts', 'config/**/*.yaml', 'charts/**/*.{yaml,txt}')];
  const entry = (file: string, commands: readonly string[]) =>
    [file, file.startsWith('src/') ? [...new Set(commands)].toSorted() : commands] as const;
  const found = files.map((file) => entry(file, deletingCommandsIn(read(file))));
  const listed = [...Map.groupBy(followed, ({ file }) => file)].map(([file, each]) =>
    entry(
      file,
      each.flatMap(({ commands }) => commands),
    ),
  );
  // A new entry needs a scenario that runs the command through `EtcdUser` or `NatsUser`, and a line in deleting-commands.ts.
  expect(Object.fromEntries(found.filter(([, commands]) => commands.length > 0))).toEqual(Object.fromEntries(listed));
});

const elsewhere = new Set<string>([
  'recoverVault',
  'withIpAddresses',
  'replace',
  'matrix',
  ...natsAdviceTests,
  ...Object.keys(sequenceTests),
]);
const onEtcd = [...new Set(followed.map(({ by }) => by))].filter((name) => !elsewhere.has(name));

test.each(onEtcd)('the scenario %s is run, and checks the data', (name) => {
  const scenarios = find('test/e2e/scenarios/*.ts').map(read).join('\n');
  expect(scenarios).toMatch(new RegExp(String.raw`expectNoLoss\(\d+, '${name}'\)`));
  const { scenarios: anyVersion, defaultVersionScenarios = {} } = stores.etcd;
  expect([anyVersion, defaultVersionScenarios].flatMap(Object.values).flat(2)).toContain(name);
});

test.each(natsAdviceTests)('the scenario %s is run on NATS, and deletes the pod as the status says', (name) => {
  const declarations = find('test/e2e/scenarios/nats-*.ts').flatMap((file) => read(file).split(/^export const /m));
  expect(declarations.find((text) => text.startsWith(`${name} = `))).toContain("user.follow('kubectl delete pod')");
  expect(Object.values(stores.nats.scenarios).flat(2)).toContain(name);
});

test.each(Object.entries(sequenceTests))('the sequence %s follows "%s", and then checks the data', (name, advice) => {
  const declarations = find('test/e2e/sequences/*.ts').flatMap((file) => read(file).split(/^const /m));
  expect(declarations.find((text) => text.startsWith(`${name} = `))?.split(advice)[1]).toContain('expectIntact()');
});

test.each([
  ['kubectl -n db delete --wait=false pvc/data-0', ['kubectl delete pvc']],
  ['run `kubectl delete pod a && kubectl drain node`', ['kubectl delete pod', 'kubectl drain node']],
  ['`kubectl delete ${kind} x`', ['kubectl delete $']],
  ['kubectl exec a -- etcdctl member remove 1; rm -rf /data', ['etcdctl member remove', 'rm -rf']],
  ['$ kubectl delete pvc a --dry-run=server\n$ kubectl delete pod a', ['kubectl delete pod']],
  ['$ kubectl delete pvc a && kubectl apply -f a --dry-run=server', ['kubectl delete pvc']],
  ['curl -X DELETE http://arc/nodes/a', ['-X DELETE']],
  ['kubectl get pvc; kubectl auth can-i delete pods; kubectl delete raft etcd', []],
])('finds the deleting commands in %s', (text, commands) => {
  expect(deletingCommandsIn(text)).toEqual(commands);
});

test('a runbook whose recovery can lose writes says so, and requires a backup first', () => {
  const lossy = find('docs/runbooks/*.md').filter((page) =>
    /force-new-cluster|peers\.json|^# Split brain/m.test(read(page)),
  );
  expect(lossy.length).toBeGreaterThan(1);
  for (const page of lossy) expect(read(page)).toMatch(/(lose acknowledged|discards the) writes[^\n]*Back up/);
});
