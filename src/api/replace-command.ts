import { sh } from './shell.ts';

/**
 * The command that previews the replacement of one pod's member, and prints the steps. `target` is the name of a
 * RaftCluster, or `sts/NAME`.
 */
export function replaceCommand(target: string, pod: string, namespace: string): string {
  return sh`kubectl raft status ${target} -n ${namespace} --replace ${pod}`;
}
