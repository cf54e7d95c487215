import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { glyph, shapeOf, size } from './glyph.ts';
import { html } from '../html.ts';
import type { Html } from '../html.ts';
import { describeMemberState, memberStateOf, memberStates } from './member-state.ts';
import { labelOf } from '../../api/label.ts';

/** How many stand in a row: fits the narrowest screens. */
const maxColumns = 8;
const step = size + 4;

/** All members of a RaftCluster in one small picture, with a title that says in words what it shows. */
export function votersPicture(status: RaftClusterStatus, now: number): Html | undefined {
  const members = status.members ?? [];
  if (members.length === 0) return undefined;
  const columns = Math.min(maxColumns, members.length);
  const width = columns * step - 4;
  const height = Math.ceil(members.length / maxColumns) * step - 4;
  const glyphs = members.map(
    (member, index) =>
      html`<g transform="translate(${(index % maxColumns) * step} ${Math.floor(index / maxColumns) * step})"
        >${glyph(shapeOf(member), memberStateOf(member, status))}</g
      >`,
  );
  return html`<svg class="voters" role="img" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">
    <title>${pictureTitle(status, now)}</title>
    ${glyphs}
  </svg>`;
}

/** `3 members: arc-4 waiting, 12s left; 1 leader, 1 live` */
function pictureTitle(status: RaftClusterStatus, now: number): string {
  const members = status.members ?? [];
  const order = Object.keys(memberStates);
  const kinds = Map.groupBy(members, (member) => memberStateOf(member, status));
  const sorted = [...kinds].toSorted(([a], [b]) => order.indexOf(a) - order.indexOf(b));
  const parts = sorted.map(([state, group]) => {
    const [only] = group;
    return group.length === 1 && only
      ? `${labelOf(only)} ${describeMemberState(only, status, now)}`
      : `${group.length} ${memberStates[state]}`;
  });
  return `${members.length} ${members.length === 1 ? 'member' : 'members'}: ${parts.join('; ')}`;
}
