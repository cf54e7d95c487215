import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { parse } from 'yaml';

/** A Prometheus alerting rule. */
export interface AlertRule {
  readonly alert: string;
  readonly expr: string;
  readonly for: string;
  readonly keep_firing_for?: string;
  readonly labels: { readonly severity: 'critical' | 'warning' | 'info' };
  readonly annotations: { readonly summary: string; readonly description: string; readonly runbook: string };
}

interface RecordingRule {
  readonly record: string;
  readonly expr: string;
}

export interface RuleGroup {
  readonly name: string;
  readonly rules: readonly (AlertRule | RecordingRule)[];
}

const file = join(import.meta.dirname, '../../config/alerts/prometheus-rule.yaml');

/** The rule groups of the shipped PrometheusRule. */
export function ruleGroups(): readonly RuleGroup[] {
  return (parse(readFileSync(file, 'utf8')) as { readonly spec: { readonly groups: readonly RuleGroup[] } }).spec
    .groups;
}

export function alertRules(): readonly AlertRule[] {
  return ruleGroups()
    .flatMap(({ rules }) => rules)
    .filter((rule) => 'alert' in rule);
}

export function recordingRules(): readonly RecordingRule[] {
  return ruleGroups()
    .flatMap(({ rules }) => rules)
    .filter((rule) => 'record' in rule);
}
