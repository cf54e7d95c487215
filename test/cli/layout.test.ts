import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { evictCommand, liftCommand } from '../../src/api/disruption-guard.ts';
import { patchCommand } from '../../src/api/manual-change.ts';
import { sh } from '../../src/api/shell.ts';
import { verbatim } from '../../src/cli/io/layout.ts';
import { table, Terminal } from '../../src/cli/io/terminal.ts';
import type { Line } from '../../src/cli/io/terminal.ts';
import { screen } from './screen.ts';

function printed(lines: readonly Line[], isTTY = false): readonly string[] {
  const { terminal, written } = screen({ isTTY, env: { NO_COLOR: '1' } });
  terminal.print(lines);
  return written.out.trimEnd().split('\n');
}

const commands = [
  liftCommand('etcd', 'demo'),
  evictCommand('etcd-0', 'demo'),
  patchCommand('etcd', 'demo', { spec: { removal: { acceptDataLoss: ["It's (a). B, `c`"] } } }),
  sh`kubectl scale statefulset/a.b -n demo --replicas=3; kubectl scale statefulset/c -n demo --replicas=1`,
  'kubectl raft resume NAME',
];

test.each([
  ['To fix it, run `%`. Then wait.', 'To fix it, run:', 'Then wait.'],
  ['Scale back (%), then wait.', 'Scale back:', 'then wait.'],
  ['Without the plugin: % Follow the runbook.', 'Without the plugin:', 'Follow the runbook.'],
  ['Run %, or wait.', 'Run:', 'or wait.'],
])('a command is alone on its line in "%s"', (message, before, after) => {
  for (const command of commands)
    expect(printed([message.replace('%', () => command)])).toEqual([before, `    ${command}`, `  ${after}`]);
});

test.each(['Restart it with kubectl.', 'The hook runs `member remove`.', 'Cause: kubectl is too old.'])(
  '"%s" has no command',
  (message) => expect(printed([message])).toEqual([message]),
);

test('a command with the flags of the run stays one line', () => {
  const { terminal, written } = screen({ env: { COLUMNS: '30' } });
  terminal.repeatInCommands(['--context=My cluster.']);
  terminal.error('It is down. See: kubectl logs -n demo etcd-0 --previous');
  expect(written.err).toBe(
    "error: It is down. See:\n    kubectl '--context=My cluster.' logs -n demo etcd-0 --previous\n",
  );
});

test('prose fits 80 columns, and keeps every word', async () => {
  const words = fc.array(fc.stringMatching(/^[a-zA-Z]{1,30}[.,]?$/), { minLength: 1, maxLength: 60, size: 'max' });
  await fc.assert(
    fc.property(words, words, (first, second) => {
      const lines = printed([[`${first.join(' ')}: `, { text: second.join(' '), tone: 'findings' }]]);
      expect(lines.filter((line) => line.length > 80)).toEqual([]);
      expect(lines.join('\n').replaceAll('\n  ', ' ')).toBe(`${first.join(' ')}: ${second.join(' ')}`);
    }),
    { seed: 1 },
  );
});

test('a sentence that does not fit starts a new line, below the start of the text', () => {
  const body = ['The disruption guard refuses to evict any live voter. Node drains wait for it to end.'];
  expect(printed([{ lead: ['FAILED  '], body }])).toEqual([
    'FAILED  The disruption guard refuses to evict any live voter.',
    '        Node drains wait for it to end.',
  ]);
});

test('a row is wrapped on a terminal only, and a script never', () => {
  const [name, status] = ['n'.repeat(48), '2 dead voters. One more failure breaks quorum.'];
  const script = `# ${status} ${status}`;
  const lines = [...table([[name, status]]), ...table([[name, name, status]]), verbatim(script)];
  expect(printed(lines)).toEqual([`${name}  ${status}`, `${name}  ${name}  ${status}`, script]);
  expect(printed(lines, true)).toEqual([
    `${name}  2 dead voters.`,
    `${' '.repeat(50)}One more failure breaks`,
    `${' '.repeat(50)}quorum.`,
    `${name}  ${name}`,
    `  ${status}`,
    script,
  ]);
});

test.each([
  [40, {}, 39],
  [0, {}, 79],
  [200, {}, 99],
  [200, { COLUMNS: '60' }, 59],
  [40, { COLUMNS: 'wide' }, 39],
])('a terminal of %d columns with %j has lines of %d', (columns, env, length) => {
  let out = '';
  const stream = { isTTY: true, columns, write: (text: string) => (out += text) };
  new Terminal(stream, stream, env).print(['a '.repeat(200)]);
  expect(out.indexOf('\n')).toBe(length);
});
