import { describe, expect, test } from '@jest/globals';

import type { StoppingCommand } from '../../../src/api/advice/command.ts';
import { plainShell } from '../../../src/api/advice/commands/builder.ts';
import { diagnosed, render, stepsIn } from '../../../src/api/advice/message.ts';
import { step, stoppingStep } from '../../../src/api/advice/step.ts';
import type { StopVerdict, Wording } from '../../../src/api/advice/step.ts';
import { detail, evidence, sentences, text } from '../../../src/api/advice/text.ts';
import { describing } from './steps.ts';

const quoted = evidence('pod arc-1', 'no space');

describe('a text', () => {
  test('without data is a plain string', () => expect(text`${'Pod'} ${1} of ${text`${3}`}.`).toBe('Pod 1 of 3.'));

  test('has the same parts however it was put together', () => {
    const parts = ['It said: ', quoted, '. Twice.'];
    expect(text`It said: ${quoted}. Twice.`).toEqual({ parts });
    expect(sentences(text`It ${text`said: ${quoted}`}.`, 'Twice.')).toEqual({ parts });
  });

  test('leaves no gap for an absent sentence', () => {
    expect(sentences(undefined, 'One.', false, '', 'Two.', undefined)).toBe('One. Two.');
    expect(sentences(false)).toBe('');
  });
});

describe('a rendered message', () => {
  test('shows evidence and details, but not its diagnosis', () =>
    expect(render(text`${diagnosed('PodNotRunning')}${detail('Down.')} It said: ${quoted}`)).toBe(
      'Down. It said: no space',
    ));

  test.each<[Partial<Wording>, string]>([
    [{}, 'Check `kubectl describe pod a -n db`.'],
    [{ form: 'parentheses' }, 'Check (kubectl describe pod a -n db).'],
    [{ form: 'bare', tail: '' }, 'Check kubectl describe pod a -n db'],
    [{ condition: 'If so', lead: 'see', tail: ' first.' }, 'If so, see `kubectl describe pod a -n db` first.'],
  ])('words a step with %j', (wording, expected) => expect(render(describing('a', wording))).toBe(expected));

  test('has only the words of a step without a command', () =>
    expect(render(step({ kind: 'RevertTemplate', statefulSet: 'arc' }, { lead: 'Revert it' }))).toBe('Revert it.'));

  test('builds its commands for the shell of the reader', () => {
    const kubectl: typeof plainShell.kubectl = (...words) => `${plainShell.kubectl(...words)} --context=a`;
    expect(render(describing('a'), { ...plainShell, kubectl })).toContain('-n db --context=a`');
  });
});

test('a command in words or in evidence is not a step', () => {
  const words = render(describing('a'));
  expect(stepsIn(sentences(words, evidence('pod a', words), describing('b')))).toEqual([describing('b')]);
});

test('a step has the risk of its kind, unless the situation raises it', () => {
  expect(describing('a').risk).toBe('Reads');
  expect(step({ kind: 'RevertTemplate', statefulSet: 'a' }, { lead: '' }, 'MayLoseQuorum').risk).toBe('MayLoseQuorum');
});

describe('a step that stops a pod', () => {
  const command: StoppingCommand = { kind: 'DeletePods', namespace: 'db', pods: ['a'], overrides: [] };
  const stopping = (loss?: string) => stoppingStep(command, { lead: 'Run' }, { loss } as StopVerdict);

  test('cannot be made without a verdict', () => {
    // @ts-expect-error -- only `stoppingStep` takes this kind
    expect(step(command, { lead: 'Run' }).part).toBe('step');
  });

  test('names what it loses', () => {
    expect(stopping().risk).toBe('MayLoseQuorum');
    expect(stopping('That erases it.').risk).toBe('MayLoseData');
    expect(render(stopping('That erases it.'))).toBe('Run `kubectl delete pod a -n db`. That erases it.');
  });
});
