/** The last lines of pods in the failure matrix, its incidents and test/e2e/bitnami, by their causes. Paths are those of the charts. */
import type { Recording } from './recordings.ts';

const end = Date.UTC(2027, 0);
const logOf = (line: string) => `${new Date(end).toISOString()} ${line}\n`;

export const replayed = {
  DiskFull: {
    type: 'Etcd',
    server: 'etcd-3.7',
    name: 'full-disk',
    pod: 'etcd-1',
    log: logOf('{"level":"fatal","msg":"failed to read WAL, cannot be repaired","error":"no space left on device"}'),
    end,
    exitCode: 1,
  },
  StartScriptFails: {
    type: 'Etcd',
    server: 'etcd-3.7',
    name: 'etcd-empty-id-file',
    pod: 'etcd-2',
    log: logOf('Error: bad member ID arg (strconv.ParseUint: parsing "": invalid syntax), expecting ID in Hex'),
    end,
    exitCode: 128,
  },
  MemberRemoved: {
    type: 'Etcd',
    server: 'etcd-3.5',
    name: 'bitnami-removed-by-hook',
    pod: 'etcd-1',
    log: logOf('Error: etcdserver: member not found'),
    end,
    exitCode: 1,
  },
  VolumeEmpty: {
    type: 'Etcd',
    server: 'etcd-3.5',
    name: 'bitnami-deleted-pvc',
    pod: 'etcd-1',
    log: logOf('Error: etcdserver: Peer URLs already exists'),
    end,
    exitCode: 1,
  },
  VolumeUnwritable: {
    type: 'Vault',
    server: 'vault-2.0.1',
    name: 'vault-volume-owner',
    pod: 'vault-0',
    log: logOf(
      'Error initializing storage of type raft: error parsing config: open /vault/data/node-id: permission denied',
    ),
    end,
    exitCode: 1,
  },
} satisfies Record<string, Recording>;
