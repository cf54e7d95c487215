import type { Condition } from '../../api/conditions.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { Reason } from '../../api/reasons.ts';
import { html } from '../html.ts';
import type { Content } from '../html.ts';
import type { Health } from '../signs/standing.ts';
import { since } from '../signs/time-ago.ts';
import { reasonName } from './reason-name.ts';

/** Reasons whose messages only repeat the quorum line, the members and the StatefulSet table. */
const routine: readonly Reason[] = ['Healthy', 'InSync', 'ScaleDownPossible', 'NoMargin', 'NotBlocked', 'SizeReached'];

/** The conditions, as kubectl and GitOps tools read them. A message is shown only for a reason not yet explained. */
export function conditionList(status: RaftClusterStatus, health: Health, now: number): Content {
  const { conditions = [], members = [] } = status;
  const explained = new Set([...routine, health.reason, ...members.map(({ reason }) => reason)]);
  const isNew = (condition: Condition): boolean =>
    !explained.has(condition.reason) &&
    conditions.find(({ reason }) => reason === condition.reason) === condition &&
    !members.some(({ message }) => condition.message.includes(message));
  return (
    conditions.length > 0 &&
    html`<h2>Conditions</h2>
      <dl class="facts conditions">
        ${conditions.map(
          (condition) =>
            html`<div>
              <dt>${condition.type}: ${condition.status} ${since(condition.lastTransitionTime, now)}</dt>
              <dd>${reasonName(condition.reason)}</dd>
              ${isNew(condition) && html`<dd class="why">${condition.message}</dd>`}
            </div>`,
        )}
      </dl>`
  );
}
