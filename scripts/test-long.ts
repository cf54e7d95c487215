/** Runs the long lane (`make test-long`), or one part of it (`PART=search`). The last line is `N passed, N failed`. */
import { selectParts } from './lanes/long.ts';
import { runParts } from './lanes/run-parts.ts';

process.exitCode = await runParts(selectParts(process.argv[2] ?? ''), process.argv[3]);
