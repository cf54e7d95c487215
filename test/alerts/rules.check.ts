/**
 * Tests when each alert fires and what it says, with promtool. `--mutate` then changes the rules one at a time, to show that
 * the scenarios detect mistakes.
 *
 * [ONLY=ALERT] node test/alerts/rules.check.ts [--mutate]
 */
import assert from 'node:assert/strict';

import { prometheusPrograms } from '../testbed/build/prometheus.ts';
import { alertRules, recordingRules, ruleGroups } from './alert-rules.ts';
import type { AlertRule } from './alert-rules.ts';
import { mutationsOf } from './mutations.ts';
import type { Mutation } from './mutations.ts';
import { checkRules, testRules } from './promtool.ts';
import type { Trial } from './promtool.ts';
import { certificateScenarios } from './scenarios/certificates.ts';
import { disruptionScenarios } from './scenarios/disruptions.ts';
import { interruptionScenarios } from './scenarios/interruptions.ts';
import { operatorScenarios } from './scenarios/operator.ts';
import { quorumScenarios } from './scenarios/quorum.ts';
import { readinessScenarios } from './scenarios/readiness.ts';
import { removalScenarios } from './scenarios/removals.ts';
import { unknownStateScenarios } from './scenarios/unknown-state.ts';
import { voterScenarios } from './scenarios/voters.ts';
import { writeScenarios } from './scenarios/writes.ts';

const only = process.env['ONLY'] ?? '';
const isSelected = ({ alert }: { readonly alert: string }): boolean => only === '' || alert === only;
const scenarios = [
  ...quorumScenarios,
  ...certificateScenarios,
  ...writeScenarios,
  ...readinessScenarios,
  ...voterScenarios,
  ...removalScenarios,
  ...unknownStateScenarios,
  ...disruptionScenarios,
  ...interruptionScenarios,
  ...operatorScenarios,
].filter(isSelected);
const rules = alertRules().filter(isSelected);
const recorded = recordingRules();
if (rules.length === 0) throw new Error(`there is no alert named ${only}`);
const programs = await prometheusPrograms(console.log);
if ('missing' in programs) {
  console.log(`tests of the alerts are skipped: ${programs.missing}`);
  console.log(`0 passed, 0 failed, ${scenarios.length + rules.length} not run`);
} else {
  await check(programs.promtool);
}

async function check(promtool: string): Promise<void> {
  const groups = ruleGroups();
  assert.equal(await checkRules(promtool, groups), '');
  for (const { alert } of rules) {
    const own = scenarios.filter((scenario) => scenario.alert === alert);
    const kinds = [
      own.some(({ annotations }) => annotations),
      own.some(({ silentAt, firesAt }) => silentAt.length > firesAt.length),
    ];
    assert.deepEqual(kinds, [true, true], `${alert} needs one scenario in which it fires and one in which it does not`);
  }
  const errors = await testRules(
    promtool,
    rules.map((rule) => trialOf(rule, scenariosFor(rule))),
  );
  assert.equal(errors.join(''), '');
  const mutations = process.argv.includes('--mutate') ? rules.flatMap(mutationsOf) : [];
  const undetected = await survivors(promtool, mutations);
  for (const { what } of undetected) console.log(`no scenario detects this mutation: ${what}`);
  console.log(`${rules.length} alerts, ${scenarios.length} scenarios, ${mutations.length} mutations`);
  console.log(`${scenarios.length + mutations.length - undetected.length} passed, ${undetected.length} failed`);
  process.exitCode = undetected.length === 0 ? 0 : 1;
}

/** The mutations that no scenario detects. Each is only run until one does, which is usually the first. */
async function survivors(promtool: string, mutations: readonly Mutation[], round = 0): Promise<readonly Mutation[]> {
  const open = mutations.filter(({ rule }) => round < scenariosFor(rule).length);
  if (open.length === 0) return mutations;
  const errors = await testRules(
    promtool,
    open.map(({ rule }) => trialOf(rule, scenariosFor(rule).slice(round, round + 1))),
  );
  // The mutated rule must fail by behaving differently, not by being invalid.
  const detected = new Set(
    open.filter(({ what }, index) => {
      const error = errors[index] ?? '';
      if (error !== '') assert.match(error, /^ +exp:/m, what);
      return error !== '';
    }),
  );
  return survivors(
    promtool,
    mutations.filter((each) => !detected.has(each)),
    round + 1,
  );
}

function scenariosFor(rule: AlertRule): Trial['scenarios'] {
  return scenarios.filter(({ alert }) => alert === rule.alert);
}

/** The alert alone, after the recording rules that it reads. */
function trialOf(rule: AlertRule, own: Trial['scenarios']): Trial {
  const read = recorded.filter(({ record }) => rule.expr.includes(record));
  return { groups: [{ name: 'trial', rules: [...read, rule] }], scenarios: own };
}
