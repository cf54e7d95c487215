import { Counter, Histogram, Registry } from 'prom-client';

import type { Metrics, Sample, Sampled } from '../ports/metrics.ts';
import { metricCatalogue } from './metric-catalogue.ts';
import type { Metric, Series } from './metric-catalogue.ts';

/** Seconds, from an in-memory response up to the longest removal timeout. */
const buckets = [0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 120];

/** Holds the counters and histograms, and exposes them together with the sampled metrics. */
export class MetricRegistry implements Metrics {
  readonly #registry = new Registry();
  readonly #counted = new Map<string, Counter>();
  readonly #timed = new Map<string, Histogram>();

  constructor() {
    for (const [name, { kind, labels, help, isSampled, series }] of Object.entries(metricCatalogue)) {
      if (isSampled) continue;
      const options = { name, help, labelNames: labels, registers: [this.#registry] };
      if (kind === 'histogram') this.#timed.set(name, new Histogram({ ...options, buckets }));
      else this.#counted.set(name, new Counter(options));
      for (const known of series) {
        this.#counted.get(name)?.inc(known, 0);
        this.#timed.get(name)?.zero(known);
      }
    }
  }

  count(name: string, series: Series): void {
    this.#counted.get(name)?.inc(series);
  }

  time(name: string, series: Series, duration: number): void {
    this.#timed.get(name)?.observe(series, duration / 1000);
  }

  /**
   * Yields text format 0.0.4 in chunks. With thousands of RaftClusters it is megabytes, so it is generated only as fast
   * as it is consumed. Sampled metrics reflect the current state, so obsolete series disappear.
   */
  async *expose(sampled: Sampled): AsyncGenerator<string, void> {
    for (const [name, metric] of Object.entries(metricCatalogue)) {
      if (metric.isSampled) yield* sampledText(name, metric, sampled[name]?.() ?? []);
      else yield `${await this.#registry.getSingleMetricAsString(name)}\n`;
    }
  }
}

/** A chunk takes a few milliseconds to generate. The server yields between chunks. */
const linesPerChunk = 1000;

/** Yields one metric in text format 0.0.4, in chunks. */
function* sampledText(
  name: string,
  { kind, help }: Pick<Metric, 'kind' | 'help'>,
  samples: Iterable<Sample>,
): Generator<string, void> {
  let text = `# HELP ${name} ${help}\n# TYPE ${name} ${kind}\n`;
  let lines = 2;
  for (const { labels, value } of samples) {
    text += `${name}${formatLabels(labels)} ${value === Infinity ? '+Inf' : value}\n`;
    if (++lines < linesPerChunk) continue;
    yield text;
    text = '';
    lines = 0;
  }
  if (lines > 0) yield text;
}

/** Concatenates directly: 10,000 RaftClusters have 120,000 series, and joining arrays takes three times as long. */
function formatLabels(labels: Sample['labels']): string {
  let text = '';
  for (const label in labels) text += `${text === '' ? '{' : ','}${label}="${escaped(labels[label] ?? '')}"`;
  return text === '' ? '' : `${text}}`;
}

function escaped(text: string): string {
  // Fast path: there are hundreds of thousands of values, and most need no escaping.
  if (!/[\\\n"]/.test(text)) return text;
  return text.replaceAll('\\', '\\\\').replaceAll('\n', '\\n').replaceAll('"', '\\"');
}
