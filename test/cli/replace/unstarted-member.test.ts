import { expect, test } from '@jest/globals';

import { planFor } from '../../../src/cli/replace/plan/plan.ts';
import { readSubject } from '../../../src/cli/replace/read/subject.ts';
import { inspectTarget } from '../../../src/cli/replace/read/target.ts';
import { etcd, statefulSet } from './fake-etcd.ts';

test.each([
  ['a voter is removed, because the start script adds its own', 'adds', false, 'b'],
  ['a learner stays', 'adds', true, undefined],
  ['a voter stays for a fixed peer list', 'fixed', false, undefined],
] as const)('of the members that were added and never started, %s', async (_, start, isLearner, removal) => {
  const { session } = await etcd({ start, down: [1], members: { 1: { name: undefined, clientURLs: [], isLearner } } });
  const inspection = await inspectTarget(session, statefulSet, {});
  const subject = await readSubject(session, inspection, 'db-1', { store: [], pods: ['db-1'], scriptJoins: false });
  expect(subject.members).toMatchObject([{ neverRan: true }]);
  expect(planFor(subject)).toMatchObject({ procedure: { removal } });
});
