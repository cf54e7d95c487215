import { z } from 'zod';

import { stepNames } from '../../step-fields.ts';
import { stored } from './builder.ts';
import { named } from './names.ts';

const describeStatefulSet = stored(
  'Reads',
  named('namespace', 'statefulSet'),
  ({ namespace, statefulSet }, { kubectl }) => kubectl`describe statefulset ${statefulSet} -n ${namespace}`,
);

const describePod = stored(
  'Reads',
  named('namespace', 'pods'),
  ({ namespace, pods }, { kubectl }) => kubectl`describe pod ${pods} -n ${namespace}`,
);

/** For a cause without a known remedy. Any other step says more. */
export const lookCommands = {
  LookAtPod: stored(
    'Reads',
    named('namespace', 'pods'),
    ({ namespace, pods }, { kubectl }) => kubectl`logs -n ${namespace} ${pods} --tail=50`,
  ),
  LookAtEvents: describePod,
  LookAtStatefulSet: describeStatefulSet,
} as const;

/** Steps that only read. */
export const inspectCommands = {
  ...lookCommands,
  DescribePod: describePod,
  DescribeStatefulSet: describeStatefulSet,
  DescribeRaftCluster: stored(
    'Reads',
    named('namespace', 'raftCluster'),
    ({ namespace, raftCluster }, { kubectl }) => kubectl`describe raft ${raftCluster} -n ${namespace}`,
  ),
  ShowLog: stored(
    'Reads',
    named('namespace', 'pods'),
    ({ namespace, pods }, { kubectl }) => kubectl`logs -n ${namespace} ${pods}`,
  ),
  // `--previous` fails for most of a backoff: it means the run before the one that ended, whose log the kubelet has deleted.
  ShowPreviousLog: stored(
    'Reads',
    named('namespace', 'pods').and(z.object({ values: stepNames.pods.length(1).optional() })),
    ({ namespace, pods, values: container }, { kubectl }) =>
      kubectl`logs -n ${namespace} ${pods} ${container ? ['-c', ...container] : []}`,
  ),
  ReadLogs: stored('Reads', named('namespace'), () => undefined),
  // Also for a sidecar.
  ShowInitLog: stored(
    'Reads',
    named('namespace', 'pods').and(z.object({ values: stepNames.pods.length(1) })),
    ({ namespace, pods, values: container }, { kubectl }) => kubectl`logs -n ${namespace} ${pods} -c ${container}`,
  ),
  ListPvcs: stored('Reads', named('namespace'), ({ namespace }, { kubectl }) => kubectl`get pvc -n ${namespace}`),
  FollowRollout: stored(
    'Reads',
    named('namespace', 'statefulSet'),
    ({ namespace, statefulSet }, { kubectl }) => kubectl`rollout status sts/${statefulSet} -n ${namespace}`,
  ),
  ShowStatus: stored(
    'Reads',
    named('namespace', 'raftCluster'),
    ({ namespace, raftCluster }, { raft, target }) => raft`status ${target(raftCluster)} -n ${namespace}`,
  ),
  CheckInstallation: stored('Reads', named('namespace'), ({ namespace }, { raft }) => raft`check -n ${namespace}`),
} as const;
