import type { RaftClusterStatus } from '../api/raftcluster.ts';
import { labelOf } from '../api/text.ts';
import { parseTime } from '../ports/wall-time.ts';
import { html } from './html.ts';
import type { Html } from './html.ts';
import type { MemberRow } from './source.ts';
import { formatDuration } from './time.ts';

/** The displayed state of a member. Each has its own mark and label, so that colour is not needed. */
type MemberState = 'leader' | 'live' | 'doubtful' | 'dead' | 'unknown' | 'waiting' | 'blocked' | 'removing';

/** The labels, in display order: changing and unhealthy members first. */
export const memberStates: Readonly<Record<MemberState, string>> = {
  removing: 'being removed',
  blocked: 'blocked',
  waiting: 'waiting to be removed',
  doubtful: 'live, needs attention',
  dead: 'not live',
  unknown: 'liveness unknown',
  leader: 'leader',
  live: 'live',
};

/** While `liveVoters` is unknown, a member that is not reported as live is unknown rather than dead. */
export function memberStateOf(member: MemberRow, { leader, liveVoters }: RaftClusterStatus): MemberState {
  if (member.verdict === 'Removing') return 'removing';
  if (member.live && leader !== undefined && [member.id, member.name].includes(leader)) return 'leader';
  if (member.live) return member.verdict === 'Blocked' ? 'doubtful' : 'live';
  if (member.verdict === 'Waiting') return 'waiting';
  if (member.verdict === 'Blocked') return 'blocked';
  return liveVoters === undefined ? 'unknown' : 'dead';
}

/** Such as `waiting, 12s left` or `not live`. `now` is wall time in milliseconds. */
export function describeMemberState(member: MemberRow, status: RaftClusterStatus, now: number): string {
  const left = timeUntilRemovable(member, now);
  if (left !== undefined) return left > 0 ? `waiting, ${formatDuration(left)} left` : 'rechecking now';
  return memberStates[memberStateOf(member, status)];
}

export function isSettling({ reason }: Pick<MemberRow, 'reason'>): boolean {
  return reason === 'Settling';
}

/** Milliseconds until a member's wait ends, negative once it has. Undefined if the member is not in a timed wait. */
export function timeUntilRemovable({ removableAt }: Pick<MemberRow, 'removableAt'>, now: number): number | undefined {
  const end = removableAt === undefined ? undefined : parseTime(removableAt);
  return end === undefined ? undefined : end - now;
}

/** The width and height of a glyph, in SVG units. */
const size = 32;

/** A voter is a circle, a non-voter a square, and a member outside `spec.members` a diamond. */
const shapes = {
  voter: html`<circle cx="16" cy="16" r="13" />`,
  nonvoter: html`<rect x="4" y="4" width="24" height="24" rx="2" />`,
  unmanaged: html`<path d="M16 1 31 16 16 31 1 16Z" />`,
};

type Shape = keyof typeof shapes;

/** Full shapes are live, hollow ones are not. */
const marks: Readonly<Record<MemberState, Html>> = {
  leader: html`<path class="m" d="m16 7 2.7 5.9 6.4.7-4.8 4.3 1.4 6.3-5.7-3.2-5.7 3.2 1.4-6.3-4.8-4.3 6.4-.7z" />`,
  live: html`<path class="s" d="m10 16.5 4 4.5 8-9.5" />`,
  doubtful: html`<path class="s" d="M16 8.5v9m0 4.5v.5" />`,
  dead: html`<path class="s" d="m11 11 10 10m0-10L11 21" />`,
  unknown: html`<path class="s" d="M12 12.5a4 4 0 1 1 5.5 3.8q-1.5.7-1.5 2.2m0 4v.5" />`,
  waiting: html`<path class="s" d="M16 9.5V16l4.5 3" />`,
  blocked: html`<path class="s" d="M16 8.5v9m0 4.5v.5" />`,
  removing: html`<path class="s" d="M9.5 16h13" />`,
};

/** An SVG fragment. `left` is the remaining fraction of the removal delay, from 0 to 1. */
export function glyph(shape: Shape, state: MemberState, left?: number): Html {
  if (left === undefined) return html`<g class="${state}">${shapes[shape]}${marks[state]}</g>`;
  const part = Math.round(Math.min(1, Math.max(0, left)) * 100);
  const arc = html`<circle
    class="t"
    cx="16"
    cy="16"
    r="13"
    pathLength="100"
    stroke-dasharray="${part} 100"
    transform="rotate(-90 16 16)"
  />`;
  return html`<g class="${state}">${shapes[shape]}${arc}${marks[state]}</g>`;
}

export function shapeOf({ suffrage, verdict }: Pick<MemberRow, 'suffrage' | 'verdict'>): Shape {
  if (verdict === 'Unmanaged') return 'unmanaged';
  return suffrage === 'Voter' ? 'voter' : 'nonvoter';
}

/** Glyphs per row, few enough for the narrowest screens. */
const maxColumns = 8;
const step = size + 4;

/** One SVG of all members of a RaftCluster, with a title that describes it in text. */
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

const shapeLegend: readonly (readonly [Shape, MemberState, string])[] = [
  ['voter', 'live', 'circle: voter'],
  ['nonvoter', 'live', 'square: non-voter'],
  ['unmanaged', 'live', 'diamond: not in spec.members'],
];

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
