import { html } from '../html.ts';
import type { Html } from '../html.ts';
import { classesOf } from './standing.ts';
import type { Standing } from './standing.ts';

const words: Readonly<Record<Standing['kind'], string>> = {
  stalled: '✕ Stalled',
  notReady: '✕ Not ready',
  unknown: '? Unknown',
  new: '… New',
  blocked: '! Ready, removal blocked',
  working: '✓ Ready, reconciling',
  suspended: '‖ Suspended',
  ready: '✓ Ready',
};

/** How a RaftCluster is, in a word with a sign before it: its colour only repeats that. */
export function badge(standing: Standing): Html {
  return html`<span class="badge ${classesOf(standing)}">${words[standing.kind]}</span>`;
}
