/**
 * `node test/simulation/told/main.ts`: what people and their tools are told in every story, against the files in `golden/`.
 * `ONLY=20` plays one row; `UPDATE_GOLDEN=1` writes the files anew: review them as a user. The last line is `N passed, N failed`.
 */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { buildKstatus } from '../../testbed/build/kstatus.ts';
import { scenarios } from '../scenarios/all.ts';
import { isAsked } from '../scenarios/scenario.ts';
import { eventsTold } from './events-told.ts';
import { removalsRetold, untold } from './log-told.ts';
import { seenByKstatus, seenOtherwise } from './seen-by-kstatus.ts';
import { listen } from './telling.ts';
import type { Telling } from './telling.ts';

const chosen = scenarios.filter(isAsked);
const isWhole = chosen.length === scenarios.length;
const isUpdate = process.env['UPDATE_GOLDEN'] === '1';
if (isUpdate && !isWhole) throw new Error('UPDATE_GOLDEN=1 writes whole files: leave ONLY out');

const program = await buildKstatus(console.log);
const tellings: Telling[] = [];
for (const scenario of chosen) tellings.push(await listen(scenario));

let passed = 0;
let failed = 0;
for (const telling of tellings) {
  const { scenario } = telling;
  const failures = [...telling.failures, ...untold(telling)];
  check(failures.length === 0, `${scenario.number}: ${scenario.title}\n  ${failures.join('\n  ')}`);
}
compare('kstatus', seenByKstatus(tellings, program));
if (isWhole) {
  const seenDifferently = withScriptOf('docs/guides/gitops.md', (script) => seenOtherwise(tellings, program, script));
  check(seenDifferently.length === 0, `docs/guides/gitops.md: Argo CD would see\n  ${seenDifferently.join('\n  ')}`);
}
compare('events', eventsTold(tellings));
compare('removals', removalsRetold(tellings));
if (failed > 0)
  console.log(
    '\nIf that is as it should be: `make told UPDATE_GOLDEN=1` writes the files anew, for you to review as a user.',
  );
console.log(`\n${passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;

/** Hands on a file with the Lua script that a page tells people to paste. */
function withScriptOf<T>(page: string, use: (file: string) => T): T {
  const script = /```lua\n(.*?)```/s.exec(readFileSync(page, 'utf8'))?.[1] ?? '';
  const folder = mkdtempSync(join(tmpdir(), 'raftcluster-operator-health-'));
  try {
    const file = join(folder, 'health.lua');
    writeFileSync(file, script);
    return use(file);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Section by section, so that a story that changed is named. */
function compare(name: string, told: string): void {
  const file = join(import.meta.dirname, 'golden', `${name}.txt`);
  if (isUpdate) writeFileSync(file, told);
  const expected = new Set(sectionsOf(existsSync(file) ? readFileSync(file, 'utf8') : ''));
  const sections = sectionsOf(told);
  for (const section of sections) check(expected.has(section), `golden/${name}.txt does not say:\n## ${section}`);
  if (isWhole)
    check(
      expected.size === sections.length,
      `golden/${name}.txt tells ${expected.size} stories, not ${sections.length}`,
    );
}

function sectionsOf(text: string): readonly string[] {
  return text
    .split(/^## /m)
    .slice(1)
    .map((section) => section.trim());
}

function check(holds: boolean, otherwise: string): void {
  if (holds) passed += 1;
  else {
    failed += 1;
    console.log(`FAILED ${otherwise}`);
  }
}
