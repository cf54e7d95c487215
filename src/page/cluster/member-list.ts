import { labelOf } from '../../api/label.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { html } from '../html.ts';
import type { Content, Html } from '../html.ts';
import { glyph, shapeOf } from '../signs/glyph.ts';
import { describeMemberState, isSettling, memberStateOf, memberStates, timeLeft } from '../signs/member-state.ts';
import type { Health } from '../signs/standing.ts';
import { since } from '../signs/time-ago.ts';
import type { Member, PodState } from '../source.ts';
import { reasonName } from './reason-name.ts';
import { isInSummary } from './summary.ts';

export interface MemberListOptions {
  readonly status: RaftClusterStatus;
  readonly health: Health;
  /** `spec.removal.delay` in milliseconds; undefined if the spec is invalid. */
  readonly delay: number | undefined;
  readonly podState: (name: string) => PodState;
  readonly now: number;
}

/** One row per member, those in trouble first. Members with the same message share a card, which shows it once. */
export function memberList(options: MemberListOptions): Content {
  const { status, health } = options;
  const order = Object.keys(memberStates);
  const rank = (member: Member): number => order.indexOf(memberStateOf(member, status));
  const members = (status.members ?? []).toSorted((a, b) => rank(a) - rank(b) || ordinalOf(a) - ordinalOf(b));
  const cards = [...Map.groupBy(members, ({ message }) => message)].map(
    ([message, group]) =>
      html`<li class="${group[0] && memberStateOf(group[0], status)}">
        ${group.map((member) => memberRow(member, options))}
        ${!isInSummary(message, health) && html`<p class="why">${message}</p>`}
      </li>`,
  );
  return (
    cards.length > 0 &&
    html`<h2>Members</h2>
      <ul class="members">
        ${cards}
      </ul>`
  );
}

function memberRow(member: Member, { status, delay, podState, now }: MemberListOptions): Html {
  const { suffrage, verdict, reason } = member;
  const state = memberStateOf(member, status);
  const left = timeLeft(member, now);
  const part = left === undefined || delay === undefined || !isSettling(member) ? undefined : left / delay;
  const term = state === 'leader' && status.term !== undefined && ` in term ${status.term}`;
  return html`<div class="member">
    <svg aria-hidden="true" width="28" height="28" viewBox="0 0 32 32">${glyph(shapeOf(member), state, part)}</svg>
    <h3>${labelOf(member)}${podNote(member, podState)}</h3>
    <p class="is">${describeMemberState(member, status, now)}${term}${suffrage !== 'Voter' && ', non-voter'}</p>
    <p class="verdict">${verdict !== reason && `${verdict}: `}${reasonName(reason)} ${since(member.since, now)}</p>
  </div>`;
}

/** Marks a member whose pod is gone or terminating. The pod is named where the member is not named after it. */
function podNote({ id, name = id, statefulSet, ordinal }: Member, podState: MemberListOptions['podState']): Content {
  if (statefulSet === undefined || ordinal === undefined) return undefined;
  const pod = `${statefulSet}-${ordinal}`;
  const state = podState(pod);
  const subject = pod === name ? 'pod' : `pod ${pod}`;
  if (state === 'gone' || state === 'terminating') return html` <span class="pod ${state}">${subject} ${state}</span>`;
  return pod !== name && html` <span class="pod">${subject}</span>`;
}

function ordinalOf({ ordinal }: Member): number {
  return ordinal ?? Infinity;
}
