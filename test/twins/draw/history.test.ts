import { expect, test } from '@jest/globals';

import type { History, Step } from '../history.ts';
import { drawHistory } from './history.ts';

const histories = Array.from({ length: 1000 }, (_, index) => drawHistory(index + 1));

const crashes = (step: Step) => step.do === 'release' && step.template === 'crashing';
const is = (kind: Step['do']) => (step: Step) => step.do === kind;

/** Whether the history has such steps in this order, each in a later second. */
function has(steps: readonly Step[], ...[first, ...rest]: readonly ((step: Step) => boolean)[]): boolean {
  if (!first) return true;
  const found = steps.find(first);
  const later = steps.filter(({ at }) => at > (found?.at ?? Infinity));
  return found !== undefined && has(later, ...rest);
}

test.each<[shape: string, atLeast: number, (history: History) => boolean]>([
  ['five replicas', 300, ({ setup }) => setup.replicas === 5],
  ["a kubelet's backoff", 700, ({ setup }) => setup.backoff === 'kubelet'],
  ['an operator restart', 30, ({ steps }) => steps.some(is('restartOperator'))],
  ['a late annotation', 60, ({ steps }) => has(steps, is('release'), is('annotate'))],
  ['a suspension beside a crashing template', 60, ({ steps }) => has(steps, crashes, is('suspend'))],
  ['a suspension that ends', 50, ({ steps }) => has(steps, is('suspend'), is('resume'))],
  ['a scale after a crashing template', 10, ({ steps }) => has(steps, crashes, is('scale'))],
  [
    'five replicas, a crashing template, a drain and then a failure',
    10,
    ({ setup, steps }) => setup.replicas === 5 && has(steps, crashes, is('drain'), is('fail')),
  ],
])('1000 seeds draw %s at least %i times', (_, atLeast, matches) => {
  expect(histories.filter(matches).length).toBeGreaterThanOrEqual(atLeast);
});
