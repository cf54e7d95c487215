import type { Finding } from '../../../api/advice/finding.ts';
import { isStarting } from '../../../membership/assess/non-members.ts';
import { orderedStartAdvice } from '../../../membership/diagnose/pods/quorum.ts';
import { startBlocker } from '../../../membership/views/presumed-voters.ts';
import { profiles } from '../../discover/stores.ts';
import { readTimeOf } from '../../kube/snapshot.ts';
import { found } from '../findings.ts';
import type { DraftReport } from '../report.ts';
import type { Subject } from '../subject.ts';

/** A first pod that waits for its peers may not respond at all, and then no other finding names the policy. */
export function orderedStartFindings(
  { findings, members, store }: DraftReport,
  { snapshot, settings }: Subject,
): readonly Finding[] {
  const seen = { facts: snapshot, settings, raft: { newest: new Map() }, now: { wall: readTimeOf(snapshot) } };
  const blocker = startBlocker(seen);
  if (!blocker || isStarting(blocker.pod, seen) || members.some(({ role }) => role === 'leader')) return [];
  // Vault's first pod waits to be initialized or unsealed. Pods without their data must not all start at once.
  if (profiles[store].identityPath !== undefined) return [];
  const isSettled = findings.some(
    ({ cause, steps }) => cause === 'VolumesLost' || steps.some(({ command }) => command.kind === 'RecreateAsParallel'),
  );
  const advice = orderedStartAdvice(seen);
  return isSettled || advice === undefined ? [] : [found('QuorumLost', 'PodsNotCreated', advice)];
}
