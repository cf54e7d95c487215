import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { reasonTexts } from '../../api/reasons.ts';
import type { Reason } from '../../api/reasons.ts';
import { html } from '../html.ts';
import type { Content } from '../html.ts';
import { describeQuorum } from '../signs/quorum.ts';
import { classesOf } from '../signs/standing.ts';
import type { Health } from '../signs/standing.ts';
import { reasonName } from './reason-name.ts';

/** The top of a cluster page: what to do, then the state and its cause, then the quorum. */
export function summary(health: Health, status: RaftClusterStatus): Content {
  const { reason, message } = health;
  const remedies = remediesFor(health, status);
  const isHealthy = reason === 'Healthy';
  const quorum = describeQuorum(status, health);
  return [
    (remedies.length > 0 || !isHealthy) &&
      html`<div class="lead ${classesOf(health)}">
        ${remedies.map((remedy, index) => html`<p class="remedy">${index === 0 && html`<b>What to do:</b> `}${remedy}</p>`)}
        ${!isHealthy && html`<p>${reason !== undefined && html`<b>${reasonName(reason)}.</b> `}${message}</p>`}
      </div>`,
    quorum !== undefined && html`<p class="quorum">${quorum}</p>`,
  ];
}

/** Whether the summary already shows `message`, so that the sections below it can leave it out. */
export function isInSummary(message: string, health: Health): boolean {
  return health.reason !== 'Healthy' && health.message.includes(message);
}

/** Conditions that ask for action while they are True. */
const actionConditions: ReadonlySet<string> = new Set(['Stalled', 'RemovalBlocked', 'SizeContested']);

/** Each remedy once, that of the cluster before those of its members. */
function remediesFor({ kind, reason }: Health, { conditions = [], members = [] }: RaftClusterStatus): string[] {
  // The rest of a suspended cluster's status is out of date.
  const others = kind === 'suspended' ? [] : [...conditions.filter(needsAction), ...members].map((each) => each.reason);
  // The reasons of the dead members themselves say more than DeadVoterPending does.
  const own: Reason[] = reason === undefined || reason === 'DeadVoterPending' ? [] : [reason];
  return [...new Set([...own, ...others].map((each) => reasonTexts[each].remedy))].filter((remedy) => remedy !== '');
}

function needsAction({ type, status }: { readonly type: string; readonly status: string }): boolean {
  return status === 'True' && actionConditions.has(type);
}
