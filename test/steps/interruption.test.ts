import { expect, test } from '@jest/globals';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';

import { waitUntil } from '../testbed/wait-until.ts';

const steps = new URL('../../scripts/steps/step.ts', import.meta.url).href;
/** Two steps. The first prints its pid and would run for a minute. */
const program = `
  import { runStep } from '${steps}';
  const step = { name: 'waits', command: 'sh', args: ['-c', 'echo "pid $$"; exec sleep 60'], shown: /^pid/ };
  await runStep(step);
  await runStep({ ...step, name: 'follows' });`;

test.each([
  ['SIGTERM', 143],
  ['SIGINT', 130],
  ['SIGKILL', null],
] as const)('%s stops the running step and starts no other', async (signal, code) => {
  const child = spawn(process.execPath, ['--input-type=module', '--eval', program], {
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { PATH: process.env['PATH'] },
  });
  const exit = once(child, 'exit');
  const pids: number[] = [];
  for await (const line of createInterface(child.stdout)) {
    const pid = Number(/pid (?<pid>\d+)/.exec(line)?.groups?.['pid']);
    if (!pid) continue;
    pids.push(pid);
    child.kill(signal);
  }
  expect(await exit).toEqual([code, code === null ? signal : null]);
  expect(pids).toHaveLength(1);
  await waitUntil('the step to exit', { timeout: 5_000 }, () => !isRunning(pids[0] ?? 0));
});

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
