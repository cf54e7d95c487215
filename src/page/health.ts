import type { Condition } from '../api/conditions.ts';
import type { DecodedRaftCluster } from '../api/decode.ts';
import { criticalDomain, liveVotersIn } from '../api/failure-domains.ts';
import type { RaftClusterStatus } from '../api/raftcluster.ts';
import { describeReplicaProblems } from '../api/replica-problems.ts';
import type { StoredReason } from '../api/status-values.ts';
import { counted } from '../api/text.ts';
import { html } from './html.ts';
import type { Html } from './html.ts';

/** The kinds of health, most urgent first. */
export const healthOrder = [
  'stalled',
  'notReady',
  'unknown',
  'new',
  'blocked',
  'working',
  'suspended',
  'ready',
] as const;

export interface Health {
  readonly kind: (typeof healthOrder)[number];
  /** The reason of `Ready`, or of a more specific condition. Undefined if there is none. */
  readonly reason: Condition['reason'] | undefined;
  readonly message: string;
  /** Ready, but streams are unhealthy, or one more pod or node failure breaks quorum: shown as a warning instead of in green. */
  readonly isFragile?: boolean;
}

/** Derives a RaftCluster's health from its status. */
export function healthOf({ spec, status }: DecodedRaftCluster): Health {
  if ('invalid' in status) return { kind: 'stalled', reason: undefined, message: unreadable(status.invalid) };
  const conditions = status.conditions ?? [];
  const is = (type: Condition['type']): Condition | undefined =>
    conditions.find((condition) => condition.type === type && condition.status === 'True');
  const ready = conditions.find(({ type }) => type === 'Ready');
  const [suspended, stalled, working] = [is('Suspended'), is('Stalled'), is('Reconciling')];
  if (suspended !== undefined) return { ...causeOf(suspended), kind: 'suspended' };
  if (stalled !== undefined) return { ...causeOf(stalled), kind: 'stalled' };
  if ('invalid' in spec) return { kind: 'stalled', reason: 'InvalidSpec', message: spec.invalid };
  if (ready === undefined)
    return {
      kind: 'new',
      reason: undefined,
      message: 'Waiting for the first reconcile, which normally takes seconds.',
    };
  if (ready.status === 'Unknown') return { ...causeOf(ready), kind: 'unknown' };
  if (ready.status === 'False') return { ...causeOf(ready), kind: 'notReady' };
  const blocked = is('RemovalBlocked');
  if (blocked !== undefined) return { ...causeOf(blocked), kind: 'blocked' };
  const streams = describeReplicaProblems(status.members ?? []);
  if (streams !== undefined && status.liveVoters === status.voters && working === undefined)
    return { kind: 'ready', reason: undefined, message: streams, isFragile: true };
  return {
    ...causeOf(ready),
    kind: working === undefined ? 'ready' : 'working',
    isFragile: ready.reason === 'VoterNotLive' || status.faultTolerance === 0 || status.nodeFaultTolerance === 0,
  };
}

/** The CSS classes that colour a health badge or summary. */
export function classesOf({ kind, isFragile = false }: Health): string {
  return isFragile ? `${kind} fragile` : kind;
}

function causeOf({ reason, message }: Condition): Pick<Health, 'reason' | 'message'> {
  return { reason, message };
}

function unreadable(why: string): string {
  return `The operator cannot decode the stored status, so it takes no action and does not overwrite it: ${why}`;
}

const badgeLabels: Readonly<Record<Health['kind'], string>> = {
  stalled: '✕ Stalled',
  notReady: '✕ Not ready',
  unknown: '? Unknown',
  new: '… New',
  blocked: '! Ready, removal blocked',
  working: '✓ Ready, reconciling',
  suspended: '‖ Suspended',
  ready: '✓ Ready',
};

/** A RaftCluster's health as a symbol and a label, so that colour is not needed to read it. */
export function badge(health: Health): Html {
  return html`<span class="badge ${classesOf(health)}">${badgeLabels[health.kind]}</span>`;
}

/** Reasons whose message gives the same numbers. */
const reasonsWithCounts: ReadonlySet<StoredReason | undefined> = new Set(['QuorumLost', 'NoLeader', 'VoterNotLive']);

/**
 * `3 of 3 voters live, quorum 2: tolerates 1 failure.` Undefined if unknown, or if the health message already says so.
 */
export function describeQuorum(status: RaftClusterStatus, { reason }: Health): Html | undefined {
  const { voters, liveVoters, quorum } = status;
  if (voters === undefined || liveVoters === undefined || quorum === undefined || reasonsWithCounts.has(reason))
    return undefined;
  const noun = voters === 1 ? 'voter' : 'voters';
  const domain = criticalDomain(liveVotersIn(status), quorum);
  const margin = tolerance(liveVoters - quorum, domain ? 'pod failure' : 'failure');
  const loss = domain && html` <b class="loss">Losing ${domain.kind} ${domain.name} breaks quorum.</b>`;
  return html`${liveVoters} of ${voters} ${noun} live, quorum ${quorum}: ${margin}.${loss}`;
}

function tolerance(spare: number, noun: string): Html {
  if (spare > 0) return html`tolerates ${counted(spare, noun)}`;
  return spare === 0 ? html`<b>no fault tolerance</b>` : html`<b class="lacking">${-spare} short of quorum</b>`;
}
