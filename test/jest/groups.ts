/** Divides the unit tests among the lanes. A new file is in `make test` unless a list here says otherwise. */
import { globSync } from 'node:fs';
import { join } from 'node:path';

/** Each takes ten seconds or more, or measures the heap of its process. */
const slowFiles = [
  'advice/(foreign-text|paste|released|wording)',
  'cli/replace/interruptions',
  'controller/cache/retained-memory',
  'documents/failing-commands',
  'simulation/search/regressions',
];

/** These test the build, the lanes and the test beds, and may need Linux, git or GNU programs. */
const toolFolders = ['cluster', 'demo', 'matrix', 'release', 'scenarios', 'steps', 'testbed', 'twins'];

/** A regular expression for the files that the extended lane runs, each in its own sandbox. */
export const extendedFiles = `test/(${slowFiles.join('|')}|(${toolFolders.join('|')})/.*)\\.test\\.ts$`;

/** `covered` must cover every branch of the code that decides and sends removals. */
export type Group = 'covered' | 'others';

/** The files that share a sandbox in `make test`. */
export function filesOf(group: string | undefined): readonly string[] {
  const files = globSync('test/**/*.test.ts', { cwd: join(import.meta.dirname, '../..'), exclude: ['test/e2e'] });
  return files.filter((file) => !new RegExp(extendedFiles).test(file) && groupOf(file) === group).toSorted();
}

function groupOf(file: string): Group {
  return /^test\/(membership|stores|controller)\//.test(file) ? 'covered' : 'others';
}
