import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

import { expect, test } from '@jest/globals';

/** Runs in a child process, because pino writes to the real stdout. */
async function lines(statements: string): Promise<readonly Record<string, unknown>[]> {
  const code = `
    import { createLog } from './src/telemetry/log.ts';
    import { KubeError } from './src/kube/kube-error.ts';
    ${statements}
  `;
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', code]);
  expect(stdout.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\p{Cf}]/u);
  return stdout
    .trim()
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line) as Record<string, unknown>);
}

test('prints one JSON object per line with the level name, time, fields and message', async () => {
  const [line, ...others] = await lines("createLog('info').info({ raftCluster: 'store/arc' }, 'Leading');");
  expect(line).toEqual({ level: 'info', time: expect.stringMatching(/Z$/), raftCluster: 'store/arc', msg: 'Leading' });
  expect(others).toEqual([]);
});

test('escapes control and format characters, without losing them', async () => {
  const text = '\x1B[2J \x7F \x9B \u202E \u{E0041} é';
  const [line] = await lines(`createLog('info').info({ text: ${JSON.stringify(text)} }, ${JSON.stringify(text)});`);
  expect(line).toMatchObject({ text, msg: text });
});

test('prints nothing below its level', async () => {
  const printed = await lines(
    "const log = createLog('warn'); log.info({}, 'no'); log.debug({}, 'no'); log.error({}, 'yes');",
  );
  expect(printed.map(({ msg }) => msg)).toEqual(['yes']);
});

test('prints an error with its kind, message and stack', async () => {
  const [line] = await lines("createLog('info').error({ error: new KubeError('timeout', 'late') }, 'A defect');");
  expect(line?.['error']).toMatchObject({
    type: 'KubeError',
    message: 'late',
    code: 'timeout',
    stack: expect.any(String),
  });
});
