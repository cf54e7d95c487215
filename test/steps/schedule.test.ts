import { expect, test } from '@jest/globals';
import { setImmediate as nextTurn } from 'node:timers/promises';

import { schedule } from '../../scripts/steps/schedule.ts';
import type { Step } from '../../scripts/steps/step.ts';

const step = (name: string, rest: Partial<Step> = {}): Step => ({ name, command: 'true', args: [], ...rest });

/** For each step in starting order, the steps that were running once it had started. */
async function overlaps(...steps: readonly Step[]): Promise<readonly string[]> {
  const running = new Set<string>();
  const seen: string[] = [];
  await schedule(steps, { cpuBound: 2, real: 3 }, async ({ name }) => {
    seen.push([...running.add(name)].join(''));
    await nextTurn();
    running.delete(name);
  });
  return seen;
}

test('real servers start only after every CPU-bound step, and each kind keeps its limit', async () => {
  const real = ['W', 'X', 'Y', 'Z'].map((name) => step(name, { real: true }));
  expect(await overlaps(...real, step('a'), step('b'), step('c'))).toEqual(['a', 'ab', 'bc', 'W', 'WX', 'WXY', 'XYZ']);
});

test('a step waits for its dependencies, but not for one that was not selected', async () => {
  expect(await overlaps(step('a', { after: ['b', 'unselected'] }), step('b'))).toEqual(['b', 'a']);
});

test('a CPU-bound step cannot depend on a step with real servers', async () => {
  await expect(overlaps(step('a', { after: ['X'] }), step('X', { real: true }))).rejects.toThrow('never start: a');
});
