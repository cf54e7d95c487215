/**
 * `make test-list` prints the steps of every lane with their commands. `--check` fails if a test is in no lane, and `--parts`
 * prints the names of the long lane's parts as JSON, for the workflow's matrix.
 */
import { parseArgs } from 'node:util';

import { core } from './lanes/core.ts';
import { notRunBy, testFiles } from './lanes/coverage.ts';
import { extended } from './lanes/extended.ts';
import { parts } from './lanes/long.ts';
import { commandLine } from './steps/step.ts';

const { values } = parseArgs({ options: { check: { type: 'boolean' }, parts: { type: 'boolean' } } });
const lanes = [
  { command: 'make test', steps: core },
  { command: 'make test-extended', steps: extended(true) },
  ...parts.map(({ name, steps }) => ({ command: `make test-long PART=${name}`, steps })),
];

if (values.parts) {
  console.log(JSON.stringify(parts.map(({ name }) => name)));
} else if (values.check) {
  const files = testFiles();
  const missing = notRunBy(
    lanes.flatMap(({ steps }) => steps),
    files,
  );
  for (const file of missing) console.log(`Error: ${file} is in no lane. Add a step for it in scripts/lanes.`);
  console.log(`${files.length - missing.length} of ${files.length} test files are in a lane`);
  process.exitCode = missing.length === 0 ? 0 : 1;
} else {
  for (const { command, steps } of lanes) {
    console.log(command);
    for (const step of steps) console.log(`  ${step.name}\n      ${commandLine(step)}`);
  }
}
