import type { Condition } from '../api/conditions.ts';
import { describeTolerances } from '../api/failure-domains.ts';
import type { RaftClusterStatus } from '../api/raftcluster.ts';
import { reasonTexts } from '../api/reasons.ts';
import type { Reason } from '../api/reasons.ts';
import type { StoredReason } from '../api/status-values.ts';
import { isKnownReason } from '../api/status-values.ts';
import { labelOf } from '../api/text.ts';
import { classesOf, describeQuorum } from './health.ts';
import type { Health } from './health.ts';
import { html } from './html.ts';
import type { Content, Html } from './html.ts';
import type { Lead } from './lead.ts';
import { linked } from './manual-links.ts';
import {
  describeMemberState,
  glyph,
  isSettling,
  memberStateOf,
  memberStates,
  shapeOf,
  timeUntilRemovable,
} from './member-glyphs.ts';
import type { MemberRow, PodState } from './source.ts';
import { ago, between, since } from './time.ts';

/** The top of a cluster page: the state and its cause, what to do, then the quorum. */
export function summary({ states, action, later }: Lead, health: Health, status: RaftClusterStatus): Content {
  const quorum = describeQuorum(status, health);
  const tolerances = describeTolerances(status);
  return [
    states.length > 0 &&
      html`<div class="lead ${classesOf(health)}">
        ${states.map(({ cause, text }) => html`<p>${cause !== undefined && html`<b>${causeName(cause)}.</b> `}${linked(text)}</p>`)}
        ${action !== undefined && html`<p class="remedy"><b>What to do:</b> ${linked(action)}</p>`}
        ${later !== undefined && html`<p>${linked(later)}</p>`}
      </div>`,
    quorum !== undefined && html`<p class="quorum">${quorum}</p>`,
    tolerances !== undefined && html`<p class="quorum">${tolerances}.</p>`,
  ];
}

interface MemberListOptions {
  readonly status: RaftClusterStatus;
  readonly health: Health;
  readonly lead: Lead;
  /** `spec.removal.delay` in milliseconds; undefined if the spec is invalid. */
  readonly delay: number | undefined;
  readonly podState: (name: string) => PodState;
  readonly now: number;
}

