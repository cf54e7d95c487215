import { Counter, Histogram, Registry } from 'prom-client';

import type { Metrics, Sample, Sampled } from '../ports/metrics.ts';
import { metricCatalogue } from './metric-catalogue.ts';
import type { Metric, Series } from './metric-catalogue.ts';

/** Seconds: from an answer in memory to a removal that runs into its longest timeout. */
const buckets = [0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 120];

/** What was counted and measured so far, and, when somebody asks, what is so at present. */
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
   * Text format 0.0.4, piece by piece: with thousands of RaftClusters it is megabytes, made only as fast as somebody takes it.
   * What is sampled is what is so at that moment: what is no longer so has no series.
   */
  async *expose(sampled: Sampled): AsyncGenerator<string, void> {
    for (const [name, metric] of Object.entries(metricCatalogue)) {
      if (metric.isSampled) yield* sampledText(name, metric, sampled[name]?.() ?? []);
      else yield `${await this.#registry.getSingleMetricAsString(name)}\n`;
    }
  }
}

/** So many lines are a piece, made within some milliseconds: whoever serves them gives way to others between two. */
const linesPerChunk = 1000;

/** One metric in text format 0.0.4, piece by piece. */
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

/** Put together piece by piece: of 10,000 RaftClusters there are 120,000, and lists of their parts take three times as long. */
function formatLabels(labels: Sample['labels']): string {
  let text = '';
  for (const label in labels) text += `${text === '' ? '{' : ','}${label}="${escaped(labels[label] ?? '')}"`;
  return text === '' ? '' : `${text}}`;
}

function escaped(text: string): string {
  // Most hold nothing of the kind, and there are hundreds of thousands.
  if (!/[\\\n"]/.test(text)) return text;
  return text.replaceAll('\\', '\\\\').replaceAll('\n', '\\n').replaceAll('"', '\\"');
}
