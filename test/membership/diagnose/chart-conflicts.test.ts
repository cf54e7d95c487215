import { expect, test } from '@jest/globals';

import { step } from '../../../src/api/advice/step.ts';
import type { Step } from '../../../src/api/advice/step.ts';
import { withChartWarnings } from '../../../src/membership/diagnose/chart-conflicts.ts';
import { cluster } from '../cluster.ts';

const site = { namespace: 'db', statefulSet: 'arc' };
const scale = step({ kind: 'ScaleStatefulSet', ...site, replicas: 3 }, { lead: 'Run' });
const strategy = step({ kind: 'UseRollingUpdate', ...site }, { lead: 'Run', tail: '!' });
const partition = step({ kind: 'SetPartition', ...site }, { lead: 'Run' });

function tailsOf(manager: string | undefined, ...steps: readonly Step[]) {
  const release = manager === undefined ? undefined : { manager, at: '2026-01-01T00:00:00Z', isOfSize: true };
  const facts = cluster().set('arc', { release }).observe();
  const finding = { source: 'Stalled', cause: 'Any', subjects: [], state: '', steps };
  return withChartWarnings(finding, facts).steps.map(({ tail }) => tail);
}

test('a step that changes a field of a Helm release warns of the next upgrade', () =>
  expect(tailsOf('helm', scale, strategy, partition)).toEqual([
    expect.stringMatching(/^\. If your chart sets the replicas,/),
    expect.stringMatching(/^! If your chart sets updateStrategy,/),
    undefined,
  ]));

test('the warning waits for the end of the sentence', () =>
  expect(tailsOf('helm', scale, { ...scale, isSequel: true })).toEqual([undefined, expect.stringContaining('helm')]));

test.each([undefined, 'argocd-controller'])('a StatefulSet of manager %s needs no warning', (manager) =>
  expect(tailsOf(manager, scale)).toEqual([undefined]),
);
