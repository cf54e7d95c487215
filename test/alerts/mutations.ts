import type { AlertRule } from './alert-rules.ts';

/** A rule that is wrong but still valid. */
export interface Mutation {
  readonly what: string;
  readonly rule: AlertRule;
}

/** Mistakes that an edit to a rule could introduce. The scenarios must detect each one. */
export function mutationsOf(rule: AlertRule): readonly Mutation[] {
  const { alert, for: wait, keep_firing_for: keep, ...rest } = rule;
  const kept = keep === undefined ? {} : { keep_firing_for: keep };
  const withExpr = (what: string, expr: string): Mutation => ({ what: `${alert}: ${what}`, rule: { ...rule, expr } });
  return [
    { what: `${alert}: without "for"`, rule: { alert, ...rest, ...kept, for: '0s' } },
    { what: `${alert}: "for" 50% longer`, rule: { ...rule, for: `${Math.round(seconds(wait) * 1.5)}s` } },
    ...(keep === undefined
      ? []
      : [{ what: `${alert}: without "keep_firing_for"`, rule: { alert, for: wait, ...rest } }]),
    { what: `${alert}: another severity`, rule: { ...rule, labels: { severity: otherThan(rule.labels.severity) } } },
    ...(['summary', 'description', 'runbook'] as const).map((annotation) => ({
      what: `${alert}: another ${annotation}`,
      rule: { ...rule, annotations: { ...rule.annotations, [annotation]: 'something else' } },
    })),
    ...withoutFilters(rule.expr).map(([filter, expr]) => withExpr(`without "${filter}"`, expr)),
    ...replaced(rule.expr, /(?<=(?:==|>=|>|\+) )\d+/g, otherNumbers).map((expr) =>
      withExpr(`another number in "${oneLine(expr)}"`, expr),
    ),
    ...replaced(rule.expr, /(?<= )(==|>=|>)(?= \d)/g, (operator) => [opposites[operator] ?? '']).map((expr) =>
      withExpr(`an inverted comparison in "${oneLine(expr)}"`, expr),
    ),
    ...replaced(rule.expr, /"\w+(\|\w+)+"/g, eachLeftOut).map((expr) =>
      withExpr(`one reason missing in "${oneLine(expr)}"`, expr),
    ),
    ...replaced(rule.expr, /\w+!?="[^"]+"/g, () => ['']).map((expr) =>
      withExpr(`one label missing in "${oneLine(expr)}"`, expr),
    ),
    ...replaced(rule.expr, /\[\w+\]/g, () => ['[1m]']).map((expr) => withExpr('a shorter window', expr)),
    ...replaced(rule.expr, /\[\w+:30s\]/g, () => ['[30s:30s]']).map((expr) =>
      withExpr(`a shorter subquery in "${oneLine(expr)}"`, expr),
    ),
    ...replaced(rule.expr, /(?<=^(?:last_over_time\(\(\s*)?\w+ by )\([^)]*\)/g, () => ['(cluster)']).map((expr) =>
      withExpr('another grouping', expr),
    ),
  ];
}

const opposites: Readonly<Record<string, string>> = { '==': '!=', '>=': '<', '>': '<=' };

/** About double the number and, if it is above 2, half of it. */
function otherNumbers(number: string): readonly string[] {
  const value = Number(number);
  return [`${value * 2 + 1}`, ...(value > 2 ? [`${Math.floor(value / 2)}`] : [])];
}

/** The expression without each of its lines that start with `and` or `unless`. */
function withoutFilters(expr: string): readonly (readonly [string, string])[] {
  const lines = expr.split('\n');
  return lines.flatMap((line, index) =>
    /^(and|unless) /.test(line) ? [[line, lines.toSpliced(index, 1).join('\n')] as const] : [],
  );
}

/** One variant of `text` for each replacement of each match. */
function replaced(text: string, pattern: RegExp, others: (match: string) => readonly string[]): readonly string[] {
  return [...text.matchAll(pattern)].flatMap(({ 0: match, index }) =>
    others(match).map((other) => text.slice(0, index) + other + text.slice(index + match.length)),
  );
}

/** `"a|b"` without each of its alternatives. */
function eachLeftOut(words: string): readonly string[] {
  const all = words.slice(1, -1).split('|');
  return all.map((_, index) => `"${all.toSpliced(index, 1).join('|')}"`);
}

function otherThan(severity: AlertRule['labels']['severity']): AlertRule['labels']['severity'] {
  return severity === 'info' ? 'warning' : 'info';
}

function oneLine(expr: string): string {
  return expr.trim().replaceAll('\n', ' ');
}

export function seconds(duration: string): number {
  const units: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600, d: 86_400 };
  const [, number = '0', unit = 's'] = /^(\d+)([smhd])$/.exec(duration) ?? [];
  return Number(number) * (units[unit] ?? 1);
}
