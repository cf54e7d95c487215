import { reasonTexts } from '../../api/reasons.ts';
import type { Reason } from '../../api/reasons.ts';
import { html } from '../html.ts';
import type { Html } from '../html.ts';

/** A reason, with its meaning from docs/reference/reasons.md as a tooltip. */
export function reasonName(reason: Reason): Html {
  return html`<abbr title="${reasonTexts[reason].meaning}">${reason}</abbr>`;
}
