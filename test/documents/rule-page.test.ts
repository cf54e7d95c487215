import { describe, expect, test } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { removalChecks } from '../../src/membership/checks/removal-checks.ts';
import { removeLiveMemberChecks } from '../../src/membership/plan/actions/remove-live-member.ts';
import { refusals } from '../membership/checks/rows.ts';
import { removalChecks as dropped } from '../simulation/planted/defects/removal-checks.ts';
import { timedScenarios } from '../simulation/scenarios/catalog.ts';
import { scenarios } from '../simulation/scenarios/all.ts';
import { disruptionScenarios } from '../simulation/scenarios/disruptions/all.ts';
import { natsScenarios } from '../simulation/scenarios/nats/all.ts';
import {
  checksOfPage,
  disruptionScenariosOfPage,
  liveRemovalChecksOfPage,
  scenarioTable,
  citedScenarios,
} from './rule-page.ts';

const simulated = new Set([...scenarios, ...timedScenarios].map(({ number }) => number));

test('docs/development/safety-rules.md has the checks of removal-checks.ts, in their order', () => {
  expect(checksOfPage().map(({ name }) => name)).toEqual(removalChecks.map(([name]) => name));
});

describe.each(removalChecks.map(([check]) => check))('the entry in safety-rules.md for %s', (check) => {
  const text = checksOfPage().find(({ name }) => name === check);

  test('names every outcome that its rows have, and no other', () => {
    expect(text?.outcomes.toSorted()).toEqual([...refusals(check)].toSorted());
  });

  test('names the scenario that fails when the check is dropped (make planted)', () => {
    const planted = dropped.find(({ name }) => name.startsWith(`check ${check} dropped`));
    expect(text?.scenarios).toContain(planted?.likely);
  });
});

test('every scenario that safety-rules.md names exists', () => {
  expect(citedScenarios().filter((number) => !simulated.has(number))).toEqual([]);
});

test('the checks that the rules name for the removal of a live member apply to it', () => {
  const named = liveRemovalChecksOfPage();
  expect(named).not.toEqual([]);
  expect(removeLiveMemberChecks.map(([name]) => name)).toEqual(expect.arrayContaining([...named]));
});

test('scenario-table.md lists the simulated scenarios in order', () => {
  const numbers = new Set(
    [...scenarios, ...disruptionScenarios, ...natsScenarios, ...timedScenarios].map(({ number }) =>
      String(Number.parseInt(number, 10)),
    ),
  );
  expect(scenarioTable()).toEqual([...numbers].toSorted((a, b) => Number(a) - Number(b)));
});

test('every disruption scenario that the limits and hazards name exists', () => {
  const named = disruptionScenariosOfPage();
  expect(named).not.toEqual([]);
  expect([...disruptionScenarios, ...natsScenarios].map(({ number }) => number)).toEqual(
    expect.arrayContaining([...named]),
  );
});

// The alert fires for any reason that keeps a dead voter, so the runbook must also cover the intentional ones.
test('the dead-voter runbook covers every reason for which a dead voter can stay', () => {
  const runbook = readFileSync(
    join(import.meta.dirname, '..', '..', 'docs', 'runbooks', 'dead-voter-stays.md'),
    'utf8',
  );
  const table = runbook.split('\n').filter((line) => line.startsWith('| `'));
  const covered = table.flatMap((row) => [...(row.split('|')[1] ?? '').matchAll(/\w+/g)].map(([reason]) => reason));
  expect(covered.toSorted()).toEqual(
    [...new Set([...refusals()].flatMap((refusal) => refusal.split(' ')[1] ?? []))].toSorted(),
  );
});
