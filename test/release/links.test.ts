import { expect, test } from '@jest/globals';
import { spawnSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';

import manifest from '../../package.json' with { type: 'json' };
import { currentFilesUrl, repositoryUrl, withLinks } from '../../scripts/bundle/links.ts';
import { withAbsoluteLinks } from '../../scripts/release/markdown-links.ts';
import { withPaths } from '../../src/api/links.ts';

const repository = 'https://git.example/team/operator';
const filesUrl = `${repository}/blob/v1.2.3/`;
const commit = '0123456789abcdef0123456789abcdef01234567';

test.each([
  [repository, repository],
  [`${repository}.git/`, repository],
  ['https://user:secret@git.example/team/operator.git', repository],
  ['https://secret@git.example/team/operator', repository],
  ['https://user:se@cret@git.example/team/operator', repository],
  [`${repository}?token=secret#secret`, repository],
  ['git@git.example:team/operator.git', repository],
  ['ssh://git:secret@git.example:2222/team/operator.git', repository],
  ['http://git.example:3000/group/team/operator', 'http://git.example:3000/group/team/operator'],
  ['', undefined],
])('the remote %s has the web address %s', (remote, expected) => {
  expect(repositoryUrl(remote)).toBe(expected);
});

test.each([
  'https://user:se/cret@git.example/team/operator',
  'https://secret/secret@git.example/team/operator',
  'https://user:1234/secret#@git.example/team/operator',
  "https://git.example/team/o'perator",
  'https://git.example',
  'file:///srv/operator',
  '/srv/operator',
  'team/operator',
])('refuses the remote %s without quoting it', (remote) => {
  expect(() => repositoryUrl(remote)).toThrow(/^SOURCE must be the URL of a repository, such as [^ ]+NAME$/);
});

test.each([
  ['a release links to its tag', { SOURCE: repository, TAG: `v${manifest.version}` }, commit, `v${manifest.version}`],
  ['another build links to its commit', { SOURCE: repository }, commit, commit],
  ['a changed checkout links to its commit', { SOURCE: repository }, `${commit}-dirty`, commit],
  ['a TAG that is not the version is ignored', { SOURCE: repository, TAG: 'latest' }, commit, commit],
  ['a build without a commit has no links', { SOURCE: repository }, '', undefined],
  ['a build without a repository has no links', { TAG: `v${manifest.version}` }, commit, undefined],
])('%s', (_, env, built, ref) => {
  expect(currentFilesUrl(env, built)).toBe(ref && `${repository}/blob/${ref}/`);
});

test('only paths of the manual become URLs, once, and they can be turned back', () => {
  const others = 'https://grpc.io/docs/guides, /srv/docs/a and my-docs/a';
  const text = `See docs/installation.md#with-helm (docs/quickstart.md), not ${others}.`;
  const linked = `See ${filesUrl}docs/installation.md#with-helm (${filesUrl}docs/quickstart.md), not ${others}.`;
  expect(withLinks(text, filesUrl)).toBe(linked);
  expect(withLinks(linked, filesUrl)).toBe(linked);
  expect(withPaths(linked)).toBe(text);
  expect(withLinks(text, undefined)).toBe(text);
});

test('a released page links to the repository, and keeps its code', () => {
  const kept = '[b](https://go.dev) [c](#values) `docs/quickstart.md`\n```sh\ncat docs/quickstart.md\n```';
  const page = `[a](../../README.md#run) ![x](../../docs/pictures/demo.svg) (docs/quickstart.md) ${kept}`;
  expect(withAbsoluteLinks(page, 'charts/operator', filesUrl)).toBe(
    `[a](${filesUrl}README.md#run) ![x](${repository}/raw/v1.2.3/docs/pictures/demo.svg) ` +
      `(${filesUrl}docs/quickstart.md) ${kept}`,
  );
  expect(withAbsoluteLinks(page, 'charts/operator', undefined)).toBe(page);
});

// `make check` verifies that each whole path exists, with its anchor.
test('the source names every page by its whole path, which the build can link and `make check` can verify', () => {
  const wholePath = /(?<![\w/.-])docs\/[\w/-]+\.md(#[\w-]+)?/g;
  // store-pages.test.ts reads this page for every store.
  const pageOfStore = /docs\/stores\/\$\{store\.toLowerCase\(\)\}\.md/g;
  const partOfPath = /\bdocs\\?\/|\.md\b|\}#[a-z]+-/;
  const lines = globSync(['src/**/*.ts', 'scripts/dashboard/*.ts'], {
    exclude: ['src/api/links.ts', 'src/page/manual-links.ts'],
  }).flatMap((file) =>
    readFileSync(file, 'utf8')
      .split('\n')
      .filter((line) => !/^\s*(\/?\*|\/\/)/.test(line))
      .map((line) => ({ file, line })),
  );
  expect(lines.filter(({ line }) => line.match(wholePath)).length).toBeGreaterThan(50);
  expect(
    lines.filter(({ line }) => partOfPath.test(line.replaceAll(wholePath, '').replaceAll(pageOfStore, ''))),
  ).toEqual([]);
});

test('the Dockerfile refuses a SOURCE with credentials, which its label would publish', () => {
  const check = /^RUN (case "\$SOURCE".*)/m.exec(readFileSync('Dockerfile', 'utf8'))?.[1] ?? '';
  const status = (SOURCE: string) => spawnSync('/bin/sh', ['-c', check], { env: { SOURCE } }).status;
  expect(['', repository, 'git@git.example:team/operator', 'ssh://git@git.example:22/a/b'].map(status)).toEqual([
    0, 0, 0, 0,
  ]);
  expect(['https://secret@git.example/a/b', 'ssh://git:secret@git.example/a/b'].map(status)).toEqual([1, 1]);
});
