import { globSync, readFileSync } from 'node:fs';

import { expect, test } from '@jest/globals';

import { violationsIn } from './source-rules.ts';
import type { Violation } from './source-rules.ts';

const exceptions = [
  // It only decides whether a quotation needs a full stop.
  'src/cli/diagnosis/pod-causes.ts reads a message',
  // The scheduler names a volume that no node can mount only in its words.
  'src/cli/diagnosis/pod-failure.ts reads a message',
  // Only a type: the NATS driver names a stream's step as data, because it alone knows the account and the server.
  'src/membership/model/user-command.ts advises below diagnose',
  // Static text, for a cluster without any RaftCluster.
  'src/page/list-page.ts spells a command',
];

test('only the builders make commands, no driver advises, and no code reads our own sentences', () => {
  const files = globSync('src/**/*.ts');
  const found = files.flatMap((path) =>
    violationsIn(path, readFileSync(path, 'utf8')).map(({ rule, line, code }) => ({
      what: `${path} ${rule}`,
      line,
      code,
    })),
  );
  expect(files.length).toBeGreaterThan(200);
  expect(found.filter(({ what }) => !exceptions.includes(what))).toEqual([]);
  expect(new Set(found.map(({ what }) => what))).toEqual(new Set(exceptions));
});

const plugin = 'src/cli/report/x.ts';
const driver = 'src/stores/nats/x.ts';
const builder = 'src/api/advice/commands/x.ts';

test.each<[Violation['rule'], string, string]>([
  ['quotes for a shell', plugin, "import { sh } from '../../api/shell.ts';"],
  ['quotes for a shell', 'src/api/x.ts', "export { sh } from './shell.ts';"],
  ['spells a command', plugin, "'Run `kubectl delete pod a`.'"],
  ['spells a command', plugin, '`kubectl ${verb} pod a`'],
  ['spells a command', 'src/policies/x.ts', "'kubectl -n a get pods'"],
  ['spells a command', 'src/stores/etcd/x.ts', '`etcdctl member remove ${id}`'],
  ['spells a command', plugin, '`Then kubectl raft status sts/${name} shows it.`'],
  ['spells a command', plugin, "'helm upgrade'"],
  ['spells a command', plugin, "'nats stream edit'"],
  ['spells a command', plugin, "'vault operator unseal'"],
  ['advises below diagnose', 'src/membership/plan/step/x.ts', "import { step } from '../../../api/advice/step.ts';"],
  ['advises below diagnose', 'src/membership/views/x.ts', "import { render } from '../../api/advice/message.ts';"],
  ['advises below diagnose', 'src/stores/etcd/x.ts', "import type { Command } from '../../api/advice/command.ts';"],
  ['advises in a driver', driver, '`${state}, so NATS has no Raft group. In the chart, set ${value} to true`'],
  ['advises in a driver', driver, "'Grant the user the root role'"],
  ['advises in a driver', driver, '`${message}. Upgrade to 3.5 or newer`'],
  ['advises in a driver', driver, "'A large database may need a longer spec.admin.requestTimeout'"],
  ['advises in a driver', 'src/http/x.ts', "'request timed out. Check that the process responds'"],
  ['advises in a driver', 'src/messaging/x.ts', "'the port is closed; try another'"],
  ['reads a message', plugin, "message.includes('a')"],
  ['reads a message', plugin, "row?.message?.trim().startsWith('a')"],
  ['reads a message', plugin, "(row.message ?? '').split('. ')"],
  ['reads a message', plugin, "render(state).replace(/a/, '')"],
  ['reads a message', plugin, '/a/.test(condition.message)'],
  ['reads a message', plugin, 'fault.includes(message)'],
  ['reads a message', plugin, "summary === 'All is well.'"],
])('finds that it %s, in %s: %s', (rule, path, source) =>
  expect(violationsIn(path, source).map((violation) => violation.rule)).toEqual([rule]),
);

test.each([
  [builder, "import { sh } from '../../shell.ts'; sh`etcdctl member remove ${id}`"],
  [plugin, "// kubectl delete pod a\n'Restart it with kubectl or Helm.'"],
  ['src/membership/plan/x.ts', "import { text } from '../../api/advice/text.ts';"],
  ['src/membership/diagnose/x.ts', "import { step } from '../../api/advice/step.ts';"],
  [driver, "'the server does not use TLS on this port'"],
  [plugin, "'So kubectl scale can delete it.'"],
  [plugin, '/cannot get resource/.test(error.message)'],
  ['src/api/x.ts', "field.meta({ description: 'kubectl raft status shows it.' })"],
  [plugin, "pods.includes(pod) && message === ''"],
])('allows in %s: %s', (path, source) => expect(violationsIn(path, source)).toEqual([]));
