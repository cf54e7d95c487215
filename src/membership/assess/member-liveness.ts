import { labelOf } from '../../api/text.ts';
import type { Member, ReadFailure } from '../model/evidence.ts';
import { isDesired } from '../model/observation.ts';
import type { Context } from '../state/context.ts';
import { memberTarget } from '../state/target.ts';
import type { Target } from '../state/target.ts';
import { notLiveMessages } from '../views/liveness.ts';
import { whyNotRunning } from '../views/not-running.ts';
import type { Assessment } from './assessment.ts';

/**
 * The members that every count and row of the status shows as live. With a verified leader, these are its followers. If
 * it is verified that there is no leader, they are the members that respond. Otherwise there are none.
 */
export function liveMembers({
  raft: { live, views, configuration },
  state,
}: Pick<Context, 'raft' | 'state'>): ReadonlySet<string> {
  if (state.leader) return live;
  if (state.quorumHealthy !== 'False') return new Set();
  const responding = new Set(views.map(({ view }) => view.memberId));
  return new Set(configuration.map(({ id }) => id).filter((id) => responding.has(id)));
}

/** Lists the members that are not live and why, since their pods may be Ready. Adds a time if one should return. */
export function notLive(assessments: readonly Assessment[], context: Context): string {
  const { configuration } = context.raft;
  const named = assessments.flatMap(({ target, suffrage, since }) => {
    const isMember = configuration.some(({ id }) => id === target.id);
    const why = isMember ? whyNotLive({ ...target, suffrage }, context) : undefined;
    if (why === undefined) return [];
    return `${labelOf(target)} ${why}${isExpectedBack(target, context) ? ` (since ${since})` : ''}`;
  });
  return named.length > 0 ? ` Not live: ${named.toSorted().join(', ')}.` : '';
}

/** Whether the spec's StatefulSets desire the member's pod. Other members cannot be queried, and may be healthy. */
export function isExpectedBack(
  { podOrdinal }: Target,
  { facts, settings }: Pick<Context, 'facts' | 'settings'>,
): boolean {
  return isDesired(podOrdinal, facts) && settings.statefulSets.some(({ set }) => set === podOrdinal?.set);
}

/**
 * Why a member is not live although there is a leader, as words that follow its ID. Its pod may be Ready, so nothing
 * else may show this. Undefined if it is live, or if there is no leader.
 */
export function whyNotLive(member: Member, context: Pick<Context, 'facts' | 'settings' | 'raft' | 'state'>) {
  const { facts, settings, raft, state } = context;
  if (!state.leader || raft.live.has(member.id)) return undefined;
  const reason = raft.notLiveReasons.get(member.id);
  if (reason !== undefined) return notLiveMessages[reason];
  const { pod, podOrdinal } = memberTarget(member, facts, settings);
  // Only pods of the spec's StatefulSets are queried.
  if (pod === undefined || !settings.statefulSets.some(({ set }) => set === podOrdinal?.set))
    return 'has no pod that the operator can query';
  const known = facts.pods.get(pod);
  if (known === 'absent') return 'has no pod';
  const notRunning = whyNotRunning(pod, context);
  if (notRunning?.isStuck === true) return `has a pod that is not running (${notRunning.reason})`;
  const result = raft.newest.get(pod)?.result;
  switch (result?.kind) {
    // A pod without an IP was not queried. Any other did not respond before the poll ended.
    case undefined:
      return known?.ip === null ? 'has a pod that has not started' : failurePhrases.timeout;
    case 'view':
      return `has a pod that reports the ID ${result.view.memberId}`;
    case 'notClustered':
      return 'reports that it is not clustered';
    case 'failed':
      return (result.failure === 'removed' ? settings.store.whenRemoved : undefined) ?? failurePhrases[result.failure];
  }
}

const failurePhrases: Readonly<Record<ReadFailure, string>> = {
  unreachable: 'is unreachable',
  timeout: 'does not respond',
  tls: 'fails the TLS handshake',
  unauthorized: 'rejects the credentials',
  forbidden: 'denies read access to the credentials',
  unsupported: 'does not serve the admin API',
  invalid: 'returns an invalid response',
  sealed: 'is sealed',
  removed: 'reports that it was removed, and needs an empty volume',
  leaderless: 'cannot reach the leader',
};
