import { stored } from './builder.ts';
import { named } from './names.ts';

/** Steps that change the members of a store, or the pods that they run in. */
export const memberCommands = {
  Reconcile: stored(
    'Changes',
    named('namespace', 'raftCluster'),
    ({ namespace, raftCluster }, { raft }) => raft`reconcile ${raftCluster} -n ${namespace}`,
  ),
  Resume: stored(
    'Changes',
    named('namespace', 'raftCluster'),
    ({ namespace, raftCluster }, { raft }) => raft`resume ${raftCluster} -n ${namespace}`,
  ),
  ScaleStatefulSet: stored(
    'Changes',
    named('namespace', 'statefulSet', 'replicas'),
    ({ namespace, statefulSet, replicas }, { kubectl }) =>
      kubectl`scale statefulset/${statefulSet} -n ${namespace} --replicas=${replicas}`,
  ),
  ScaleRaftCluster: stored(
    'Changes',
    named('namespace', 'raftCluster', 'replicas'),
    ({ namespace, raftCluster, replicas }, { kubectl }) =>
      kubectl`scale raft/${raftCluster} -n ${namespace} --replicas=${replicas}`,
  ),
  // `restart` applies the stop rule itself, on fresh reads.
  ReplaceMember: stored(
    'Changes',
    named('namespace', 'raftCluster', 'pods'),
    ({ namespace, raftCluster, pods }, { raft, target }) =>
      raft`replace ${target(raftCluster)} -n ${namespace} ${pods.map((pod) => `--pod=${pod}`)}`,
  ),
  AbortReplacement: stored(
    'Changes',
    named('namespace', 'raftCluster', 'pods'),
    ({ namespace, raftCluster, pods }, { raft, target }) =>
      raft`replace ${target(raftCluster)} -n ${namespace} ${pods.map((pod) => `--pod=${pod}`)} --abort`,
  ),
  RestartAll: stored(
    'Changes',
    named('namespace', 'statefulSet'),
    ({ namespace, statefulSet }, { raft, store }) => raft`restart ${store(statefulSet)} -n ${namespace}`,
  ),
  RestartOutdated: stored(
    'Changes',
    named('namespace', 'statefulSet'),
    ({ namespace, statefulSet }, { raft, store }) => raft`restart ${store(statefulSet)} -n ${namespace} --outdated`,
  ),
  RestartPods: stored(
    'Changes',
    named('namespace', 'statefulSet', 'pods'),
    ({ namespace, statefulSet, pods }, { raft, store }) =>
      raft`restart ${store(statefulSet)} -n ${namespace} ${pods.map((pod) => `--pod=${pod}`)}`,
  ),
  RevertTemplate: stored('Changes', named('statefulSet'), () => undefined),
} as const;