/** One row per member, unhealthy ones first. Members with the same message share a card, which shows it once. */
export function memberList(options: MemberListOptions): Content {
  const { status, health, lead } = options;
  // A member that has the reason of the whole cluster has its message too.
  const isInLead = ({ id, name, reason }: MemberRow): boolean =>
    lead.subjects.includes(name || id) || (reason === health.reason && lead.subjects.length === 0);
  const order = Object.keys(memberStates);
  const rank = (member: MemberRow): number => order.indexOf(memberStateOf(member, status));
  const members = (status.members ?? []).toSorted((a, b) => rank(a) - rank(b) || ordinalOf(a) - ordinalOf(b));
  const cards = [...Map.groupBy(members, ({ message }) => message)].map(
    ([message, group]) =>
      html`<li class="${group[0] && memberStateOf(group[0], status)}">
        ${group.map((member) => memberRow(member, options))}
        ${!group.some(isInLead) && html`<p class="why">${linked(message)}</p>`}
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

function memberRow(member: MemberRow, { status, delay, podState, now }: MemberListOptions): Html {
  const { suffrage, verdict, reason } = member;
  const state = memberStateOf(member, status);
  const left = timeUntilRemovable(member, now);
  const part = left === undefined || delay === undefined || !isSettling(member) ? undefined : left / delay;
  const term = state === 'leader' && status.term !== undefined && ` in term ${status.term}`;
  return html`<div class="member">
    <svg aria-hidden="true" width="28" height="28" viewBox="0 0 32 32">${glyph(shapeOf(member), state, part)}</svg>
    <h3>${labelOf(member)}${podNote(member, podState)}</h3>
    <p class="is">${describeMemberState(member, status, now)}${term}${suffrage !== 'Voter' && ', non-voter'}</p>
    <p class="verdict">${verdict !== reason && `${verdict}: `}${causeName(reason)} ${since(member.since, now)}</p>
    ${placeNote(member)}
  </div>`;
}

/** Marks a member whose pod is gone or terminating. The pod is named where the member is not named after it. */
function podNote({ id, name = id, statefulSet, ordinal }: MemberRow, podState: MemberListOptions['podState']): Content {
  if (statefulSet === undefined || ordinal === undefined) return undefined;
  const pod = `${statefulSet}-${ordinal}`;
  const state = podState(pod);
  const subject = pod === name ? 'pod' : `pod ${pod}`;
  if (state === 'gone' || state === 'terminating') return html` <span class="pod ${state}">${subject} ${state}</span>`;
  return pod !== name && html` <span class="pod">${subject}</span>`;
}

function placeNote({ node, zone }: MemberRow): Content {
  return node !== undefined && html`<p class="place">Node ${node}${zone !== undefined && `, zone ${zone}`}</p>`;
}

function ordinalOf({ ordinal }: MemberRow): number {
  return ordinal ?? Infinity;
}

type SetRow = NonNullable<RaftClusterStatus['statefulSets']>[number];

/** The replicas and voters of each StatefulSet, and how far it can be scaled down now. */
export function statefulSets({ statefulSets: sets = [] }: RaftClusterStatus): Content {
  return (
    sets.length > 0 &&
    html`<h2>StatefulSets</h2>
      <table>
        <thead>
          <tr>
            <th scope="col">Name</th>
            <th scope="col">Replicas</th>
            <th scope="col">Voters</th>
            <th scope="col">Live</th>
            <th scope="col">Safe scale-down</th>
          </tr>
        </thead>
        <tbody>
          ${sets.map(statefulSetRow)}
        </tbody>
      </table>`
  );
}

function statefulSetRow({ name, replicas, voters, liveVoters, minSafeReplicas }: SetRow): Html {
  return html`<tr>
    <th scope="row">${name}</th>
    <td>${replicas}</td>
    <td>${voters}</td>
    <td>${liveVoters}</td>
    <td>${minSafeReplicas < replicas ? `to ${minSafeReplicas}` : 'none now'}</td>
  </tr>`;
}

type Removal = NonNullable<RaftClusterStatus['removals']>[number];

/** The removal in flight, if any. */
export function removalInFlight({ removal }: RaftClusterStatus): Content {
  if (removal === undefined) return undefined;
  const { member, phase, attempts, holder } = removal;
  return html`<p class="notice" role="status">
    <b>In flight:</b> ${phase === 'Removing' ? 'removal' : 'cleanup'} of ${member}, attempt ${attempts}, by ${holder}.
  </p>`;
}

/** Recent removals, newest first, each with the store's response and the evidence for its result. */
export function removals({ removals: finished = [] }: RaftClusterStatus, now: number): Content {
  return (
    finished.length > 0 &&
    html`<h2>Recent removals</h2>
      <ul class="removals">
        ${finished.toReversed().map((removal) => removalRow(removal, now))}
      </ul>`
  );
}

function removalRow({ member, result, startedAt, finishedAt, answer: response, evidence }: Removal, now: number): Html {
  return html`<li>
    <h3>${member}</h3>
    <p class="result">
      <b>${result === 'Removed' ? '✓ Removed' : '✕ Not removed'}</b> ${ago(finishedAt, now)}, after
      ${between(startedAt, finishedAt)}
    </p>
    <dl>
      <div>
        <dt>Store response</dt>
        <dd>${response === '' ? 'none' : response}</dd>
      </div>
      <div>
        <dt>Evidence</dt>
        <dd>${evidence}</dd>
      </div>
    </dl>
  </li>`;
}

/** Running pods that are not members, with the reason. */
export function absentees({ absentees: pods = [] }: RaftClusterStatus, lead: Lead): Content {
  return (
    pods.length > 0 &&
    html`<h2>Pods that are not members</h2>
      <dl class="facts">
        ${pods.map(
          ({ pod, why, message }) =>
            html`<div>
              <dt>${pod}: ${why}</dt>
              ${!lead.subjects.includes(pod) && html`<dd>${linked(message)}</dd>`}
            </div>`,
        )}
      </dl>`
  );
}

/** Cleaned-up leftover records and applied decommission entries. */
export function leftovers({ leftovers: cleaned = [], decommissioned = [] }: RaftClusterStatus, now: number): Content {
  return (
    cleaned.length + decommissioned.length > 0 &&
    html`<h2>Other actions</h2>
      <dl class="facts">
        ${cleaned.map(
          ({ id, cleanedAt }) =>
            html`<div>
              <dt>${id}</dt>
              <dd>Leftover records cleaned up ${ago(cleanedAt, now)}</dd>
            </div>`,
        )}
        ${decommissioned.map(
          (id) =>
            html`<div>
              <dt>${id}</dt>
              <dd>spec.decommission entry applied</dd>
            </div>`,
        )}
      </dl>`
  );
}

/** Reasons whose messages only repeat the quorum line, the members and the StatefulSet table. */
const routine: readonly StoredReason[] = [
  'Healthy',
  'InSync',
  'DeadVoterPending',
  'ScaleDownPossible',
  'NoMargin',
  'NotBlocked',
  'SizeReached',
];

/** The conditions, as kubectl and GitOps tools read them. A message is shown only for a reason not yet explained. */
export function conditionList(status: RaftClusterStatus, health: Health, now: number): Content {
  const { conditions = [], members = [] } = status;
  const explained = new Set([...routine, health.reason, ...members.map(({ reason }) => reason)]);
  const isNew = (condition: Condition): boolean =>
    !explained.has(condition.reason) && conditions.find(({ reason }) => reason === condition.reason) === condition;
  return (
    conditions.length > 0 &&
    html`<h2>Conditions</h2>
      <dl class="facts conditions">
        ${conditions.map(
          (condition) =>
            html`<div>
              <dt>${condition.type}: ${condition.status} ${since(condition.lastTransitionTime, now)}</dt>
              <dd>${causeName(condition.reason)}</dd>
              ${isNew(condition) && html`<dd class="why">${linked(condition.message)}</dd>`}
            </div>`,
        )}
      </dl>`
  );
}

/** A reason, with its meaning from docs/reference/reasons.md as a tooltip. */
function reasonName(reason: Reason): Html {
  return html`<abbr title="${reasonTexts[reason].meaning}">${reason}</abbr>`;
}

function causeName(cause: string): Content {
  return isKnownReason(cause) ? reasonName(cause) : cause;
}
