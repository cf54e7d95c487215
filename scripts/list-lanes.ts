/**
 * `make test-list` prints the steps of every lane with their commands. `--check` fails if a test is in no lane, and
 * `--parts=PART` prints the names of the selected parts of the long lane as JSON, for the workflow's matrix.
 */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';

import { core } from './lanes/core.ts';
import { notRunBy, scenarioGroupsNotRunBy, scenariosOfNoStore, testFiles } from './lanes/coverage.ts';
import { extended } from './lanes/extended.ts';
import { requiredParts } from './lanes/gate.ts';
import { parts, selectParts } from './lanes/long.ts';
import { commandLine } from './steps/step.ts';

const { values } = parseArgs({ options: { check: { type: 'boolean' }, parts: { type: 'string' } } });
const lanes = [
  { command: 'make test', steps: core },
  { command: 'make test-extended', steps: extended(true) },
  ...parts.map((part) => ({
    command: `make test-long PART=${part.name}${requiredParts.includes(part) ? '' : '  # not required for a release'}`,
    steps: part.steps,
  })),
];

if (values.parts !== undefined) {
  console.log(JSON.stringify(selectParts(values.parts).map(({ name }) => name)));
} else if (values.check) {
  const [steps, files] = [lanes.flatMap((lane) => lane.steps), testFiles()];
  const groups = scenarioGroupsNotRunBy(steps).map((command) => `the scenario group of \`${command}\``);
  const missing = [...notRunBy(steps, files), ...groups];
  for (const test of missing) console.log(`Error: ${test} is in no lane. Add a step for it in scripts/lanes.`);
  const unnamed = scenariosOfNoStore(readFileSync('test/e2e/scenarios/catalog.ts', 'utf8'));
  for (const name of unnamed) console.log(`Error: the scenario ${name} is in no lane. Name it in test/e2e/stores.ts.`);
  const isComplete = missing.length + unnamed.length === 0;
  if (isComplete) console.log(`All ${files.length} test files and all scenario groups are in a lane`);
  process.exitCode = isComplete ? 0 : 1;
} else {
  for (const { command, steps } of lanes) {
    console.log(command);
    for (const step of steps) console.log(`  ${step.name}\n      ${commandLine(step)}`);
  }
}
