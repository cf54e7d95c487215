import { findingOf, wholeMessage } from '../../api/advice/finding.ts';
import type { Diagnosed, Message } from '../../api/advice/message.ts';
import { text } from '../../api/advice/text.ts';
import type { Condition } from '../../api/conditions.ts';
import type { RaftClusterSpec } from '../../api/raftcluster.ts';
import { reasonTexts } from '../../api/reasons.ts';
import { isKnownReason } from '../../api/status-values.ts';
import type { ReportFinding } from './findings.ts';
import { findAmong, quoted, storedFindings } from './stored-findings.ts';
import type { StoredStatus } from './stored-findings.ts';

/** How the operator manages a store. */
export interface Operation {
  readonly raftCluster: string;
  readonly mode: RaftClusterSpec['removal']['mode'];
  readonly isSuspended: boolean;
  readonly scaleDownGuard: RaftClusterSpec['scaleDownGuard'];
  readonly disruptionGuard: Guard;
}

interface Guard {
  /** `off`, `pending`, or the reason of the `DisruptionGuarded` condition. */
  readonly state: string;
  /** The cause and the remedy, if the guard is inactive or holds something up. */
  readonly problem?: Message;
  /** The pods that a rolling update may not replace. Only with a `problem`. */
  readonly heldPods?: readonly string[];
  /** One sentence for each drain or update that the `problem` holds up, unless it says so itself. */
  readonly waiting?: readonly string[];
}

export function operationOf(cluster: StoredStatus): Operation {
  const { name, spec, status } = cluster;
  const guarded = status.conditions?.find(({ type }) => type === 'DisruptionGuarded');
  const state = guarded?.reason ?? (spec.disruptionGuard?.evictions === true ? 'pending' : 'off');
  const problem = guarded && needsAttention(guarded) && guardProblem(guarded, cluster);
  const { heldPods } = status.disruptionGuard ?? {};
  return {
    raftCluster: name,
    mode: spec.removal.mode,
    isSuspended: spec.suspend,
    scaleDownGuard: spec.scaleDownGuard,
    disruptionGuard: { state, ...(problem && { problem }), ...(problem && heldPods && { heldPods }) },
  };
}

/** What the condition `DisruptionGuarded` says, with its steps. */
function guardProblem({ reason, message }: Condition, cluster: StoredStatus): Message {
  const finding = findAmong(storedFindings(cluster), 'DisruptionGuard') ?? quoted('DisruptionGuard', reason, message);
  const { cause, subjects, noStep } = finding;
  const diagnosis: Diagnosed = { part: 'diagnosed', cause, subjects, noStep };
  return text`${diagnosis}${wholeMessage(finding)}`;
}

/** Lifting the guard repairs nothing, so it is offered only while something waits. */
export function guardFinding({ state, problem, waiting }: Guard): ReportFinding | undefined {
  if (problem === undefined) return undefined;
  const finding = findingOf({ source: 'DisruptionGuard', cause: state, subjects: [] }, problem);
  const steps = finding.steps.filter(
    ({ command }) => !['LiftGuard', 'LiftGuardByHand'].includes(command.kind) || waiting !== undefined,
  );
  return { ...finding, steps, label: [...(waiting ?? []), state].join(' ') };
}

/** `DisruptionGuarded` is also True while the guard blocks evictions or holds a rollout. */
export function needsAttention({ status, reason }: Condition): boolean {
  return status !== 'True' || reason === 'EvictionsBlocked' || reason === 'RolloutWaiting' || !isKnownReason(reason);
}

export function remedyFor({ reason }: Condition): string | undefined {
  return isKnownReason(reason) ? reasonTexts[reason].remedy : undefined;
}
