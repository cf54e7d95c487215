import { html } from '../html.ts';
import type { Html } from '../html.ts';
import { classesOf } from './standing.ts';
import type { Health } from './standing.ts';

const badgeLabels: Readonly<Record<Health['kind'], string>> = {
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
export function badge(health: Health): Html {
  return html`<span class="badge ${classesOf(health)}">${badgeLabels[health.kind]}</span>`;
}
