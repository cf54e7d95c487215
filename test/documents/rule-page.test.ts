import { describe, expect, test } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { removalChecks } from '../../src/membership/checks/removal-checks.ts';
import { refusals } from '../membership/checks/rows.ts';
import { removalChecks as dropped } from '../simulation/planted/defects/removal-checks.ts';
import { scenarios } from '../simulation/scenarios/all.ts';
import { disruptionScenarios } from '../simulation/scenarios/disruptions/all.ts';
import { natsScenarios } from '../simulation/scenarios/nats/all.ts';
import { clausesOfPage, disruptionScenariosOfPage, situationsOfPage, storiesOfPage } from './rule-page.ts';

const told = new Set(scenarios.map(({ number }) => number));

test('docs/development/safety-rules.md has the checks of removal-checks.ts, in their order', () => {
  expect(clausesOfPage().map(({ name }) => name)).toEqual(removalChecks.map(([name]) => name));
});

describe.each(removalChecks.map(([clause]) => clause))('the entry in safety-rules.md for %s', (clause) => {
  const text = clausesOfPage().find(({ name }) => name === clause);

  test('names every outcome that its rows have, and no other', () => {
    expect(text?.outcomes.toSorted()).toEqual([...refusals(clause)].toSorted());
  });

  test('names the scenario that fails when the check is dropped (make planted)', () => {
    const planted = dropped.find(({ name }) => name.startsWith(`check ${clause} dropped`));
    expect(text?.stories).toContain(planted?.likely);
  });
});

test('every scenario that safety-rules.md names exists', () => {
  expect(storiesOfPage().filter((number) => !told.has(number))).toEqual([]);
});

test('safety-rules.md lists the simulated scenarios in order', () => {
  const situations = new Set(
    [...scenarios, ...disruptionScenarios, ...natsScenarios].map(({ number }) => String(Number.parseInt(number, 10))),
  );
  expect(situationsOfPage()).toEqual([...situations]);
});

test('every disruption scenario that docs/development/safety-rules.md names exists', () => {
  const named = disruptionScenariosOfPage();
  expect(named).not.toEqual([]);
  expect(disruptionScenarios.map(({ number }) => number)).toEqual(expect.arrayContaining([...named]));
});

// The alert fires for whatever keeps a dead voter for long: a reason that is meant to last needs an answer there, too.
test('the dead-voter runbook covers every reason for which a dead voter can stay', () => {
  const runbook = readFileSync(
    join(import.meta.dirname, '..', '..', 'docs', 'runbooks', 'dead-voter-stays.md'),
    'utf8',
  );
  const table = runbook.split('\n').filter((line) => line.startsWith('| `'));
  const answered = table.flatMap((row) => [...(row.split('|')[1] ?? '').matchAll(/\w+/g)].map(([reason]) => reason));
  expect(answered.toSorted()).toEqual(
    [...new Set([...refusals()].flatMap((refusal) => refusal.split(' ')[1] ?? []))].toSorted(),
  );
});
