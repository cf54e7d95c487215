import { requestAnnotation } from '../../annotations.ts';
import { budgetNameOf, disruptionGuardKey, liftedValue } from '../../disruption-guard.ts';
import { manualManager } from '../../manual-change.ts';
import { stored } from './builder.ts';
import { named } from './names.ts';

const ofCluster = named('namespace', 'raftCluster');
const described = () => undefined;

/** Steps that concern a guard or a guarded rollout. */
export const guardCommands = {
  RestoreGuard: stored(
    'Changes',
    ofCluster,
    ({ namespace, raftCluster }, { raft }) => raft`guard restore ${raftCluster} -n ${namespace}`,
  ),
  BypassGuard: stored(
    'MayLoseQuorum',
    ofCluster,
    ({ namespace, raftCluster }, { raft }) => raft`guard bypass ${raftCluster} -n ${namespace}`,
  ),
  LiftGuard: stored(
    'MayLoseQuorum',
    ofCluster,
    ({ namespace, raftCluster }, { raft }) => raft`guard lift ${raftCluster} -n ${namespace}`,
  ),
  // Works whether or not the operator is running.
  LiftGuardByHand: stored('MayLoseQuorum', ofCluster, ({ namespace, raftCluster }, { kubectl }) =>
    [
      kubectl`-n ${namespace} annotate raft ${raftCluster} --overwrite --field-manager=${manualManager} ${disruptionGuardKey}=${liftedValue}`,
      kubectl`-n ${namespace} delete pdb ${budgetNameOf(raftCluster)} --ignore-not-found`,
    ].join(' && '),
  ),
  DeleteLeftOverBudget: stored(
    'Changes',
    ofCluster,
    ({ namespace, raftCluster }, { kubectl }) => kubectl`-n ${namespace} delete pdb ${budgetNameOf(raftCluster)}`,
  ),
  // The value has to be a new one.
  WakeController: stored(
    'Changes',
    named('namespace', 'statefulSet', 'values'),
    ({ namespace, statefulSet, values }, { kubectl }) =>
      kubectl`-n ${namespace} annotate statefulset ${statefulSet} --overwrite --field-manager=${manualManager} ${requestAnnotation}=${values.join()}`,
  ),
  SetPartition: patchingStrategy({ rollingUpdate: { partition: 0 } }),
  UseRollingUpdate: patchingStrategy({ type: 'RollingUpdate', rollingUpdate: { partition: 0 } }),
  AddVoters: stored('Changes', named('namespace'), described),
  ChangeOtherBudget: stored('Changes', named('namespace'), described),
  FixPodOrTemplate: stored('Changes', named('pods'), described),
  FollowAccessGuide: stored('Changes', named('statefulSet'), described),
  FollowSplitBrainRunbook: stored('MayLoseData', named('pods'), described),
  LowerSpareVoters: stored('Changes', named('namespace'), described),
  RaiseSpareVoters: stored('Changes', named('namespace'), described),
  RestoreQuorum: stored('Changes', named('namespace'), described),
  UpdateRolloutPolicy: stored('Changes', named('namespace'), described),
} as const;

function patchingStrategy(updateStrategy: object) {
  const patch = JSON.stringify({ spec: { updateStrategy } });
  return stored(
    'Changes',
    named('namespace', 'statefulSet'),
    ({ namespace, statefulSet }, { kubectl }) =>
      kubectl`-n ${namespace} patch statefulset ${statefulSet} --field-manager=${manualManager} -p ${patch}`,
  );
}
