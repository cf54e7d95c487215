import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { Cell } from './cells/cell.ts';
import type { Evidence } from './judge.ts';
import type { CellResult } from './run-cell.ts';
import type { Subject } from './subject.ts';

const HEADER = '| Cell | Can write | Ready | Alerts | Repair | Findings |\n| --- | --- | --- | --- | --- | --- |';

/** Saves what each cell showed in a folder, and one table of all. */
export class Report {
  readonly #folder: string;
  readonly #rows: string[] = [];

  constructor(folder: string) {
    this.#folder = folder;
  }

  async saveDiagnosis(cell: Cell, { cluster, twin }: Subject, { screens, samples, alerts }: Evidence): Promise<void> {
    const { conditions = [] } = cluster.view.raftClusters(twin.namespace)[0]?.status ?? {};
    const summary = [
      `New clients ${samples.at(-1)?.canWrite ? 'can' : 'cannot'} write.`,
      `Alerts: ${alerts.map(({ name }) => name).join(', ')}`,
      ...conditions.map(({ type, status, reason, message }) => `${type} ${status}/${reason}: ${message}`),
      `$ kubectl raft status NAME (exit ${screens.raftCluster.code})\n${screens.raftCluster.text}`,
      `$ kubectl raft status sts/NAME (exit ${screens.statefulSet.code})\n${screens.statefulSet.text}`,
    ];
    this.save(cell, 'diagnosis.txt', summary.join('\n\n'));
    const { stdout } = await cluster.bed.kubectl(['get', 'raft,sts,pods,pvc', '-n', twin.namespace, '-o', 'json']);
    this.save(cell, 'objects.json', stdout);
  }

  save({ name }: Cell, file: string, text: string): void {
    const folder = join(this.#folder, name.replace('/', '-'));
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, file), `${text}\n`);
  }

  addRow({ name }: Cell, { evidence, findings, steps }: CellResult): void {
    const { canWrite, ready } = evidence.samples.at(-1) ?? {};
    const columns = [
      name,
      canWrite ? 'yes' : 'no',
      `${ready?.status}/${ready?.reason}`,
      evidence.alerts.map((alert) => alert.name.replace('RaftCluster', '')).join(', ') || 'none',
      steps?.join('; ') ?? 'skipped',
      findings.map(({ check, text }) => `${check}: ${text}`).join('; '),
    ];
    this.#rows.push(`| ${columns.map((text) => text.replaceAll('|', String.raw`\|`)).join(' | ')} |`);
    writeFileSync(join(this.#folder, 'table.md'), `${[HEADER, ...this.#rows.toSorted()].join('\n')}\n`);
  }
}
