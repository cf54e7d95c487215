/**
 * What takes too long for every change: `make test-long`, or one of its parts: `make test-long PART=search`. The real
 * cluster as root only. Its last line is `N passed, N failed`.
 */
import { parts } from './steps/long.ts';
import { runSteps } from './steps/run-steps.ts';

const [, , asked = ''] = process.argv;
const chosen = parts.filter(({ name }) => asked === '' || name === asked);
if (chosen.length === 0) throw new RangeError(`PART must be one of ${parts.map(({ name }) => name).join(', ')}`);

console.log('What `make test` does not cover:');
for (const { name, covers } of chosen) console.log(`  ${name.padEnd(12)}${covers}`);
console.log('');
process.exitCode = await runSteps(chosen.flatMap(({ steps }) => steps));
