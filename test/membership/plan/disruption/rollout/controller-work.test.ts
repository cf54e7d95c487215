import { expect, test } from '@jest/globals';

import type { PodFacts, SetFacts } from '../../../../../src/membership/model/observation.ts';
import { unheldWork } from '../../../../../src/membership/plan/disruption/rollout/controller-work.ts';
import type { Veto } from '../../../../../src/membership/plan/disruption/rollout/controller-work.ts';

/** One letter for each pod from ordinal 0: `o`utdated or `n`ew, in upper case if Ready. `t` terminates, and `-` is missing. */
function work(pods: string, change: Partial<SetFacts> = {}, veto: Veto = {}): string {
  const set = { name: 'db', uid: 'set', replicas: 3, start: 0, partition: 0, rolling: 1, revision: 'n', ...change };
  const facts = Array.from(pods, (letter, ordinal): [string, PodFacts | 'absent'] => {
    const name = `db-${ordinal}`;
    const state = {
      revision: letter.toLowerCase(),
      ready: letter !== letter.toLowerCase(),
      terminating: letter === 't',
    };
    const pod = { name, uid: String(ordinal), ownerUid: letter === 'F' ? 'other' : 'set', ip: null, ...state };
    return [name, letter === '-' ? 'absent' : pod];
  });
  return unheldWork(set as SetFacts, { pods: new Map(facts) }, veto).join(' ');
}

test.each<[string, string, Partial<SetFacts>?]>([
  ['NNN', ''],
  ['OOO', '2'],
  ['OON', '1'],
  ['OOO', '2 1', { rolling: 2 }],
  ['oOO', ''],
  ['OOn', ''],
  ['OOO', '', { strategy: 'OnDelete', rolling: 0 }],
  ['OoO', '2 1 0', { strategy: 'Recreate' }],
  ['OOOO', '3'],
  ['OOOOt', ''],
  ['oOOO', ''],
  ['NNNF', ''],
  ['O--', 'db-1'],
  ['o--', ''],
  ['OOt', ''],
  ['NN-', ''],
])('with OrderedReady, pods %s leave the controller [%s] (%j)', (...[pods, expected, set]) =>
  expect(work(pods, set)).toBe(expected),
);

test.each<[string, string, Partial<SetFacts>?]>([
  ['NNN', ''],
  ['OOO', '2'],
  ['OOO', '2 1', { rolling: 2 }],
  ['OOOn', '2', { replicas: 4, rolling: 2 }],
  ['OOOOnn', '', { replicas: 6 }],
  ['OnO', '2'],
  ['OOOo', '3 2', { replicas: 4, rolling: 2 }],
  ['OOn', ''],
  ['oOn', '0'],
  ['OOo', '2'],
  ['OOo', '', { strategy: 'OnDelete', rolling: 0 }],
  ['nNNOt', '3'],
  ['O--', 'db-1 db-2'],
])('with Parallel, pods %s leave the controller [%s] (%j)', (...[pods, expected, set]) =>
  expect(work(pods, { isParallel: true, ...set })).toBe(expected),
);

test.each<[Veto, string]>([
  [{ heldPods: ['db-2'] }, ''],
  [{ heldPods: ['db-1'] }, '2'],
  [{ heldPods: ['db-2'], releasedPods: [{ name: 'db-2', uid: '2' }] }, '2'],
  [{ heldPods: ['db-2'], releasedPods: [{ name: 'db-2', uid: 'its predecessor' }] }, ''],
])('the veto %j leaves [%s]', (veto, expected) => expect(work('OOO', {}, veto)).toBe(expected));
