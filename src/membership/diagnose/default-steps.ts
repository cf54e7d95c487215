import type { Finding } from '../../api/advice/finding.ts';
import { stepsIn } from '../../api/advice/message.ts';
import { step } from '../../api/advice/step.ts';
import type { Reason } from '../../api/reasons.ts';
import type { ClusterAssessment } from '../assess/assess.ts';
import { inWords } from './advice/in-words.ts';
import type { DescribedKind } from './advice/in-words.ts';

/** A step in words, or why there is none. */
type Default = readonly [kind: DescribedKind, lead: string, condition?: string] | string;

/** For the reasons that need a user, and whose message may only say what is the case. */
const defaults: Partial<Record<Reason, Default>> = {
  DataAtRisk: ['BringBackPods', 'Bring the pod back with its PVC'],
  DeadVoterPending: ['ReadLogs', 'Look for repeated crashes, elections or errors in the logs of the voters'],
  DisksUnseen: ['EditSpec', 'unset spec.removal.lostDisks', 'If you cannot fix that'],
  Hibernating: ['BringBackPods', 'To resume, scale the StatefulSets back up'],
  IdentityAmbiguous: ['EditSpec', 'add its ID to spec.decommission', 'If the member is permanently gone'],
  InvalidSpec: 'The operator changes nothing for a RaftCluster that is being deleted.',
  MinVoters: ['EditSpec', 'Scale up, or lower spec.removal.minVoters'],
  ObserveOnly: ['EditSpec', 'To let the operator act, set spec.removal.mode to Automatic'],
  QuorumGuard: ['BringBackPods', 'Restore the voters that are not live'],
  RolloutWaiting: 'The finding on the disruption guard has the steps.',
  ScalingBlocked: ['EditSpec', 'set spec.replicas to the replicas of the StatefulSet', 'If you cannot change that'],
  StillAlive: ['ReadLogs', 'Find out where the member runs, and stop it there'],
  StoreUnsupported: ['UpgradeStore', 'Upgrade the store, or change that setting'],
  TargetIsLeader: 'Only another leader can remove this member.',
  TargetMissing: 'Nothing is removed until the StatefulSet is gone.',
  TargetReplaced: ['BringBackPods', 'Get every pod of the StatefulSet to join'],
  Unmanaged: ['BringBackPods', 'Make every pod live, so that each can name its member'],
};

/** The other reasons that block a member are problems of the whole store. */
const ofStore = 'The cause concerns the whole store, and not this member.';

/** Gives a finding that needs a user a step, or says why it has none. Messages do not show either. */
export function withDefaultStep(finding: Finding, reason: Reason, cluster: ClusterAssessment): Finding {
  if (finding.steps.length > 0 || finding.noStep !== undefined) return finding;
  const found = defaults[reason] ?? ofStore;
  if (typeof found === 'string') return { ...finding, noStep: found };
  const [kind, lead, condition] = found;
  return { ...finding, steps: stepsIn(inWords(kind, cluster, lead, condition)) };
}

/** The only finding while the spec is invalid, because nothing is polled. */
export function invalidSpecFinding(state: string): Finding {
  const steps = [step({ kind: 'CorrectSpec' }, { lead: 'Correct the spec of the RaftCluster' })];
  return { source: 'Stalled', cause: 'InvalidSpec', subjects: [], state, steps };
}
