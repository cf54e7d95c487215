import { basename } from 'node:path';

import { alertRules } from '../test/alerts/alert-rules.ts';
import { whereInstalled } from './generate-chart.ts';

const metadata = 'metadata:\n  name: raftcluster-operator\n';
const beginning = '<!-- Generated from config/alerts by `make generate`; do not edit this table. -->\n';
const end = '<!-- end -->';

/** config/alerts/prometheus-rule.yaml as a Helm template. Prometheus's own templates are escaped. */
export function alertsTemplate(rule: string): string {
  if (!rule.includes(metadata))
    throw new Error('cannot convert the PrometheusRule to a template: its metadata has changed');
  const escaped = rule.replaceAll(/\{\{|\}\}/g, (braces) => `{{ "${braces}" }}`);
  const placed = [
    metadata,
    '  namespace: {{ .Release.Namespace }}\n',
    '  labels:\n    {{- include "labels" . | nindent 4 }}\n',
    '    {{- with .Values.alerts.labels }}\n    {{- toYaml . | nindent 4 }}\n    {{- end }}\n',
  ].join('');
  return whereInstalled('.Values.alerts.enabled', withRunbookUrls(escaped).replace(metadata, placed));
}

/** `runbook` stays a path. Alert routers show `runbook_url` as a link, so it is left out unless the URL is known. */
function withRunbookUrls(rule: string): string {
  return rule.replaceAll(
    /^( +)runbook: docs\/(\S+)$/gm,
    '$&\n$1{{- with include "docsUrl" . }}\n$1runbook_url: {{ . }}/$2\n$1{{- end }}',
  );
}

/** docs/guides/monitoring.md with its table of alerts. */
export function monitoringPage(page: string): string {
  const [before, rest = ''] = page.split(beginning);
  const after = rest.slice(rest.indexOf(end));
  if (!after.startsWith(end)) throw new Error('docs/guides/monitoring.md has no markers for the table of alerts');
  const rows = alertRules().map(({ alert, for: wait, labels, annotations: { summary, runbook } }) => {
    const name = basename(runbook);
    return `| \`${alert}\` | ${labels.severity} | ${wait} | ${withExample(summary)} | [${name}](../runbooks/${name}) |`;
  });
  return `${before}${beginning}\n| alert | severity | after | what it says | runbook |\n| --- | --- | --- | --- | --- |\n${rows.join('\n')}\n\n${after}`;
}

/** Expands a summary for the example RaftCluster `db/arc`. */
function withExample(summary: string): string {
  const example: Readonly<Record<string, string>> = {
    '$labels.namespace': 'db',
    '$labels.name': 'arc',
    '$labels.reason': '`InvalidSpec`',
    '$labels.certificate': 'server',
    '$labels.operation': 'eviction',
    '$labels.pod': 'raftcluster-operator-…',
    $value: '1',
  };
  return summary.replaceAll(/\{\{ (\S+) \}\}/g, (text, name: string) => example[name] ?? text);
}
