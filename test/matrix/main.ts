/** Breaks real stores, and fails if the status, an alert, a screen or the advice is wrong. See README.md. */
import { setMaxListeners } from 'node:events';
import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { inspect, parseArgs } from 'node:util';

import { printFailedCase } from '../../scripts/steps/count.ts';
import { prometheusPrograms } from '../testbed/build/prometheus.ts';
import { brokenImages } from '../twins/broken-images.ts';
import { type Cluster, startCluster } from '../twins/cluster.ts';
import { StartGate } from '../twins/start-gate.ts';
import { Alerts } from './alerts.ts';
import { cells, inapplicable } from './cells/all.ts';
import type { Cell } from './cells/cell.ts';
import type { Evidence } from './judge.ts';
import { Report } from './report.ts';
import { runCell } from './run-cell.ts';
import { EXTRA_IMAGES } from './stores/create.ts';
import { Subject } from './subject.ts';

const ROOT = resolve(import.meta.dirname, '../..');

const { values: options } = parseArgs({
  options: {
    cells: { type: 'string', default: '' },
    product: { type: 'string', default: ROOT },
    out: { type: 'string', default: resolve(ROOT, 'dist/matrix') },
    jobs: { type: 'string', default: String(Math.min(11 * availableParallelism(), 40)) },
    repair: { type: 'boolean', default: true },
    list: { type: 'boolean', default: false },
  },
  allowNegative: true,
});
if (!/^[1-9]\d*$/.test(options.jobs)) throw new RangeError(`JOBS must be a positive integer, not ${options.jobs}`);
const isSelected = ({ name }: { readonly name: string }) => new RegExp(options.cells).test(name);
const selected = cells.filter(isSelected);
if (selected.length === 0) throw new RangeError(`no cell matches ${options.cells}. LIST=1 prints their names.`);
const report = new Report(options.out);

if (options.list) list();
else await runAll();

function list(): void {
  for (const { name } of selected) console.log(name);
  for (const { name, notApplicable } of inapplicable.filter(isSelected))
    console.log(`${name} does not apply. ${notApplicable}`);
}

async function runAll(): Promise<void> {
  const programs = await prometheusPrograms(console.error);
  if ('missing' in programs) throw new Error(`cannot run here: ${programs.missing}`);
  const images = await extraImages();
  const product = resolve(options.product);
  const cluster = await startCluster(product);
  const { bed, operator, signal } = cluster;
  setMaxListeners(0, signal);
  bed.addImages({ ...images, ...brokenImages(images, bed.run) });
  const alerts = new Alerts(operator.process, programs.promtool, bed.run, product);
  // A cell has half the pods of a seed, and a shorter life.
  const gate = new StartGate(bed.kube, { prompt: 3, most: 40 });
  const queue = selected.toSorted((a, b) => waitOf(b) - waitOf(a)).values();
  let passed = 0;
  const workers = selected.slice(0, Number(options.jobs)).map(async () => {
    for (const cell of queue) {
      await gate.pass();
      if (signal.aborted) return;
      if (await runAndPrint(cluster, alerts, cell)) passed++;
      else printFailedCase(cell.name);
    }
  });
  await Promise.all(workers);
  if (signal.aborted) return;
  await bed.stop();
  console.log(`Matrix: ${selected.length} cells, with their screens and timelines in ${options.out}`);
  console.log(`${passed} passed, ${selected.length - passed} failed`);
  process.exitCode = passed === selected.length ? 0 : 1;
}

/** Only those that the selected cells need. */
async function extraImages(): Promise<Record<string, string>> {
  const images: Record<string, string> = {};
  for (const [image, find] of Object.entries(EXTRA_IMAGES))
    if (selected.some((cell) => image === (cell.image ?? cell.store))) images[image] = await find();
  return images;
}

/** The cells that wait longest start first. The others alternate between the stores, because Vault needs the most CPU. */
function waitOf({ detection = 0, delay = 0 }: Cell): number {
  return detection + delay;
}

async function runAndPrint(cluster: Cluster, alerts: Alerts, cell: Cell): Promise<boolean> {
  const subject = new Subject(cluster, cells.indexOf(cell), cell);
  const onDiagnosis = (evidence: Evidence) => report.saveDiagnosis(cell, subject, evidence);
  const startedAt = Math.round(process.uptime());
  const title = (verdict: string) => `${cell.name}: ${verdict}, ${startedAt}s to ${Math.round(process.uptime())}s`;
  try {
    const result = await runCell(subject, cell, { alerts, repairs: options.repair, onDiagnosis });
    const { findings } = result;
    report.addRow(cell, result);
    console.log(title(findings.length === 0 ? 'passed' : 'FAILED'));
    for (const { check, text } of findings) console.log(`  ${check}: ${text}`);
    if (findings.length > 0 && process.env['CI']) console.log(subject.timeline.toString());
    return findings.length === 0;
  } catch (error) {
    if (!cluster.signal.aborted) console.log(`${title('not judged')}\n${inspect(error)}`);
    return false;
  } finally {
    report.save(cell, 'timeline.txt', subject.timeline.toString());
  }
}
