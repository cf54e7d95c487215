/**
 * Checks the documentation: every `make` target that it names exists, every link and anchor resolves, every shell block
 * parses, and a test runs the commands of every user page (test/documents/page-tests.ts).
 */
import { spawnSync } from 'node:child_process';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { anchorsOf, blocksOf, pages as usersPages } from '../test/documents/pages.ts';
import { exampleTests, notRun, pageTests } from '../test/documents/page-tests.ts';

const targets = new Set([...readFileSync('Makefile', 'utf8').matchAll(/^([a-z0-9-]+):/gm)].map(([, name]) => name));
const pages = globSync(['*.md', 'docs/**/*.md', 'test/**/*.md']);
const errors = pages.flatMap((page) => {
  const text = readFileSync(page, 'utf8');
  return [
    ...[...code(text).matchAll(/\bmake ([a-z][a-z0-9-]*)/g)]
      .filter(([, target]) => !targets.has(target))
      .map(([command]) => `${page}: there is no \`${command}\``),
    ...[...text.matchAll(/\]\((?!https?:|#)([^)#]+)/g)]
      .filter(([, link = '']) => !existsSync(join(dirname(page), link)))
      .map(([, link]) => `${page}: there is no ${link}`),
    ...[...text.matchAll(/\]\((?!https?:)([^)#]*\.md)?#([^)]+)\)/g)]
      .filter(([, link = '', anchor = '']) => !headings(link === '' ? page : join(dirname(page), link)).has(anchor))
      .map(([, link = '', anchor]) => `${page}: there is no heading ${link}#${anchor}`),
    ...shellBlocks(text).flatMap((block) => {
      const { status, stderr } = spawnSync('sh', ['-n'], { input: block, encoding: 'utf8' });
      return status === 0 ? [] : [`${page}: shell syntax error in ${block}${stderr}`];
    }),
  ];
});
errors.push(...untestedPages(), ...deadCitations());
console.log(errors.length === 0 ? `${pages.length} pages checked: all commands and links exist` : errors.join('\n'));
process.exitCode = errors.length === 0 ? 0 : 1;

/** Messages, CRD descriptions, manifests and comments cite pages by their path. */
function deadCitations(): readonly string[] {
  return globSync(['{bench,charts,config,scripts,src,test}/**/*.{ts,yaml,tpl,txt}', 'Dockerfile', 'Makefile']).flatMap(
    (file) =>
      [...readFileSync(file, 'utf8').matchAll(/(?<![\w/])(docs\/[\w/-]+\.md)(?:#([\w-]+))?/g)]
        .filter(([, page = '', anchor]) => !existsSync(page) || (anchor !== undefined && !headings(page).has(anchor)))
        .map(([citation]) => `${file}: there is no ${citation}`),
  );
}

/** The contents of code spans and shell blocks. */
function code(text: string): string {
  return [...text.matchAll(/^ *```sh\n(.*?)^ *```|`([^`\n]+)`/gms)].map(([, block, span]) => block ?? span).join('\n');
}

function shellBlocks(text: string): readonly string[] {
  return [...text.matchAll(/^ *```sh\n(.*?)^ *```/gms)].map(([, block = '']) => block);
}

/** The anchors of a page. Empty if the page does not exist. */
function headings(page: string): ReadonlySet<string> {
  if (!existsSync(page)) return new Set();
  return new Set(anchorsOf(readFileSync(page, 'utf8')));
}

/** Reports pages whose commands no test runs, and stale exceptions. */
function untestedPages(): readonly string[] {
  const withCommands = usersPages().filter((page) => blocksOf(page).some(({ language }) => language === 'sh'));
  const lines = withCommands.flatMap((page) => blocksOf(page).flatMap(({ text }) => text.split('\n')));
  return [
    ...withCommands
      .filter((page) => !isTested(page, pageTests))
      .map((page) => `${page}: test/documents/page-tests.ts names no test that runs its commands`),
    ...usersPages()
      .filter((page) => blocksOf(page).some(({ language }) => language === 'console') && !isTested(page, exampleTests))
      .map((page) => `${page}: test/documents/page-tests.ts names no test that compares its examples`),
    ...Object.keys(pageTests)
      .filter((page) => !withCommands.includes(page))
      .map((page) => `test/documents/page-tests.ts: ${page} has no commands`),
    ...notRun
      .filter(({ line }) => !lines.some((text) => line.test(text)))
      .map(({ line }) => `test/documents/page-tests.ts: no page has a line like ${line}`),
  ];
}

/** Whether the test that should run a page's commands exists and names the page. */
function isTested(page: string, tests: typeof pageTests): boolean {
  const runner = tests[page];
  return runner !== undefined && existsSync(runner) && readFileSync(runner, 'utf8').includes(page);
}
