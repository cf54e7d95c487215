import { expect, test } from '@jest/globals';
import { globSync, readFileSync } from 'node:fs';

import { parse } from 'yaml';

interface Job {
  readonly name?: string;
  readonly if?: string;
  readonly needs?: string | readonly string[];
  readonly uses?: string;
  readonly with?: Readonly<Record<string, string>>;
  readonly permissions?: Readonly<Record<string, string>>;
  readonly env?: Readonly<Record<string, string>>;
  readonly steps?: readonly (Pick<Job, 'uses' | 'with' | 'env'> & { readonly run?: string })[];
}

const read = (file: string) => readFileSync(file, 'utf8');
const jobsOf = (file: string) => (parse(read(file)) as { jobs: Readonly<Record<string, Job>> }).jobs;
const workflows = globSync('.github/workflows/*.yml');
const allJobs = workflows.flatMap((file) => Object.values(jobsOf(file)));
const release = jobsOf('.github/workflows/release.yml');
const goModules = globSync('{.github,bench,scripts,test}/**/*.mod');

function newestGo(modules: readonly string[]): string {
  const versions = modules.map((file) => /^go (\S+)/m.exec(read(file))?.[1] ?? '');
  return versions.toSorted((a, b) => b.localeCompare(a, 'en', { numeric: true }))[0] ?? '';
}

function ancestors(name: string): readonly string[] {
  return [release[name]?.needs ?? []].flat().flatMap((needed) => [needed, ...ancestors(needed)]);
}

test('nothing is published unless every other job of the release passed', () => {
  expect(new Set(['publish', ...ancestors('publish')])).toEqual(new Set(Object.keys(release)));
  expect(Object.values(release).filter((job) => job.if !== undefined)).toEqual([]);
});

test('a release checks the long lane of its commit, and reruns only packaging', () => {
  expect(release['tag']?.permissions).toEqual({ contents: 'read', actions: 'read' });
  expect(release['tag']?.steps?.map(({ run }) => run)).toContainEqual(expect.stringContaining('check-long-lane.ts'));
  const reruns = Object.values(release).filter(({ uses }) => uses?.endsWith('/test-long.yml'));
  expect(reruns.map((job) => job.with)).toEqual([{ part: 'packaging' }]);
  // The check finds the parts by their job names.
  expect(jobsOf('.github/workflows/test-long.yml')['part']?.name).toMatch(/^\$\{\{ matrix\.part \}\}$/);
});

test('every step that builds a released file knows the repository and the tag, for the links to the manual', () => {
  const builds = allJobs.flatMap(({ env, steps = [] }) =>
    steps
      .filter(({ run = '' }) => /make (image|release)\b|package-plugin\.ts/.test(run))
      .map((step) => ({ ...env, ...step.env, ...(step.run?.includes(' TAG=') === true && { TAG: 'an argument' }) })),
  );
  const known = { SOURCE: expect.stringContaining('github.repository'), TAG: expect.any(String) };
  expect(builds).toMatchObject([known, known, known]);
});

test('no job runs on Intel macOS, where Node.js does not support single executables', () => {
  expect(workflows.filter((file) => /macos-\S*(intel|-large)/.test(read(file)))).toEqual([]);
});

// setup-go installs exactly the version of the `go` line, and sets GOTOOLCHAIN=local.
test('every job installs a Go that builds every module', () => {
  const steps = allJobs.flatMap((job) => job.steps ?? []).filter(({ uses }) => uses?.startsWith('actions/setup-go@'));
  const installed = steps.map((step) => newestGo([step.with?.['go-version-file'] ?? 'no go-version-file']));
  expect(new Set(installed)).toEqual(new Set([newestGo(goModules)]));
});

test('the Go that the README and the prerequisite check require builds every module but those of real nodes', () => {
  const required = newestGo(goModules.filter((file) => !file.startsWith('test/cluster/')));
  expect(read('scripts/prerequisites.sh')).toContain(`at_least "$version" ${required};`);
  expect(read('README.md')).toContain(`[Go](https://go.dev/dl) ${required.replace(/\.0$/, '')}+`);
});

// With npm 10, only `make install` links node_modules/.bin/node.
test('a job that runs a bare `npm ci` installs its own Node.js', () => {
  for (const { steps = [] } of allJobs.filter((job) => job.steps?.some(({ run }) => run?.includes('npm ci')))) {
    expect(steps.map(({ uses }) => uses)).toContainEqual(expect.stringContaining('actions/setup-node@'));
    expect(steps.filter(({ run }) => run?.includes('.bin/node'))).toEqual([]);
  }
});

test('every documented `docker build` names a platform', () => {
  const pages = globSync(['*.md', '{docs,charts,config}/**/*.md'], { exclude: ['CHANGELOG.md'] });
  const commands = pages.flatMap((page) => read(page).match(/docker (buildx )?build [^`\n]+/g) ?? []);
  expect(commands).not.toEqual([]);
  expect(commands.filter((command) => !command.includes('--platform'))).toEqual([]);
});
