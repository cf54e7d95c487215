import { expect, test } from '@jest/globals';
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Runs a copy of `.ci/run` whose two lanes are the given shell commands. */
function ciRun(core: string, extended: string): string {
  const root = mkdtempSync(join(tmpdir(), 'ci-run-'));
  try {
    for (const folder of ['.ci', 'bin', 'scripts']) mkdirSync(join(root, folder));
    copyFileSync('.ci/run', join(root, '.ci/run'));
    const programs = {
      'bin/make': `case $1 in test) ${core};; test-extended) ${extended};; *) exit 9;; esac`,
      'bin/setpriv': '',
      'scripts/with-engine.sh': '"$@"',
    };
    for (const [path, text] of Object.entries(programs))
      writeFileSync(join(root, path), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
    const env = { PATH: `${root}/bin:${process.env['PATH']}` };
    const { stdout, status } = spawnSync('bash', [join(root, '.ci/run')], { env, encoding: 'utf8' });
    return `${stdout.trimEnd().split('\n').at(-1)}, exit ${status}`;
  } finally {
    rmSync(root, { recursive: true });
  }
}

const passes = 'echo 10 passed, 0 failed';
const fails = 'echo 1 passed, 1 failed; echo 7 passed, 2 failed; echo make: Error 1; exit 2';

test.each([
  ['both lanes pass', passes, passes, '20 passed, 0 failed, exit 0'],
  ['the first lane fails', fails, passes, '17 passed, 2 failed, exit 1'],
  ['the second lane fails', passes, fails, '17 passed, 2 failed, exit 1'],
  ['a lane crashes', 'exit 2', passes, '10 passed, 1 failed, exit 1'],
  ['a lane crashes after its summary', `${passes}; exit 2`, passes, '20 passed, 1 failed, exit 1'],
  ['a lane prints no summary', passes, 'true', '10 passed, 1 failed, exit 1'],
])('.ci/run prints the total when %s', (_, core, extended, expected) => {
  expect(ciRun(core, extended)).toBe(expected);
});
