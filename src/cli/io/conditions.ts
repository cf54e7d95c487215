import { restoreFinding, wholeMessage } from '../../api/advice/finding.ts';
import type { FindingSource } from '../../api/advice/finding.ts';
import type { Message } from '../../api/advice/message.ts';
import { isLook } from '../../api/advice/step.ts';
import { sentences, text } from '../../api/advice/text.ts';
import type { RaftClusterSpec, RaftClusterStatus } from '../../api/raftcluster.ts';
import type { StoredFinding } from '../../api/status-findings.ts';
import { storeArgumentsOf } from './repeated-flags.ts';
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

/** What the operator says in a condition, with the steps of its findings. An older operator reports none, and so no step. */
export function quoteCondition(condition: Condition, { namespace, name, spec, status }: Quoted): Message {
  const findings = findingsOf(condition, status).map((stored) =>
    restoreFinding(stored, { namespace, raftCluster: name }),
  );
  if (findings.every(({ steps }) => steps.every(isLook))) return condition.message;
  const messages = findings.map(({ source, subjects: [subject], state, steps }) => {
    const isOfOne = subject !== undefined && (source === 'Membership' || source === 'Member');
    return text`${isOfOne ? `${subject}: ` : ''}${wholeMessage({ state, steps })}`;
  });
  return reaching(sentences(...messages), spec && viaRaftCluster(storeArgumentsOf(spec)));
}

function findingsOf(
  condition: Condition,
  { conditions = [], findings = [] }: Quoted['status'],
): readonly StoredFinding[] {
  const origin = condition.type === 'Ready' ? conditions.find((each) => isRepeated(each, condition)) : condition;
  if (origin) return findings.filter(({ source }) => sources[origin.type]?.some((each) => each === source));
  if (condition.reason === 'NoPodReady') return findings.filter(({ source }) => source === 'Serving');
  return findings.filter(({ source, cause }) =>
    condition.reason === 'MemberMissing' ? source === 'Membership' : source === 'Member' && cause === condition.reason,
  );
}

/** Whether Ready repeats this condition. With an expired certificate, Ready gives that cause instead, and has another status. */
function isRepeated({ type, status, reason }: Condition, ready: Condition): boolean {
  return reason === ready.reason && (type === 'Stalled' || (type === 'QuorumHealthy' && status === ready.status));
}
