import { isDeepStrictEqual } from 'node:util';

import type * as k8s from '../../../kube/models.ts';

/** Whether two PersistentVolumes are one disk or directory. Undefined for a kind of volume that cannot be compared. */
export function isSameStorage({ spec: a = {} }: k8s.PersistentVolume, { spec: b = {} }: k8s.PersistentVolume) {
  const [first, second] = [locationOf(a), locationOf(b)];
  if (first === undefined || second === undefined) return undefined;
  // The same path on another node is another disk.
  const areOnNodes = [a, b].every((spec) => (spec.local ?? spec.hostPath) && spec.nodeAffinity);
  return first === second && (!areOnNodes || isDeepStrictEqual(a.nodeAffinity, b.nodeAffinity));
}

function locationOf(spec: k8s.PersistentVolumeSpec): string | undefined {
  const { csi, nfs, local, hostPath, awsElasticBlockStore, gcePersistentDisk, azureDisk } = spec;
  if (csi) {
    // The handles of the NFS and SMB drivers differ even for one directory.
    const { server, share, source, subDir, subdir = subDir } = csi.volumeAttributes ?? {};
    return JSON.stringify([csi.driver, subdir === undefined ? csi.volumeHandle : [server, share, source, subdir]]);
  }
  if (nfs) return `${nfs.server}:${nfs.path}`;
  return (local ?? hostPath)?.path ?? awsElasticBlockStore?.volumeID ?? gcePersistentDisk?.pdName ?? azureDisk?.diskURI;
}
