import { flagRules, jsonWords, rulesFor } from '../common/log.ts';
import type { LogFormat } from '../common/log.ts';

/** etcdctl's error for `member add`. Which one depends on whether the others could afford a second voter that is down. */
const refusedAddition = {
  cause: 'MemberStillListed',
  pattern: /^(Error: etcdserver: (?:unhealthy cluster|Peer URLs already exists))$/d,
  // Any entry but etcdctl's own shows that the script went on to start the server. Tabs are the console format.
  until: /^(?:\S+\t)?(?:info|warn|error|fatal|panic):?[ \t](?!retrying of unary invoker failed)/,
} as const;

/** etcd 3.5 to 3.7, with the default JSON log. */
export const etcdLog: LogFormat = {
  wordsOf: jsonWords('error', 'environment-variable', 'initial-advertise-peer-urls', 'remote-peer-urls'),
  start: /^info Running: /,
  rules: [
    ...flagRules,
    // This is etcdctl, before the server starts. Bitnami's script updates the member of its data.
    ...rulesFor('StartScriptFails', 'fatal', /^(Error: bad member ID arg) /d),
    ...rulesFor('MemberRemoved', 'fatal', /^(Error: etcdserver: member not found)$/d),
    ...rulesFor(
      'BadSetting',
      'fatal',
      /^warn (failed to verify flags: invalid value ")(?:[^"\\]|\\.)*(" for ETCD_[A-Z\d_]{1,63}):/d,
      /^warn (failed to verify flags: --[a-z-]{1,63}).*()/d,
      /^warn (failed to verify flags: ).*()/d,
      /^fatal (conflicting environment variable is shadowed by corresponding command-line flag ).*( ETCD_[A-Z\d_]{1,63})$/d,
    ),
    ...rulesFor(
      'DiskFull',
      'fatal',
      /^(?:fatal|panic) ([A-Za-z ]{1,63}: )(?:.*: )?([a-z]{1,16} \/[\w./-]{0,40})\S*(: no space left on device)$/d,
      // It cannot repair the torn write that the full disk caused.
      /^fatal (failed to read WAL, cannot be repaired: no space left on device)$/d,
      // The repair starts with a copy of the file. The fatal line that follows names only the torn write.
      /^warn (failed to copy: write )\S*(\.wal\.broken: (?:copy_file_range: )?no space left on device)$/d,
    ),
    ...rulesFor(
      'MemberRemoved',
      'fatal',
      /^warn (server error: the member has been permanently removed from the cluster)$/d,
    ),
    ...rulesFor(
      'VolumeDamaged',
      'fatal',
      /^panic (failed to open database: invalid database)$/d,
      /^(panic: cannot use none as id)$/d,
      /^fatal ([A-Za-z ]{1,63}: )(?:.*: )?(walpb: crc mismatch)/d,
    ),
    // A copy that reaches the original fails as if it had lost data.
    ...rulesFor(
      'OtherNamespace',
      'lasting',
      /^info (starting an etcd server: https?:\/\/)(?<peer>[a-z\d.-]{1,128}):\d+$/d,
      /^info (added remote peer: https?:\/\/)(?<peer>[a-z\d.-]{1,128}):\d+$/d,
    ),
    ...rulesFor(
      'VolumeEmpty',
      'fatal',
      /^fatal (discovery failed: member [\da-f]{1,16} has already been bootstrapped)$/d,
      /^panic (tocommit\(\d{1,20}\) is out of range \[lastIndex\(0\)\])/d,
    ),
    ...rulesFor('VolumeDamaged', 'fatal', /^panic (tocommit\(\d{1,20}\) is out of range \[lastIndex\(\d{1,20}\)\])/d),
    // Some start scripts exit, and others keep trying.
    { ...refusedAddition, kind: 'fatal' },
    { ...refusedAddition, kind: 'repeated' },
    ...rulesFor(
      'OtherCluster',
      'repeated',
      /^warn (request cluster ID mismatch)$/d,
      /^warn (request sent was ignored by remote peer due to cluster ID mismatch)/d,
    ),
    ...rulesFor(
      'PeerUnreachable',
      'repeated',
      /^warn (prober detected unhealthy status: dial tcp \[?)(?<peer>[\da-f.:]{1,45})(\]?:\d{1,5}: i\/o timeout)$/d,
    ),
    ...rulesFor(
      'PeerUnresolved',
      'repeated',
      /^warn prober detected unhealthy status: (dial tcp: lookup )(?<peer>[a-z\d.-]{1,128})(?: on \S+)?(: no such host)$/d,
    ),
  ],
};
