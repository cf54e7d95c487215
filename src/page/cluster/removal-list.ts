import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { html } from '../html.ts';
import type { Content, Html } from '../html.ts';
import type { Health } from '../signs/standing.ts';
import { ago, between } from '../signs/time-ago.ts';
import { isInSummary } from './summary.ts';

type Removal = NonNullable<RaftClusterStatus['removals']>[number];

/** The one removal that is under way, if any. */
export function removalInFlight({ removal }: RaftClusterStatus): Content {
  if (removal === undefined) return undefined;
  const { member, phase, attempts, holder } = removal;
  return html`<p class="notice" role="status">
    <b>In flight:</b> ${phase === 'Removing' ? 'removal' : 'cleanup'} of ${member}, attempt ${attempts}, by ${holder}.
  </p>`;
}

/** The last finished removals, the newest first, each with what the store answered and what proved its end. */
export function removals({ removals: finished = [] }: RaftClusterStatus, now: number): Content {
  return (
    finished.length > 0 &&
    html`<h2>Recent removals</h2>
      <ul class="removals">
        ${finished.toReversed().map((removal) => removalRow(removal, now))}
      </ul>`
  );
}

function removalRow({ member, result, startedAt, finishedAt, answer, evidence }: Removal, now: number): Html {
  return html`<li>
    <h3>${member}</h3>
    <p class="result">
      <b>${result === 'Removed' ? '✓ Removed' : '✕ Not removed'}</b> ${ago(finishedAt, now)}, after
      ${between(startedAt, finishedAt)}
    </p>
    <dl>
      <div>
        <dt>Store response</dt>
        <dd>${answer === '' ? 'none' : answer}</dd>
      </div>
      <div>
        <dt>Evidence</dt>
        <dd>${evidence}</dd>
      </div>
    </dl>
  </li>`;
}

/** Pods that run but are no members, with why. */
export function absentees({ absentees: pods = [] }: RaftClusterStatus, health: Health): Content {
  return (
    pods.length > 0 &&
    html`<h2>Pods that are not members</h2>
      <dl class="facts">
        ${pods.map(
          ({ pod, why, message }) =>
            html`<div>
              <dt>${pod}: ${why}</dt>
              ${!isInSummary(message, health) && html`<dd>${message}</dd>`}
            </div>`,
        )}
      </dl>`
  );
}

/** What was done besides removals of members. */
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
