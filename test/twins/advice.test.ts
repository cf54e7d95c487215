import { expect, test } from '@jest/globals';

import type { Command } from '../../src/api/advice/command.ts';
import { describing, site } from '../api/advice/steps.ts';
import { firstAdvice, type Offer, offerOf, offersIn } from './advice.ts';

const scale: Command = { kind: 'ScaleStatefulSet', namespace: 'db', statefulSet: 'arc', replicas: 3 };
const line = 'kubectl scale statefulset/arc -n db --replicas=3';
const changing = (command: Command): Offer => offerOf({ command, risk: 'Changes' });

test('a step that only reads, undoes an override or does not use kubectl is not advice', () => {
  const offers = [
    offerOf(describing('a')),
    changing({ kind: 'RestoreGuard', ...site }),
    changing({ kind: 'RevertTemplate', statefulSet: 'arc' }),
    changing({ kind: 'PromoteEtcdLearner', member: '1' }),
  ];
  expect(firstAdvice([offers])).toBeUndefined();
  expect(firstAdvice([offers, [...offers, changing(scale)]])).toEqual({ kind: scale.kind, line, losesData: false });
});

test('advice includes the steps that complete it, with their risk, and confirms a restart', () => {
  const restart = changing({ kind: 'RestartAll', namespace: 'db', statefulSet: 'arc' });
  expect(firstAdvice([[restart, offerOf({ command: scale, risk: 'MayLoseData', isSequel: true }), restart]])).toEqual({
    kind: 'RestartAll',
    line: `kubectl raft restart sts/arc -n db --yes && ${line}`,
    losesData: true,
  });
});

test('every user confirms a replacement, and some confirm another prompt', () => {
  const replace = changing({ kind: 'ReplaceMember', ...site, pods: ['arc-1'] });
  expect(firstAdvice([[replace]])?.line).toBe('kubectl raft replace arc -n db --pod=arc-1 --yes');
  expect(firstAdvice([[changing(scale)]], { confirms: [scale.kind] })?.line).toBe(`${line} --yes`);
});

test('a refusal offers the known commands that it shows, in its order', () => {
  const known: readonly Command[] = [{ kind: 'Resume', ...site }, { ...scale, replicas: 2 }, scale];
  const refusal = `Not \`kubectl delete pod a\`, but \`${line}\` or \`kubectl raft resume arc -n db\`.`;
  expect(offersIn(refusal, known).map(({ kind }) => kind)).toEqual([scale.kind, 'Resume']);
});
