import { expect, test } from '@jest/globals';

import { findingOf, restoreFinding } from '../../../src/api/advice/finding.ts';
import type { Finding } from '../../../src/api/advice/finding.ts';
import { diagnosed } from '../../../src/api/advice/message.ts';
import type { Message } from '../../../src/api/advice/message.ts';
import { detail, evidence, fromParts, text } from '../../../src/api/advice/text.ts';
import { customResourceDefinition } from '../../../src/api/crd.ts';
import { limits } from '../../../src/api/limits.ts';
import { findingsField } from '../../../src/membership/status/findings.ts';
import { describing, site } from '../../api/advice/steps.ts';
import { misfits } from '../../api/released/misfits.ts';
import type { StoredSchema } from '../../api/released/misfits.ts';

const [schema] = customResourceDefinition().spec.versions.map(({ schema: { openAPIV3Schema } }) => openAPIV3Schema);

function finding(message: Message, subjects: readonly string[] = ['arc-1']): Finding {
  return findingOf({ source: 'Member', cause: 'InRange', subjects }, message);
}

/** Through a status that the API server would store unchanged. */
function readBack(...findings: readonly Finding[]): readonly Finding[] {
  const status = findingsField(findings);
  expect(misfits(schema?.properties.status as StoredSchema, status, 'status')).toEqual([]);
  expect(JSON.parse(JSON.stringify(status))).toStrictEqual(status);
  return (status.findings ?? []).map((stored) => restoreFinding(stored, site));
}

test('no findings give no field', () => expect(findingsField([])).toStrictEqual({}));

test('a finding is read back with its evidence, details and steps', () => {
  const first = describing('arc-1', { condition: 'If it hangs', tail: '. Mind the disk.' });
  const second = describing('arc-2', { isSequel: true });
  const whole = finding(text`${detail('Down.')} It said: ${evidence('pod arc-1', 'no space')}.${first}${second}`);
  expect(readBack(whole)).toEqual([whole]);
});

test('a finding without subjects or steps is read back with its cause, and why it has no step', () =>
  expect(readBack(finding(text`${diagnosed('PodNotRunning', [], 'None is safe.')}Down.`, []))).toEqual([
    { source: 'Member', cause: 'PodNotRunning', subjects: [], state: 'Down.', steps: [], noStep: 'None is safe.' },
  ]));

test('only words are stored as a state', () =>
  expect(readBack({ ...finding(''), state: text`${diagnosed('PodNotRunning')}Down.` })).toEqual([finding('Down.')]));

test('a step does not store its namespace', () =>
  expect(findingsField([finding(text`${describing('arc-1')}`)]).findings?.[0]?.steps).toEqual([
    { kind: 'DescribePod', risk: 'Reads', lead: 'Check', pods: ['arc-1'] },
  ]));

test('an invalid name costs a finding its steps, and not the status', () =>
  expect(readBack(finding(text`Down.${describing('arc-1')}${describing('--all')}`))).toMatchObject([
    { state: 'Down.', steps: [] },
  ]));

test('an invalid finding is left out', () =>
  expect(readBack({ ...finding('First.'), cause: 'not a word' }, finding('Second.'))).toEqual([finding('Second.')]));

test('every list and text is cut to its limit', () => {
  const long = 'x'.repeat(2 * limits.text);
  const many = <Each>(each: (name: string) => Each) => Array.from({ length: 100 }, (_, index) => each(`a-${index}`));
  const state = many(() => [long, evidence('pod', long), detail(long)]).flat();
  const steps = many((pod) => describing(pod, { lead: long, tail: long }));
  const huge = finding(fromParts([...state, ...steps]), many(String));
  const found = readBack(...many(() => huge));
  expect([found.length, found[0]?.subjects.length, found[0]?.steps.length]).toEqual([
    limits.findings,
    limits.members,
    limits.findingParts,
  ]);
});
