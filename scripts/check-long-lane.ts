/** Fails unless the required parts of the long lane passed on GitHub: `node scripts/check-long-lane.ts COMMIT`. Needs gh. */
import { execFileSync } from 'node:child_process';

import { requiredParts } from './lanes/gate.ts';
import { passedLongLane } from './release/long-lane.ts';

/** A run takes about 15 kB of a response. */
const maxBuffer = 16 * 1024 * 1024;

/** gh fills in the repository of the clone. */
function api(path: string): unknown {
  return JSON.parse(execFileSync('gh', ['api', `repos/{owner}/{repo}/${path}`], { encoding: 'utf8', maxBuffer }));
}

try {
  const names = requiredParts.map(({ name }) => name);
  console.log(
    `All ${names.length} required parts of the long lane passed: ${passedLongLane(api, process.argv[2] ?? '', names)}`,
  );
} catch (error) {
  console.error((error as Error).message);
  process.exitCode = 1;
}
