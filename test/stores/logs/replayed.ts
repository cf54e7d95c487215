/**
 * Lines from the failure matrix, its incidents, test/e2e/bitnami and rare runs of the recorder. A key starts with the cause.
 * Paths are those of the charts.
 */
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
  // etcd 3.5 to 3.7 log this when they start with a truncated WAL on a full tmpfs. The matrix provokes it only by chance.
  'DiskFull while it repairs a torn write': {
    type: 'Etcd',
    server: 'etcd-3.7',
    name: 'full-disk',
    pod: 'etcd-1',
    log:
      logOf(
        '{"level":"warn","msg":"failed to copy","error":"write /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal.broken: copy_file_range: no space left on device"}',
      ) +
      logOf(
        String.raw`{"level":"fatal","msg":"failed to repair WAL","error":"unexpected EOF: [wal] max entry size limit exceeded when reading \"0000000000000000-0000000000000000.wal\", recBytes: 200044, fileSize(4096) - offset(512) - padBytes(4) = entryLimit(3580)"}`,
      ),
    end,
    exitCode: 1,
  },
  'DiskFull in a stream': {
    type: 'Nats',
    server: 'nats-2.11',
    name: 'full-disk',
    pod: 'nats-2',
    log: logOf(
      "[7] 2027/01/01 00:00:00.715881 [ERR] JetStream failed to store a msg on stream 'app > orders': write /data/jetstream/app/streams/orders/msgs/1.blk: no space left on device",
    ),
    end,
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
  MemberStillListed: {
    type: 'Etcd',
    server: 'etcd-3.7',
    name: 'bitnami-deleted-pvc',
    pod: 'etcd-1',
    log: logOf('Error: etcdserver: unhealthy cluster'),
    end,
    exitCode: 1,
  },
  // No scenario provokes this line. etcdctl 3.5 to 3.7 print it for `member add` with the peer URL of a listed member.
  'MemberStillListed in a script that waits': {
    type: 'Etcd',
    server: 'etcd-3.7',
    name: 'member-added-twice',
    pod: 'etcd-1',
    log: logOf('Error: etcdserver: Peer URLs already exists'),
    end,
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
