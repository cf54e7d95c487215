import { expect, test } from '@jest/globals';

import { differences } from './phases.ts';
import { readRecordings } from './recordings.ts';

const committed = readRecordings();
const of = (name: string) => committed.filter((each) => each.case === name);

test('a run that lacks only brief phases agrees', () =>
  expect(differences('crash-loop', of('crash-loop').slice(2), committed)).toEqual([]));

test('a kubelet that reports another reason is noticed in both directions', () => {
  const renamed = JSON.stringify(of('crash-loop')).replaceAll('CrashLoopBackOff', 'RestartBackOff');
  expect(differences('crash-loop', JSON.parse(renamed) as typeof committed, committed)).toEqual([
    'no longer reported: waiting CrashLoopBackOff after Error',
    'newly reported: waiting RestartBackOff after Error',
  ]);
});
