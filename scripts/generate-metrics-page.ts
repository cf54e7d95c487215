import { metricCatalogue } from '../src/telemetry/metric-catalogue.ts';

/** docs/reference/metrics.md: every metric with its kind and labels. */
export function metricsPage(): string {
  const rows = Object.entries(metricCatalogue).map(
    ([name, { kind, labels, help }]) =>
      `| \`${name}\` | ${kind} | ${labels.map((label) => `\`${label}\``).join(', ')} | ${help} |`,
  );
  return `<!-- Generated from src/telemetry/metric-catalogue.ts by \`make generate\`; do not edit. -->

# Metrics

\`/metrics\` on port 8080 (\`--metrics-address\`; \`0\` disables it) serves these metrics in the Prometheus text format. Every replica serves the endpoint, but only the leader exports RaftCluster metrics. No label contains a member ID, and the series of a RaftCluster are removed when it is deleted.

| Metric | Type | Labels | Description |
| --- | --- | --- | --- |
${rows.join('\n')}
`;
}
