import { decodeRaftCluster } from '../../api/decode.ts';
import type { KubeObject } from '../../kube/kube-object.ts';
import { Failure } from '../failure.ts';
import type { StoredCluster } from '../report/from-raft-cluster.ts';

/** Throws `Failure` for a RaftCluster that this version cannot read. */
export function readRaftCluster(object: KubeObject): StoredCluster {
  const { metadata, spec, status } = decodeRaftCluster(object);
  const unreadable = (cause: string) =>
    new Failure(`Cannot read RaftCluster ${metadata.name}: ${cause}. If the operator is newer, upgrade this plugin.`);
  if ('invalid' in spec) throw unreadable(spec.invalid);
  if ('invalid' in status) throw unreadable(status.invalid);
  return { name: metadata.name, generation: metadata.generation, spec, status };
}
