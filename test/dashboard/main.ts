/**
 * `make dashboard`: draws every panel into dist/dashboard, from a real Prometheus that scrapes two operator replicas.
 * Meanwhile voters are removed, quorum is lost and restored, and the leader replica is killed. Fails if a panel has no
 * data, Prometheus cannot evaluate an alert, or any alert is pending but those for lost quorum and the test bed's single node.
 */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { rows } from '../../scripts/dashboard/dashboard.ts';
import type { Panel, Row } from '../../scripts/dashboard/panel.ts';
import { startChromium } from '../page/chromium.ts';
import { startBed } from '../testbed/bed.ts';
import { prometheusPrograms } from '../testbed/build/prometheus.ts';
import { waitUntil } from '../testbed/wait-until.ts';
import { chart } from './drawing/chart.ts';
import type { Span } from './drawing/chart.ts';
import { number, table } from './drawing/now.ts';
import { page, panelSize } from './drawing/page.ts';
import { Prometheus, interval } from './prometheus.ts';
import { Scenario } from './scenario.ts';

const folder = join(import.meta.dirname, '../../dist/dashboard');
/** Seconds between two steps. */
const pause = 15;

const programs = await prometheusPrograms(console.log);
if ('missing' in programs) throw new Error(programs.missing);
const bed = await startBed({ log: () => undefined });
try {
  const scenario = await Scenario.begin(bed);
  const prometheus = await Prometheus.start(bed, programs.prometheus, scenario.replicas);
  const start = Date.now() / 1000;
  await collectSamples(prometheus, pause);
  await step('two of five voters are scaled away', () => scenario.scaleDown());
  await collectSamples(prometheus, pause);
  await step('a quorum is lost', () => scenario.loseQuorum());
  await collectSamples(prometheus, 2 * pause);
  const worst = Date.now() / 1000;
  // Checked before drawing, which can load the machine enough to delay a poll and so block evictions.
  // An outage keeps the warnings pending that a subquery sampled before it.
  const inOutage = (await pending(prometheus)).filter(
    (alert) => !/(SharedNode|NoFaultTolerance) db\/stock$/.test(alert),
  );
  assert.deepEqual(inOutage, ['RaftClusterQuorumLost db/stock', 'RaftClusterSharedNode db/orders']);
  await draw(prometheus, { start, end: worst }, 'quorum-lost');
  await step('quorum is restored', () => scenario.recover());
  await collectSamples(prometheus, pause);
  await step('the leader replica is killed', () => scenario.failOver());
  await collectSamples(prometheus, 2 * pause);
  assert.deepEqual(await pending(prometheus), ['RaftClusterSharedNode db/orders', 'RaftClusterSharedNode db/stock']);
  await draw(prometheus, { start, end: Date.now() / 1000 }, 'whole-scenario');
  const unhealthy = (await prometheus.ruleHealth()).filter(({ health }) => health !== 'ok');
  assert.deepEqual(unhealthy, [], 'alerts that Prometheus cannot evaluate');
} finally {
  await bed.stop();
}

async function step(what: string, action: () => Promise<void>): Promise<void> {
  console.log(what);
  await action();
}

/** Waits until Prometheus has `seconds` more of samples. */
async function collectSamples(prometheus: Prometheus, seconds: number): Promise<void> {
  const end = Date.now() / 1000 + seconds;
  await waitUntil('newer samples', { timeout: 120_000, interval: 500 }, async () => {
    const [newest] = await prometheus.at('max(timestamp(up))', Date.now() / 1000);
    return (newest?.points[0]?.[1] ?? 0) >= end;
  });
}

/** The pending alerts. The scenario is too short for any to fire. */
async function pending(prometheus: Prometheus): Promise<readonly string[]> {
  const alerts = await prometheus.at('ALERTS', Date.now() / 1000);
  return alerts.map(({ labels }) => `${labels['alertname']} ${labels['namespace']}/${labels['name']}`).toSorted();
}

async function draw(prometheus: Prometheus, span: Span, name: string): Promise<void> {
  const drawings = [];
  for (const row of rows) {
    const insides = [];
    for (const panel of row.panels) insides.push(await inside(prometheus, row, panel, span));
    drawings.push({ row, insides });
  }
  const { svg, width, height } = page(`RaftClusters: ${name.replace('-', ' ')}`, drawings);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, `${name}.svg`), svg);
  await savePng(svg, name, { width, height });
  console.log(`dist/dashboard/${name}.svg, ${width}×${height}: ${rows.flatMap(({ panels }) => panels).length} panels`);
}

/** Saves a PNG if a browser is available. */
async function savePng(svg: string, name: string, viewport: { width: number; height: number }): Promise<void> {
  const browser = await startChromium();
  if (typeof browser === 'string') {
    console.log(`skipping ${name}.png: ${browser}`);
    return;
  }
  try {
    const sheet = await browser.newPage({ viewport });
    await sheet.setContent(`<body style="margin:0">${svg}</body>`);
    await sheet.screenshot({ path: join(folder, `${name}.png`) });
  } finally {
    await browser.close();
  }
}

async function inside(prometheus: Prometheus, row: Row, panel: Panel, span: Span): Promise<string> {
  const size = panelSize(row, panel.width);
  const expressions = panel.queries.map(({ expr }) => withVariables(expr));
  if (panel.kind === 'number' || panel.kind === 'table') {
    const results = await Promise.all(expressions.map((expr) => prometheus.at(expr, span.end)));
    for (const [index, result] of results.entries())
      assert.notEqual(result.length, 0, `${panel.title}: no data for ${expressions[index]}`);
    return panel.kind === 'table'
      ? table(panel, results, size.width)
      : number(panel, results[0]?.[0]?.points[0]?.[1] ?? NaN, size);
  }
  const results = await Promise.all(expressions.map((expr) => prometheus.over(expr, span.start, span.end)));
  const curves = results.flatMap((result, index) =>
    result.map(({ labels, points }) => ({ name: named(panel.queries[index]?.legend ?? '', labels), points })),
  );
  for (const [index, result] of results.entries())
    assert.notEqual(result.length, 0, `${panel.title}: no data for ${expressions[index]}`);
  const byName = curves.toSorted((a, b) => a.name.localeCompare(b.name));
  return chart(panel, byName, span, size, 2 * interval);
}

/** Substitutes the variables as Grafana does when all RaftClusters are selected. */
function withVariables(expr: string): string {
  return expr.replaceAll(/\$(namespace|name)\b/g, '.*').replaceAll('$__rate_interval', '15s');
}

function named(legend: string, labels: Readonly<Record<string, string>>): string {
  return legend.replaceAll(/\{\{(\w+)\}\}/g, (_, label: string) => labels[label] ?? '');
}
