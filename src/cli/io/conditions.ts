import { restoreFinding } from '../../api/advice/finding.ts';
import type { FindingSource } from '../../api/advice/finding.ts';
import type { Message } from '../../api/advice/message.ts';
import { isLook } from '../../api/advice/step.ts';
import { sentences } from '../../api/advice/text.ts';
import type { RaftClusterSpec, RaftClusterStatus } from '../../api/raftcluster.ts';
import { storeArgumentsOf } from './printed-commands.ts';
import { reaching, viaRaftCluster } from './steps.ts';

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason: string;
  readonly message: string;
}

interface Quoted {
  readonly namespace: string;
  readonly name: string;
  /** Undefined if it is invalid. */
  readonly spec: RaftClusterSpec | undefined;
  readonly status: Pick<RaftClusterStatus, 'findings'> & { readonly conditions?: readonly Condition[] | undefined };
}

const sources: Readonly<Record<string, readonly FindingSource[]>> = {
  QuorumHealthy: ['QuorumLost', 'QuorumUnknown'],
  Stalled: ['Stalled', 'StoreAlarm'],
  DisruptionGuarded: ['DisruptionGuard'],
};

/** What the operator says in a condition, with the steps of its finding. An older operator reports no finding, and so no step. */
export function quoteCondition(condition: Condition, { namespace, name, spec, status }: Quoted): Message {
  const origin = condition.type === 'Ready' ? originOf(condition, status) : condition;
  const wanted: readonly string[] = sources[origin?.type ?? ''] ?? [];
  const stored = status.findings?.find(({ source }) => wanted.includes(source));
  const finding = stored && restoreFinding(stored, { namespace, raftCluster: name });
  if (!finding || finding.steps.every(isLook)) return condition.message;
  const message = sentences(
    typeof finding.state === 'string' ? finding.state.trimEnd() : finding.state,
    ...finding.steps,
  );
  return reaching(message, spec && viaRaftCluster(storeArgumentsOf(spec)));
}

/** The condition that Ready repeats. With an expired certificate, Ready gives that cause instead, and has another status. */
function originOf(ready: Condition, { conditions = [] }: Quoted['status']): Condition | undefined {
  return conditions.find(
    ({ type, status, reason }) =>
      reason === ready.reason && (type === 'Stalled' || (type === 'QuorumHealthy' && status === ready.status)),
  );
}
