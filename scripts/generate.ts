/**
 * Generates the files that derive from `src/api`, the chart's copies, and the copies of the version. With `--check` it
 * only reports drift.
 */
import { readFile, writeFile } from 'node:fs/promises';
import { parseArgs } from 'node:util';

import { format } from 'oxfmt';
import { stringify } from 'yaml';

import { customResourceDefinition } from '../src/api/crd.ts';
import { grafanaDashboard } from './dashboard/dashboard.ts';
import { alertsTemplate, monitoringPage } from './generate-alerts.ts';
import { apiPage } from './generate-api-page.ts';
import { chartReadme, crdTemplate, defaultsTemplate } from './generate-chart.ts';
import { deletionGuardManifest, guardManifest, guardTemplate, rolloutPolicyManifest } from './generate-guard.ts';
import { metricsPage } from './generate-metrics-page.ts';
import { reasonsPage } from './generate-reasons-page.ts';
import { versionedFiles, withVersion } from './generate-version.ts';
import { conceptsPage } from './pages/actions.ts';
import { causesPage } from './pages/causes.ts';
import { deadlinesPage } from './pages/deadlines.ts';
import { flagsPage } from './pages/flags.ts';
import { pluginPage } from './pages/plugin.ts';
import { stalledPage } from './pages/stalled.ts';
import { storesPage } from './pages/stores.ts';

const root = new URL('../', import.meta.url);

const chart = 'charts/raftcluster-operator';
/** Repeats .oxfmtrc.json, which the formatter's API ignores. */
const FORMAT = { printWidth: 120, singleQuote: true } as const;

const files = {
  'crds/raftclusters.yaml': () => formatted('crds/raftclusters.yaml', crd()),
  [`${chart}/templates/crd.yaml`]: async () => crdTemplate(await formatted('crds/raftclusters.yaml', crd())),
  [`${chart}/templates/_defaults.tpl`]: async () => defaultsTemplate(await text(`${chart}/values.yaml`)),
  'config/guard/policies.yaml': guard,
  [`${chart}/templates/scale-down-guard.yaml`]: async () =>
    guardTemplate('.Values.scaleDownGuard.enabled', await guard()),
  'config/rbac-disruption/rollout-policy.yaml': rolloutPolicy,
  [`${chart}/templates/rollout-policy.yaml`]: async () =>
    guardTemplate('and .Values.disruptionGuard.rollouts .Values.disruptionGuard.installPolicy', await rolloutPolicy()),
  'config/deletion-guard/policies.yaml': deletionGuard,
  [`${chart}/templates/deletion-guard.yaml`]: async () =>
    guardTemplate('.Values.deletionGuard.enabled', await deletionGuard()),
  [`${chart}/templates/alerts.yaml`]: async () => alertsTemplate(await text('config/alerts/prometheus-rule.yaml')),
  'config/dashboard/raftcluster-operator.json': dashboard,
  [`${chart}/dashboards/raftcluster-operator.json`]: dashboard,
  [`${chart}/README.md`]: async () => chartReadme(await text(`${chart}/README.md`), await text(`${chart}/values.yaml`)),
  'docs/concepts.md': async () => conceptsPage(await text('docs/concepts.md'), await text(`${chart}/values.yaml`)),
  'docs/runbooks/stalled.md': async () => stalledPage(await text('docs/runbooks/stalled.md')),
  'docs/reference/deadlines.md': async () => deadlinesPage(await text('docs/reference/deadlines.md')),
  'docs/stores/README.md': async () => storesPage(),
  'docs/reference/flags.md': async () => flagsPage(),
  'docs/reference/plugin.md': async () => pluginPage(await text('docs/reference/plugin.md')),
  'docs/reference/api.md': async () => apiPage(customResourceDefinition()),
  'docs/guides/monitoring.md': async () => monitoringPage(await text('docs/guides/monitoring.md')),
  'docs/reference/metrics.md': async () => metricsPage(),
  'docs/reference/causes.md': async () => causesPage(),
  'docs/reference/reasons.md': async () => reasonsPage(),
  ...Object.fromEntries(versionedFiles.map((path) => [path, async () => withVersion(path, await text(path))])),
};

const { values } = parseArgs({ options: { check: { type: 'boolean', default: false } } });
const drifted = await update(values.check);
if (values.check && drifted.length > 0) {
  process.stderr.write(
    `Generated files are out of date. Run "make generate":\n${drifted.map((path) => `  ${path}\n`).join('')}`,
  );
  process.exitCode = 1;
}

/** Returns the paths that were out of date. */
async function update(checkOnly: boolean): Promise<string[]> {
  const changed: string[] = [];
  for (const [path, generate] of Object.entries(files)) {
    const content = await generate();
    if (content === (await text(path).catch(() => ''))) continue;
    changed.push(path);
    if (!checkOnly) await writeFile(new URL(path, root), content);
  }
  return changed;
}

function crd(): string {
  const yaml = stringify(customResourceDefinition(), {
    lineWidth: 120,
    aliasDuplicateObjects: false,
    // YAML 1.1 parsers such as Helm's read an unquoted Off as false.
    compat: 'yaml-1.1',
  });
  return `# Generated from src/api by \`make generate\`; do not edit.\n${yaml}`;
}

function guard(): Promise<string> {
  return formatted('config/guard/policies.yaml', guardManifest());
}

function rolloutPolicy(): Promise<string> {
  return formatted('config/rbac-disruption/rollout-policy.yaml', rolloutPolicyManifest());
}

function deletionGuard(): Promise<string> {
  return formatted('config/deletion-guard/policies.yaml', deletionGuardManifest());
}

function dashboard(): Promise<string> {
  return formatted('config/dashboard/raftcluster-operator.json', JSON.stringify(grafanaDashboard()));
}

async function formatted(path: string, content: string): Promise<string> {
  const { code, errors } = await format(path, content, FORMAT);
  if (errors.length > 0) throw new Error(`${path}: ${errors.map(({ message }) => message).join('; ')}`);
  return code;
}

function text(path: string): Promise<string> {
  return readFile(new URL(path, root), 'utf8');
}
