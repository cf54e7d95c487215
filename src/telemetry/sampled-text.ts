import type { Sample } from '../ports/metrics.ts';
import type { Metric } from './metric-catalogue.ts';

/** So many lines are a piece, made within some milliseconds: whoever serves them gives way to others between two. */
const linesPerChunk = 1000;

/** One metric in text format 0.0.4, piece by piece. */
export function* sampledText(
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
