import type { LogCause } from '../../../src/stores/common/log.ts';

/** The first row whose pattern matches `server/case` applies. Any other log, such as that of a restart, must show no cause. */
const rows: readonly (readonly [RegExp, LogCause | undefined])[] = [
  [/\/(bad-|unknown-|missing-variable|flag-and-variable)/, 'BadSetting'],
  [/\/full-disk/, 'DiskFull'],
  [/^weaviate.*\/damaged-(database|log)/, 'VolumeDamaged'],
  [/^weaviate.*\/(blocked-restarted|unpublished)/, 'PeerUnreachable'],
  // It rejoins by itself, runs on with a damaged shard, and has no cluster ID.
  [/^weaviate/, undefined],
  // NATS waits for a leader without saying why.
  [/^nats.*\/removed-restarted/, undefined],
  [/\/removed/, 'MemberRemoved'],
  // This panic is a nil dereference, which could have any cause.
  [/^etcd-3\.7\/damaged-log/, undefined],
  [/^(etcd|vault).*\/damaged-|^nats-2\.1[45]\/damaged-database|^etcd.*\/old-volume/, 'VolumeDamaged'],
  [/^etcd.*\/empty-volume/, 'VolumeEmpty'],
  [/^(etcd|nats).*\/(peer-of-)?other-cluster/, 'OtherCluster'],
  [/\/blocked-(restarted|join-leader)/, 'PeerUnreachable'],
  [/^(etcd|vault).*\/unpublished/, 'PeerUnresolved'],
  [/^nats.*\/unpublished/, 'PeerUnreachable'],
  [/^nats.*\/copy(-without-volumes)?$/, 'DuplicateName'],
  [/\/copy/, 'OtherNamespace'],
];

export function expectedCause(server: string, name: string): LogCause | undefined {
  return rows.find(([pattern]) => pattern.test(`${server}/${name}`))?.[1];
}
