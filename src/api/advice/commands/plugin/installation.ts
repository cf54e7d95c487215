import { manualManager } from '../../../manual-change.ts';
import { local } from '../builder.ts';

interface OfDeployment {
  readonly namespace: string;
  readonly deployment: string;
}

/** Steps of `check` that repair or complete the installation. No status holds them. */
export const installationCommands = {
  ShowOperatorLog: local<OfDeployment>(
    'Reads',
    ({ namespace, deployment }, { kubectl }) => kubectl`logs -n ${namespace} deployment/${deployment}`,
  ),
  DescribeOperatorPods: local<{ readonly namespace: string; readonly labelSelector: string }>(
    'Reads',
    ({ namespace, labelSelector }, { kubectl }) => kubectl`describe pods -n ${namespace} -l ${labelSelector}`,
  ),
  StartOperator: local<OfDeployment>(
    'Changes',
    ({ namespace, deployment }, { kubectl }) => kubectl`scale deployment ${deployment} -n ${namespace} --replicas=2`,
  ),
  InstallComponent: local<{ readonly folder: string }>(
    'Changes',
    ({ folder }, { kubectl }) => kubectl`apply -k config/${folder}`,
  ),
  EditPolicy: local<{ readonly type: string; readonly name: string }>(
    'Changes',
    ({ type, name }, { kubectl }) => kubectl`edit ${type} ${name}`,
  ),
  OptInNamespace: local<{ readonly namespace: string; readonly label: string }>(
    'Changes',
    ({ namespace, label }, { kubectl }) =>
      kubectl`label namespace ${namespace} ${label}=enabled --overwrite --field-manager=${manualManager}`,
  ),
  EnableGuard: local<{ readonly namespace: string; readonly raftCluster: string; readonly spec: object }>(
    'Changes',
    ({ namespace, raftCluster, spec }, { kubectl }) =>
      kubectl`patch raft ${raftCluster} -n ${namespace} --field-manager=${manualManager} --type=merge -p ${JSON.stringify({ spec })}`,
  ),
} as const;
