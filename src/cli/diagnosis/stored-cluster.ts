import { isGuardLifted } from '../../api/annotations.ts';
import { decodeRaftCluster } from '../../api/decode.ts';
import type { RaftClusterSpec, RaftClusterStatus } from '../../api/raftcluster.ts';
import type { KubeObject } from '../../kube/kube-object.ts';
import { CommandError } from '../io/outcome.ts';

export interface StoredCluster {
  readonly name: string;
  readonly generation: number;
  readonly spec: RaftClusterSpec;
  readonly status: RaftClusterStatus;
  readonly isGuardLifted?: boolean;
}

/** Throws `CommandError` for a RaftCluster that this version cannot read. */
export function readRaftCluster(object: KubeObject): StoredCluster {
  const { metadata, spec, status } = decodeRaftCluster(object);
  const unreadable = (cause: string) =>
    new CommandError(
      `Cannot read RaftCluster ${metadata.name}: ${cause}. If the operator is newer, upgrade this plugin.`,
    );
  if ('invalid' in spec) throw unreadable(spec.invalid);
  if ('invalid' in status) throw unreadable(status.invalid);
  const { name, generation, annotations } = metadata;
  return { name, generation, spec, status, isGuardLifted: isGuardLifted(annotations) };
}
