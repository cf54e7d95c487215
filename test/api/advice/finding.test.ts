import { describe, expect, test } from '@jest/globals';

import { evidenceOf, findingOf, restoreFinding } from '../../../src/api/advice/finding.ts';
import type { Finding } from '../../../src/api/advice/finding.ts';
import { diagnosed, render } from '../../../src/api/advice/message.ts';
import { nextStep, ranked } from '../../../src/api/advice/ranking.ts';
import { step } from '../../../src/api/advice/step.ts';
import type { Step } from '../../../src/api/advice/step.ts';
import { evidence, sentences, text } from '../../../src/api/advice/text.ts';
import type { StoredFinding } from '../../../src/api/status-findings.ts';
import { describing, site } from './steps.ts';

const about = { source: 'Member', cause: 'InRange', subjects: ['a'] };
const commandsOf = (steps: readonly Step[] = []) => steps.map(({ command }) => command);

describe('the finding of a message', () => {
  test('has the words before the first step as its state, with their evidence', () => {
    const quoted = evidence('pod a', 'no space');
    const finding = findingOf(about, text`It said: ${quoted}. ${describing('a')}`);
    expect([render(finding.state).trim(), evidenceOf(finding)]).toEqual(['It said: no space.', [quoted]]);
  });

  test('keeps a warning with the step before it', () => {
    const { steps } = findingOf(about, sentences('Down.', describing('a'), 'Mind the disk.', describing('b')));
    expect(steps.map(({ tail = '.' }) => tail)).toEqual(['. Mind the disk.', '.']);
  });

  test('has no step that is only for users without the plugin', () => {
    const { steps } = findingOf(about, sentences(describing('a'), describing('b', { isWithoutPlugin: true })));
    expect(commandsOf(steps)).toEqual([describing('a').command]);
  });

  test('takes the cause of its first diagnosis, and adds the subjects', () => {
    const message = text`${diagnosed('PodNotRunning', ['a', 'b'])}${diagnosed('QuorumLost', ['c'])}`;
    expect(findingOf(about, message)).toMatchObject({ cause: 'PodNotRunning', subjects: ['a', 'b'] });
    expect(findingOf(about, 'Down.')).toMatchObject({ ...about, state: 'Down.', steps: [] });
  });

  test('says why there is no step only if there is none', () => {
    const diagnosis = diagnosed('PodNotRunning', [], 'None is safe.');
    expect(findingOf(about, text`${diagnosis}`).noStep).toBe('None is safe.');
    expect(findingOf(about, text`${diagnosis}${describing('a')}`).noStep).toBeUndefined();
  });
});

describe('a finding from a status', () => {
  type StoredStep = NonNullable<StoredFinding['steps']>[number];
  const valid: StoredStep = { kind: 'DescribePod', risk: 'Reads', lead: 'Check', pods: ['a'] };
  const restored = (...steps: StoredStep[]) =>
    commandsOf(restoreFinding({ source: 'Member', cause: 'InRange', state: [], steps }, site).steps);

  test.each<[string, Partial<StoredStep>]>([
    ['an unknown kind', { kind: 'FromTheFuture' }],
    ['a property of every object as its kind', { kind: 'constructor' }],
    ['a kind that only the plugin makes', { kind: 'ListReasons' }],
    ['a name that is a flag', { pods: ['--all'] }],
    ['a name with shell syntax', { pods: ['a;b'] }],
    ['no pod', { pods: [] }],
    ['a missing name', { kind: 'DescribeStatefulSet' }],
  ])('drops a step with %s, and those after it', (_, change) =>
    expect(restored(valid, { ...valid, ...change }, valid)).toEqual([describing('a').command]),
  );

  test('acts only in its own namespace, and on the names of its kind', () =>
    expect(restored({ ...valid, namespace: 'kube-system', replicas: 0 } as StoredStep)).toEqual([
      describing('a').command,
    ]));
});

describe('the ranking', () => {
  const finding = (source: string, ...steps: Step[]): Finding => ({ ...about, source, state: '', steps });

  test('puts quorum before members and the guard, and an unknown source last', () => {
    const sources = ['Status', 'QuorumLost', 'StoreAlarm', 'QuorumUnknown', 'Member', 'DisruptionGuard', 'New'];
    expect(ranked(sources.toReversed().map((source) => finding(source))).map(({ source }) => source)).toEqual(sources);
  });

  test('keeps the order of equals', () => {
    const equals = ['b', 'a'].map((pod) => finding('Member', describing(pod)));
    expect(ranked(equals)).toEqual(equals);
  });

  test('takes the next step from the most important finding that has one', () => {
    const member = finding('Member', describing('a'), describing('b'));
    const next = nextStep([finding('DisruptionGuard', describing('c')), member, finding('QuorumLost')]);
    expect(next).toMatchObject({ finding: member, steps: [describing('a')] });
  });

  test('includes the steps that complete the next one', () => {
    const both = [describing('a'), describing('b', { isSequel: true })];
    expect(nextStep([finding('Member', ...both)])?.steps).toEqual(both);
    expect(nextStep([finding('Member', ...both, describing('c'), ...both)])?.steps).toEqual(both);
  });

  test('looks at a pod only if no finding has another command', () => {
    const look = finding('QuorumLost', step({ kind: 'LookAtPod', namespace: 'db', pods: ['a'] }, { lead: 'Run' }));
    const member = finding('Member', describing('b'));
    expect([nextStep([look, member])?.finding, nextStep([look])?.finding]).toEqual([member, look]);
  });

  test('has no next step if no finding has one', () => expect(nextStep([finding('QuorumLost')])).toBeUndefined());
});
