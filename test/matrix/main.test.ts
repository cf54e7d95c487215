import { expect, test } from '@jest/globals';
import { spawnSync } from 'node:child_process';

import { selectParts } from '../../scripts/lanes/long.ts';
import type { Step } from '../../scripts/steps/step.ts';

/** Without a PATH there is no promtool, and nothing to download it with. */
function withoutPromtool(steps: readonly Step[]) {
  const { args = [] } = steps.find(({ name }) => name === 'failure matrix') ?? {};
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { env: { PATH: '' }, encoding: 'utf8' });
  return { status, output: stdout + stderr };
}

test('without promtool, the long lane fails with the reason', () => {
  expect(withoutPromtool(selectParts('matrix').flatMap(({ steps }) => steps))).toEqual({
    status: 1,
    output: expect.stringContaining('cannot run here: prometheus and promtool are not on the PATH'),
  });
});
