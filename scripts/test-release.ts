/**
 * `make test-release` runs the parts of the release gate that have not passed for this version, and prints where each
 * stands. `PART=etcd` runs that part, even if it has passed.
 */
import { requiredParts } from './lanes/gate.ts';
import { selectParts } from './lanes/long.ts';
import { lastAttempts, recordFile, remaining, runAndRecord, sourceCommit } from './lanes/record.ts';
import { runParts } from './lanes/run-parts.ts';

const selection = process.argv[2] ?? '';
const selected = selectParts(selection).flatMap((part) => (requiredParts.includes(part) ? part.name : []));
if (selected.length === 0) throw new RangeError(`A release does not require ${selection}. Use \`make test-long\`.`);

const due = selected.includes(selection) ? selected : remaining('.', selected);
await runAndRecord('.', due, async (part) => (await runParts(selectParts(part))) === 0);

const [last, current] = [lastAttempts('.'), sourceCommit('.')];
console.log(`\nRequired parts, from ${recordFile}:`);
printRow('part', 'commit of src', 'minutes', 'result');
for (const { name } of requiredParts) {
  const { commit = '', minutes = '', result = 'not run' } = last.get(name) ?? {};
  printRow(name, commit, minutes, ['', current].includes(commit) ? result : `${result}, and src has changed since`);
}
process.exitCode = remaining('.', selected).length === 0 ? 0 : 1;

function printRow(part: string, commit: string, minutes: string, result: string): void {
  console.log(`${part.padEnd(12)}${commit.padEnd(14)}${minutes.padStart(7)}  ${result}`);
}
