/** Pastes the manual's dangerous blocks into a shell whose programs are mocks, and fails each call in turn. */
import { afterAll, expect, test } from '@jest/globals';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';

import { deletingCommandsIn } from './deleting-commands.ts';
import { budgetCopySection } from './page-tests.ts';
import { type Block, blocksOf, pages } from './pages.ts';
import { paste } from './paste.ts';

const root = mkdtempSync(join(tmpdir(), 'failing-commands-'));
afterAll(() => rmSync(root, { recursive: true }));

/** Logs its arguments, and fails from call number `FAIL_FROM` on. No PVC is Terminating, unless `DELETED_AT` is set. */
const mock = `
echo "\${0##*/} $*" | tr '\\n' ' ' >> "$CALLS"; echo >> "$CALLS"
[ "$(wc -l < "$CALLS")" -lt "$FAIL_FROM" ] || exit 1
case "$*" in *deletionTimestamp*) echo "$DELETED_AT" ;; *'vault status') echo 'HA Cluster https' ;; *) echo x ;; esac`;
const programs = { kubectl: mock, etcdutl: mock, md5sum: 'echo x', tar: '', sleep: '', seq: 'echo 1 2' };
mkdirSync(join(root, 'bin'));
for (const [name, text] of Object.entries(programs))
  writeFileSync(join(root, 'bin', name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });

const recoveries = ['docs/runbooks/recover-etcd.md', 'docs/runbooks/recover-vault.md'];
const shellBlocks = (page: string) => blocksOf(page).filter(({ language }) => language === 'sh');

/** It deletes something, stops a whole store or resumes removals, or a later step relies on it. */
function isDangerous({ page, section, text }: Block): boolean {
  if (page === 'docs/reference/older-versions.md' || section === budgetCopySection) return true;
  return deletingCommandsIn(text).length > 0 || /--replicas=0|scale statefulset[^]*"suspend":false/.test(text);
}

const others = pages()
  .filter((page) => !recoveries.includes(page))
  .flatMap(shellBlocks)
  .filter(isDangerous);

test.each(others)('$page, $section: nothing runs after a failed command', async ({ text }) => {
  await expectStopAtEachCall(text, newDirectory());
});

test.each(recoveries)(
  '%s: a failed step runs nothing more, blocks the next step, and can be pasted again',
  async (page) => {
    const [settings = '', ...steps] = shellBlocks(page).map(({ text }) => text);
    let directory = newDirectory();
    for (const [index, step] of steps.entries()) {
      directory = await expectStopAtEachCall(settings + step, directory);
      for (const other of [steps[index - 1], steps[index + 1]].filter((text) => text !== undefined))
        expect(await run(settings + other, directory)).toMatchObject({ status: 1, calls: [] });
      expect(await run(settings + step, directory)).toMatchObject({ status: 0 });
    }
  },
  120_000,
);

test.each(recoveries)('%s: stops at step 1 if the PVC of a survivor is Terminating', async (page) => {
  const [settings, first] = shellBlocks(page).map(({ text }) => text);
  const { status, output } = await run(`${settings}${first}`, newDirectory(), { DELETED_AT: '2027-01-31T12:00:00Z' });
  expect([status, output]).toEqual([1, expect.stringMatching(/PVC data-\w+-0 is Terminating/)]);
});

test.each(recoveries)('%s: without a RaftCluster, no step names one', async (page) => {
  const [settings, ...steps] = shellBlocks(page).map(({ text }) => text);
  const { status, calls } = await run(`${settings}raft=\n${steps.join('')}`, newDirectory());
  expect([status, calls.filter((call) => /^kubectl \w+ raft\b/.test(call))]).toEqual([0, []]);
});

/** Each attempt gets a copy of `directory`. Returns the copy in which the last call failed. */
async function expectStopAtEachCall(text: string, directory: string): Promise<string> {
  const { status, calls } = await run(text, newDirectory(directory));
  expect([status, calls.length > 0]).toEqual([0, true]);
  let copy = directory;
  for (const [index, call] of calls.entries()) {
    copy = newDirectory(directory);
    const failed = await run(text, copy, { FAIL_FROM: String(index + 1) });
    // A retry may follow, or a read of Vault's other source for the node ID.
    const later = failed.calls.slice(index + 1).filter((next) => next !== failed.calls[index] && !/node-id/.test(next));
    expect({ call, later, hasFailed: failed.status !== 0 }).toEqual({ call, later: [], hasFailed: true });
  }
  return copy;
}

async function run(text: string, cwd: string, variables: Readonly<Record<string, string>> = {}) {
  const log = join(root, 'calls');
  writeFileSync(log, '');
  const PATH = [join(root, 'bin'), process.env['PATH']].join(delimiter);
  const pasted = await paste(text, { cwd, env: { PATH, CALLS: log, FAIL_FROM: '1000', ...variables } });
  return { ...pasted, calls: readFileSync(log, 'utf8').split('\n').filter(Boolean) };
}

function newDirectory(source?: string): string {
  const directory = mkdtempSync(join(root, 'user-'));
  if (source !== undefined) cpSync(source, directory, { recursive: true });
  return directory;
}
