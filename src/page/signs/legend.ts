import { glyph } from './glyph.ts';
import type { Shape } from './glyph.ts';
import { html } from '../html.ts';
import type { Html } from '../html.ts';
import { memberStates } from './member-state.ts';
import type { MemberState } from './member-state.ts';

const shapeLegend: readonly (readonly [Shape, MemberState, string])[] = [
  ['voter', 'live', 'circle: voter'],
  ['nonvoter', 'live', 'square: non-voter'],
  ['unmanaged', 'live', 'diamond: not in spec.members'],
];

/** What the pictures mean. */
export function legend(): Html {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Object.entries forgets the keys of a record
  const states = (Object.entries(memberStates) as [MemberState, string][]).map(
    ([state, word]) => ['voter', state, word] as const,
  );
  return html`<h2>Legend</h2>
    <ul class="legend">
      ${[...states, ...shapeLegend].map(
        ([shape, state, word]) =>
          html`<li>
            <svg aria-hidden="true" width="24" height="24" viewBox="0 0 32 32">${glyph(shape, state)}</svg> ${word}
          </li>`,
      )}
    </ul>`;
}
