import { expect, test } from '@jest/globals';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { passedLongLane } from '../../scripts/release/long-lane.ts';

const commit = 'a'.repeat(40);
const parts = ['etcd', 'search'];
const passed = { status: 'completed', conclusion: 'success' };
const job = (name: string, conclusion: string | null = 'success') => ({ ...passed, name, conclusion });

/** Each run passed in full, except as its fields say. */
function check(...changes: readonly Readonly<Record<string, unknown>>[]): string {
  const jobs = ['parts', ...parts].map((name) => job(name));
  const green = { ...passed, head_sha: commit, event: 'schedule', jobs };
  const runs = changes.map((change, id) => ({ ...green, id, html_url: `run ${id}`, ...change }));
  const responses = new Map<string, unknown>([
    [`actions/workflows/test-long.yml/runs?head_sha=${commit}&per_page=100`, { workflow_runs: runs }],
  ]);
  for (const run of runs) {
    const path = `actions/runs/${run.id}/jobs?filter=all&per_page=100`;
    responses.set(`${path}&page=1`, { jobs: run.jobs.slice(0, 100) });
    responses.set(`${path}&page=2`, { jobs: run.jobs.slice(100) });
  }
  return passedLongLane((path) => responses.get(path), commit, parts);
}

test.each(['schedule', 'workflow_dispatch'])('a run that was started by %s and passed allows a release', (event) => {
  expect(check({ jobs: [job('etcd', 'cancelled')] }, { event })).toBe('run 1');
});

test.each([
  ['failed', { conclusion: 'failure' }, 'failure'],
  ['still runs', { status: 'in_progress', conclusion: null }, null],
])('a part that is not required and %s does not block a release', (_, run, conclusion) => {
  expect(check({ ...run, jobs: [job('etcd'), job('search'), job('twins', conclusion)] })).toBe('run 0');
});

test('a part may have passed in any attempt of the run', () => {
  const failures = Array.from({ length: 100 }, () => job('search', 'failure'));
  expect(check({ jobs: [job('etcd'), ...failures, job('search')] })).toBe('run 0');
});

test.each([
  ['no run', [], 'gh workflow run'],
  ['a run of another commit', [{ head_sha: 'b'.repeat(40) }], 'has not passed'],
  ['a run of a pull request', [{ event: 'pull_request' }], 'has not passed'],
  ['a part in progress', [{ jobs: [job('etcd', null), job('search')] }], 'run 0: no successful job for etcd'],
  ['a failed part', [{ jobs: [job('etcd', 'failure'), job('search')] }], 'run 0: no successful job for etcd'],
  ['a skipped part', [{ jobs: [job('etcd'), job('search', 'skipped')] }], 'no successful job for search'],
  ['two runs of one part each', [{ jobs: [job('etcd')] }, { jobs: [job('search')] }], 'no successful job for etcd'],
  ['an unexpected response', [{ jobs: 'none' }], 'expected array'],
])('a release is refused with %s', (_, runs, message) => {
  expect(() => check(...runs)).toThrow(message);
});

test('a release is refused without a full commit hash, or without parts', () => {
  expect(() => passedLongLane(() => undefined, '', parts)).toThrow('not a full commit hash');
  expect(() => passedLongLane(() => undefined, commit, [])).toThrow('no parts');
});

test('the script fails if GitHub cannot be queried', () => {
  const folder = mkdtempSync(join(tmpdir(), 'long-lane-'));
  try {
    writeFileSync(join(folder, 'gh'), '#!/bin/sh\necho "HTTP 403 for $2" >&2\nexit 1\n', { mode: 0o755 });
    const options = { encoding: 'utf8', env: { PATH: folder } } as const;
    const { status, stderr } = spawnSync(process.execPath, ['scripts/check-long-lane.ts', commit], options);
    expect(stderr).toContain('HTTP 403 for repos/{owner}/{repo}/actions/workflows/test-long.yml/runs');
    expect(status).toBe(1);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
