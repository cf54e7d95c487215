/**
 * Replays the recording of `make routine` against the shipped rules, with promtool: once the series that Prometheus scraped, and
 * once those that today's operator derives from the recorded pods. The controls show that each replay can fail.
 */
import { ruleGroups } from '../../alerts/alert-rules.ts';
import type { RuleGroup } from '../../alerts/alert-rules.ts';
import { testQueries } from '../../alerts/promtool.ts';
import type { Query } from '../../alerts/promtool.ts';
import { prometheusPrograms } from '../../testbed/build/prometheus.ts';
import { readRecording, STEP } from './recording.ts';
import type { Series } from './recording.ts';
import { reconciled } from './reconciled.ts';

/** Seconds from the deletion of the pods: the minute that the alert waits, and four samples. */
const PAGE_WITHIN = 80;

const recording = readRecording();
const shipped = ruleGroups();
const end = (recording.samples - 1) * STEP;

/** The namespaces for which this selector has had a series, from the start until `time`. */
function expectation(selector: string, namespaces: readonly string[], time = end): Query {
  const expr = `group by (namespace) (count_over_time(${selector}[${time}s]))`;
  return { expr, time, labels: namespaces.map((namespace) => `{namespace="${namespace}"}`) };
}

const pages = 'ALERTS{severity="critical", alertstate="firing"}';
const onlyTheOutagePages = [
  expectation(pages, ['outage']),
  expectation(pages, ['outage'], recording.outage * STEP + PAGE_WITHIN),
  expectation('raftcluster_stalled', []),
  expectation('ALERTS{alertname="RaftClusterStateUnknown", namespace=~"install|wake"}', ['install', 'wake']),
];
const startsPageToo = [expectation(pages, ['install', 'wake', 'outage'])];

const pagingOnStarts = shipped.map(({ name, rules }) => ({
  name,
  rules: rules.map((rule) => ({ ...rule, expr: rule.expr.replace('QuorumLost|NoLeader', '$&|ScalingUp') })),
}));

const trial = (title: string, groups: readonly RuleGroup[], series: readonly Series[], queries: readonly Query[]) => ({
  title,
  groups,
  series,
  queries,
});
const trials = [
  trial('the scraped series page only for the outage', shipped, recording.series, onlyTheOutagePages),
  trial('control: a rule that includes starts pages for both', pagingOnStarts, recording.series, startsPageToo),
  trial('the recorded pods page only for the outage', shipped, reconciled(recording), onlyTheOutagePages),
  trial(
    'control: an operator that forgets status.coldStart pages for both starts',
    shipped,
    reconciled(recording, (status) => ({ ...status, coldStart: false })),
    startsPageToo,
  ),
];

const programs = await prometheusPrograms(console.log);
if ('missing' in programs) {
  console.log(`the replay of routine operations is skipped: ${programs.missing}`);
  console.log(`0 passed, 0 failed, ${trials.length} not run`);
} else {
  const errors = await testQueries(programs.promtool, trials, STEP);
  for (const [index, { title }] of trials.entries())
    console.log(errors[index] ? `✗ ${title}\n${errors[index]}` : `✓ ${title}`);
  const failed = errors.filter((error) => error !== '').length;
  console.log(`${trials.length - failed} passed, ${failed} failed`);
  process.exitCode = failed === 0 ? 0 : 1;
}
