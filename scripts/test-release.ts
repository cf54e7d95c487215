/**
 * `make test-release` runs the parts of the long lane that a release requires, and prints where each stands on this commit
 * of `src`. `PART=etcd` selects one. Parts that have passed are skipped.
 */
import { requiredParts, selectParts } from './lanes/long.ts';
import { lastAttempts, recordFile, runRemaining } from './lanes/record.ts';
import { runParts } from './lanes/run-parts.ts';

const selection = process.argv[2] ?? '';
const selected = selectParts(selection).flatMap((part) => (requiredParts.includes(part) ? part.name : []));
if (selected.length === 0) throw new RangeError(`A release does not require ${selection}. Use \`make test-long\`.`);

await runRemaining('.', selected, async (part) => (await runParts(selectParts(part))) === 0);

const last = lastAttempts('.');
console.log(`\nRequired parts, from ${recordFile}:`);
printRow('part', 'commit of src', 'minutes', 'result');
for (const { name } of requiredParts) {
  const { commit = '', minutes = '', result = 'not run' } = last.get(name) ?? {};
  printRow(name, commit, minutes, result);
}
process.exitCode = selected.every((part) => last.get(part)?.result === 'passed') ? 0 : 1;

function printRow(part: string, commit: string, minutes: string, result: string): void {
  console.log(`${part.padEnd(12)}${commit.padEnd(14)}${minutes.padStart(7)}  ${result}`);
}
