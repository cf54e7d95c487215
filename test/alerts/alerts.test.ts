import { expect, test } from '@jest/globals';
import { readFileSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';

import { alertDeadlines, waitKinds } from '../../src/api/deadlines.ts';
import { metricCatalogue } from '../../src/telemetry/metric-catalogue.ts';
import { alertRules, ruleGroups } from './alert-rules.ts';
import { seconds } from './mutations.ts';

const root = join(import.meta.dirname, '../..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const rules = alertRules();

test.each(rules)('$alert has a runbook that names it', ({ alert, annotations: { runbook } }) => {
  expect(read(runbook)).toContain(`\nAlert: \`${alert}\`\n`);
});

test('every runbook belongs to an alert or to a recovery that one links to, and is in the list of runbooks', () => {
  const isRecovery = (name: string) =>
    name.startsWith('recover-') &&
    ['README.md', 'quorum-lost.md'].every((page) => read(`docs/runbooks/${page}`).includes(`(${name})`));
  const pages = readdirSync(join(root, 'docs/runbooks')).filter((name) => name !== 'README.md' && !isRecovery(name));
  expect(rules.map(({ annotations }) => basename(annotations.runbook)).toSorted()).toEqual(pages.toSorted());
  const rows = [...read('docs/runbooks/README.md').matchAll(/^\| \[(\S+)\]\((\S+)\) +\| `(\w+)`/gm)];
  const listed = rows.map(([, , page, alert]) => ({ alert, runbook: `docs/runbooks/${page}` }));
  const expected = rules.map(({ alert, annotations }) => ({ alert, runbook: annotations.runbook }));
  expect(listed).toEqual(expect.arrayContaining(expected));
  expect(listed).toHaveLength(expected.length);
});

test.each(rules)('$alert queries metrics and labels that are served', ({ expr, annotations }) => {
  const metrics = [
    ...`${expr} ${annotations.description}`.matchAll(/\b([a-z]+(?:_[a-z]+)+)\b(?:\{([^}]*)\})?(?!\()/g),
  ].filter(([, name = '']) => /^(raftcluster|controller_runtime|leader_election|workqueue)_/.test(name));
  expect(metrics.length).toBeGreaterThan(0);
  for (const [, name = '', matchers = ''] of metrics) {
    const labels = [...matchers.matchAll(/(\w+)(?:=~|!=|=)/g)].map(([, label]) => label);
    expect(Object.keys(metricCatalogue)).toContain(name);
    expect(metricCatalogue[name]?.labels).toEqual(expect.arrayContaining(labels));
  }
});

test.each(rules)(
  '$alert has a one-line summary, and says what to inspect',
  ({ annotations: { summary, description } }) => {
    expect(summary).toMatch(/\.$/);
    expect(summary).not.toContain('\n');
    expect(description.length).toBeGreaterThan(summary.length);
  },
);

test('the recording rule is evaluated before the alerts that read it', () => {
  expect(ruleGroups()[0]?.rules[0]).toMatchObject({ record: 'raftcluster:interrupted' });
});

const ruleOf = (name: string) => rules.find(({ alert }) => alert === name);

test.each(Object.entries(alertDeadlines))('%s waits for as long as the table of deadlines says', (alert, after) => {
  expect(seconds(ruleOf(alert)?.for ?? '') * 1000).toBe(after);
});

test('the alerts on waits use the deadlines of the operator', () => {
  expect(ruleOf('RaftClusterDeadVoterNotRemoved')?.expr).toContain(`+ ${waitKinds.Removal.after / 1000})`);
  expect(ruleOf('RaftClusterDisruptionBlocked')?.expr).toContain(`> ${waitKinds.Rollout.after / 1000 - 60}\n`);
});
