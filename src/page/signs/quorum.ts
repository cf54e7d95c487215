import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { Reason } from '../../api/reasons.ts';
import { html } from '../html.ts';
import type { Html } from '../html.ts';
import type { Health } from './standing.ts';

/** Reasons whose message gives the same numbers. */
const reasonsWithCounts: ReadonlySet<Reason | undefined> = new Set(['QuorumLost', 'NoLeader', 'VoterNotLive']);

/** `3 of 3 voters live, quorum 2: tolerates 1 failure.` Undefined if unknown, or if the message of `standing` says it. */
export function describeQuorum(status: RaftClusterStatus, { reason }: Health): Html | undefined {
  const { voters, liveVoters, quorum } = status;
  if (voters === undefined || liveVoters === undefined || quorum === undefined || reasonsWithCounts.has(reason))
    return undefined;
  const noun = voters === 1 ? 'voter' : 'voters';
  return html`${liveVoters} of ${voters} ${noun} live, quorum ${quorum}: ${tolerance(liveVoters - quorum)}.`;
}

function tolerance(spare: number): Html {
  if (spare > 0) return html`tolerates ${spare} ${spare === 1 ? 'failure' : 'failures'}`;
  return spare === 0 ? html`<b>no fault tolerance</b>` : html`<b class="lacking">${-spare} short of quorum</b>`;
}
