import { expect, test } from '@jest/globals';

import { differences } from './phases.ts';
import { readRecordings } from './recordings.ts';

const recordings = Map.groupBy(readRecordings(), (each) => each.case);
const of = (name: string) => recordings.get(name) ?? [];

test('a run that lacks only brief phases agrees', () =>
  expect(differences(of('crash-loop'), of('crash-loop').slice(2))).toEqual([]));

test('a kubelet that reports another reason is noticed in both directions', () =>
  expect(differences(of('crash-loop'), of('exit-0-loop'))).toEqual(
    expect.arrayContaining([
      'no longer reported: etcd waiting CrashLoopBackOff after Error',
      'newly reported: etcd waiting CrashLoopBackOff after Completed',
    ]),
  ));
