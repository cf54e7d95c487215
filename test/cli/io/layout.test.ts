import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import type { OtherCommand } from '../../../src/api/advice/command.ts';
import { lineOf } from '../../../src/api/advice/message.ts';
import { step } from '../../../src/api/advice/step.ts';
import type { Wording } from '../../../src/api/advice/step.ts';
import { evidence, text } from '../../../src/api/advice/text.ts';
import { verbatim } from '../../../src/cli/io/layout.ts';
import { table, Terminal } from '../../../src/cli/io/terminal.ts';
import type { Line } from '../../../src/cli/io/terminal.ts';
import { screen } from '../report/screen.ts';

function printed(lines: readonly Line[], isTTY = false): readonly string[] {
  const { terminal, written } = screen({ isTTY, env: { NO_COLOR: '1' } });
  terminal.print(lines);
  return written.out.trimEnd().split('\n');
}

const commands: readonly OtherCommand[] = [
  { kind: 'Resume', namespace: 'demo', raftCluster: 'etcd' },
  { kind: 'EnableGuard', namespace: 'demo', raftCluster: 'etcd', spec: { note: "It's (a). B, `c`" } },
];

test.each<readonly [Wording, string, string, string]>([
  [{ lead: 'To fix it, run' }, ' Then wait.', 'To fix it, run:', 'Then wait.'],
  [{ lead: 'Scale back', form: 'parentheses', tail: ', then wait.' }, '', 'Scale back:', 'then wait.'],
  [{ lead: 'By hand:', form: 'bare', tail: '' }, ' Follow the runbook.', 'By hand:', 'Follow the runbook.'],
  [{ condition: 'If so', lead: 'run', tail: ', or wait.' }, '', 'If so, run:', 'or wait.'],
])('a command is alone on its line with %j', (wording, rest, before, after) => {
  for (const each of commands.map((command) => step(command, wording)))
    expect(printed([text`${each}${rest}`])).toEqual([before, `    ${lineOf(each)}`, `  ${after}`]);
});

test.each(['Run `kubectl delete pvc a`.', 'To start again, run: kubectl delete pvc a'])(
  '"%s" has no command, and is in quotation marks as evidence',
  (words) => {
    expect(printed([words])).toEqual([words]);
    expect(printed([text`It says ${evidence('pod a', words)}`])).toEqual([`It says "${words}" (from pod a)`]);
  },
);

test('a phrase from elsewhere ends our sentence', () =>
  expect(printed([text`It failed: ${evidence('pod a', 'connection refused')}.`])).toEqual([
    'It failed: connection refused.',
  ]));

test('a command with the flags of the run stays one line', () => {
  const { terminal, written } = screen({ env: { COLUMNS: '30' } });
  terminal.repeatInCommands(['--context=My cluster.']);
  terminal.error(
    text`It is down. ${step({ kind: 'ShowPreviousLog', namespace: 'demo', pods: ['etcd-0'] }, { lead: 'See' })}`,
  );
  expect(written.err).toBe("error: It is down. See:\n    kubectl '--context=My cluster.' logs -n demo etcd-0\n");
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
  const stream = { isTTY: true, columns, write: (chunk: string) => (out += chunk) };
  new Terminal(stream, stream, env).print(['a '.repeat(200)]);
  expect(out.indexOf('\n')).toBe(length);
});
