import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { parse, stringify } from 'yaml';

import { ObservedOperator } from '../e2e/harness/operator/observed-operator.ts';
import type { Managed } from '../testbed/processes.ts';
import type { RunFolder } from '../testbed/run-folder.ts';
import { waitUntil } from '../testbed/wait-until.ts';
import type { Alert } from './judge.ts';

/** Minutes. Longer than the `for` of every failure's alert, and shorter than that of RaftClusterSharedNode. */
const DURATION = 40;

/** The series of one namespace, with their values. */
export type Scrape = ReadonlyMap<string, number>;

/** Evaluates the product's alerting rules on the operator's metrics. */
export class Alerts extends ObservedOperator {
  readonly #operator: Managed;
  readonly #promtool: string;
  readonly #run: RunFolder;
  readonly #rules: string;
  #output: string | undefined;

  constructor(operator: Managed, promtool: string, run: RunFolder, product: string) {
    super();
    const { spec } = parse(readFileSync(join(product, 'config/alerts/prometheus-rule.yaml'), 'utf8')) as {
      spec: object;
    };
    this.#operator = operator;
    this.#promtool = promtool;
    this.#run = run;
    this.#rules = run.file('rules.yaml', stringify(spec));
  }

  /** Only its start is needed, for the port. */
  get output(): string {
    return (this.#output ??= readFileSync(this.#operator.log, 'utf8').slice(0, 10_000));
  }

  /** Timestamps become relative to now, because promtool's clock starts at 0. */
  async scrape(namespace: string): Promise<Scrape> {
    const text = await waitUntil('the metrics', { timeout: 30_000, interval: 1000 }, () => this.metrics());
    const lines = text.split('\n').filter((line) => line.includes(`namespace="${namespace}"`));
    return new Map(
      lines.map((line) => {
        const [series, value] = [line.slice(0, line.lastIndexOf(' ')), Number(line.slice(line.lastIndexOf(' ')))];
        return [series, series.includes('_timestamp_seconds{') ? Math.round(value - Date.now() / 1000) : value];
      }),
    );
  }

  /** What fires if these scrapes repeat, one a minute. A state that flaps therefore resets `for`, as it really would. */
  async firing(namespace: string, scrapes: readonly Scrape[]): Promise<readonly Alert[]> {
    const minutes = Array.from({ length: DURATION + 1 }, (_, minute) => scrapes[minute % scrapes.length]);
    const input_series = [...new Set(scrapes.flatMap((scrape) => [...scrape.keys()]))].map((series) => ({
      series,
      values: minutes.map((scrape) => scrape?.get(series) ?? 'stale').join(' '),
    }));
    const expr = `count by (alertname, severity) (ALERTS{alertstate="firing", namespace="${namespace}"})`;
    const test = {
      interval: '1m',
      input_series,
      promql_expr_test: [{ expr, eval_time: `${DURATION}m`, exp_samples: [] }],
    };
    const suite = this.#run.file(`${namespace}-alerts.yaml`, stringify({ rule_files: [this.#rules], tests: [test] }));
    // promtool prints a result only if it differs from the expected one.
    const got = await promisify(execFile)(this.#promtool, ['test', 'rules', suite]).then(() => '', unexpectedResult);
    const found = got.matchAll(/alertname="(\w+)", severity="(\w+)"/g);
    return [...found]
      .map(([, name = '', severity = '']) => ({ name, severity }))
      .toSorted((a, b) => a.name.localeCompare(b.name));
  }
}

function unexpectedResult(error: { readonly stdout?: string; readonly stderr?: string }): string {
  const [, got] = /^\s*got: (.*alertname.*)$/m.exec(`${error.stdout}${error.stderr}`) ?? [];
  if (got === undefined) throw new Error('promtool failed', { cause: error });
  return got;
}
