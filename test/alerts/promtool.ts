import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { stringify } from 'yaml';

import type { RuleGroup } from './alert-rules.ts';
import type { Scenario } from './scenario.ts';

const run = promisify(execFile);

/** The errors of `promtool check rules`, or the empty string. */
export function checkRules(promtool: string, groups: readonly RuleGroup[]): Promise<string> {
  return inFolder((folder) => errorsOf(promtool, ['check', 'rules', file(folder, 'rules.yaml', { groups })]));
}

/** The errors that promtool finds in these expressions, or the empty string. */
export function checkExpressions(promtool: string, expressions: readonly string[]): Promise<string> {
  const rules = expressions.map((expr, index) => ({ record: `expression:${index}`, expr }));
  return inFolder((folder) =>
    errorsOf(promtool, ['check', 'rules', file(folder, 'rules.yaml', { groups: [{ name: 'expressions', rules }] })]),
  );
}

/** Rules, and the scenarios to test them with. */
export interface Trial {
  readonly groups: readonly RuleGroup[];
  readonly scenarios: readonly Scenario[];
}

/** The errors of `promtool test rules` for each trial. Tests the timing first and, if that passes, the annotations. */
export async function testRules(promtool: string, trials: readonly Trial[]): Promise<readonly string[]> {
  const timingErrors = await runSuites(
    promtool,
    trials.map(({ groups, scenarios }) => ({
      groups: groups.map(withoutAnnotations),
      tests: scenarios.map(timingTest),
    })),
  );
  const withCorrectTiming = trials.filter((_, index) => timingErrors[index] === '');
  const annotationErrors = await runSuites(
    promtool,
    withCorrectTiming.map(({ groups, scenarios }) => ({
      groups,
      tests: scenarios.filter(({ annotations }) => annotations !== undefined).map(annotationTest),
    })),
  );
  return trials.map(
    (trial, index) => timingErrors[index] || (annotationErrors[withCorrectTiming.indexOf(trial)] ?? ''),
  );
}

/** An expression, and the label sets of its result after `time` seconds. Every value must be 1. */
export interface Query {
  readonly expr: string;
  readonly time: number;
  readonly labels: readonly string[];
}

interface QueryTrial {
  readonly groups: readonly RuleGroup[];
  readonly series: readonly { readonly series: string; readonly values: string }[];
  readonly queries: readonly Query[];
}

/** The errors of each trial. Samples and evaluations of the rules are `step` seconds apart. */
export function testQueries(promtool: string, trials: readonly QueryTrial[], step: number): Promise<readonly string[]> {
  const interval = `${step}s`;
  const suites = trials.map(({ groups, series, queries }) => {
    const promql_expr_test = queries.map(({ expr, time, labels }) => ({
      expr,
      eval_time: `${time}s`,
      exp_samples: labels.map((each) => ({ labels: each, value: 1 })),
    }));
    return { groups: groups.map(withoutAnnotations), tests: [{ interval, input_series: series, promql_expr_test }] };
  });
  return runSuites(promtool, suites, interval);
}

/** Runs all suites in one process, because startup dominates a short run. */
async function runSuites(
  promtool: string,
  suites: readonly { readonly groups: readonly object[]; readonly tests: readonly object[] }[],
  interval = '30s',
): Promise<readonly string[]> {
  return inFolder(async (folder) => {
    const files = suites.map(({ groups, tests }, index) => {
      const rules = `rules-${index}.yaml`;
      file(folder, rules, { groups });
      return file(folder, `test-${index}.yaml`, { rule_files: [rules], evaluation_interval: interval, tests });
    });
    if (files.length === 0) return [];
    const { stdout, stderr } = await output(promtool, ['test', 'rules', ...files]);
    // promtool lists every file on stdout, and the failures on stderr in the same order.
    const verdicts = stdout.split(/^Unit Testing:.*\n/m).slice(1);
    const failures = stderr.split(/^ +FAILED:\n/m).slice(1);
    const failed = verdicts.filter((verdict) => !verdict.includes('SUCCESS')).length;
    assert.deepEqual([verdicts.length, failures.length], [files.length, failed], `${stdout}${stderr}`);
    return verdicts.map((verdict) => (verdict.includes('SUCCESS') ? '' : (failures.shift() ?? '')));
  });
}

/** Drops the annotations so that timing can be tested alone. promtool always compares both. */
function withoutAnnotations({ name, rules }: RuleGroup) {
  return { name, rules: rules.map((rule) => ({ ...rule, annotations: {} })) };
}

function timingTest(scenario: Scenario) {
  const { alert, labels, firesAt, silentAt } = scenario;
  return testCase(scenario, [
    ...firesAt.map((time) => ({ eval_time: time, alertname: alert, exp_alerts: [{ exp_labels: labels }] })),
    ...silentAt.map((time) => ({ eval_time: time, alertname: alert, exp_alerts: [] })),
  ]);
}

function annotationTest(scenario: Scenario) {
  const { alert, labels, annotations, firesAt } = scenario;
  const exp_alerts = [{ exp_labels: labels, exp_annotations: annotations }];
  return testCase(scenario, [{ eval_time: firesAt[0], alertname: alert, exp_alerts }]);
}

function testCase({ alert, title, series }: Scenario, alert_rule_test: readonly object[]) {
  const input_series = series.map((line) => {
    const [, name = '', values = ''] = /^(\S*\{.*\}) (.*)$/.exec(line) ?? [];
    return { series: name, values };
  });
  return { name: `${alert} ${title}`, interval: '30s', input_series, alert_rule_test };
}

async function errorsOf(promtool: string, args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await output(promtool, args);
  return code === 0 ? '' : `${stdout}${stderr}`;
}

async function output(promtool: string, args: readonly string[]) {
  return run(promtool, args, { maxBuffer: 1e8 }).then(
    (result) => ({ code: 0, ...result }),
    (error: { readonly code: number; readonly stdout: string; readonly stderr: string }) => error,
  );
}

function file(folder: string, name: string, content: object): string {
  const path = join(folder, name);
  writeFileSync(path, stringify(content, { aliasDuplicateObjects: false, lineWidth: 0 }));
  return path;
}

async function inFolder<T>(action: (folder: string) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'raftcluster-operator-rules-'));
  try {
    return await action(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
