import { flagRules, rulesFor } from '../common/log.ts';
import type { LogFormat } from '../common/log.ts';

/** Vault 1.21 and 2.0, with the default text log. A node on an empty volume, or of another cluster, logs no error about that. */
export const vaultLog: LogFormat = {
  wordsOf: (line) => line.replace(/^\d{4}-\S+ (\[[A-Z]+\]) +/, '$1 '),
  start: /^==> Vault server started!/,
  rules: [
    ...flagRules,
    ...rulesFor(
      'BadSetting',
      'fatal',
      /^(error loading configuration from [\w./-]{1,60})\S*(: (?:At \d{1,6}:\d{1,6}: |time: invalid duration )?).*()/d,
      /^(unknown log level: ).*()/d,
    ),
    ...rulesFor(
      'DiskFull',
      'fatal',
      /^(Error initializing storage of type raft: )(?:.*: )?([a-z]{1,16} \/[\w./-]{0,40})\S*(: no space left on device)$/d,
    ),
    ...rulesFor(
      'DiskFull',
      'repeated',
      /^\[ERROR\] storage\.raft: (failed to append to logs: ).*"([a-z]{1,16} \/[\w./-]{0,40})\S*(: no space left on device)/d,
    ),
    ...rulesFor(
      'MemberRemoved',
      'lasting',
      /^\[ERROR\] core: (shutting down core: |failed to join raft cluster: )error="(node has been removed from the HA cluster)/d,
    ),
    ...rulesFor(
      'VolumeUnwritable',
      'fatal',
      /^(Error initializing storage of type raft: )(?:.*: )?([a-z]{1,16} \/[\w./-]{0,40})\S*(: permission denied)$/d,
    ),
    ...rulesFor('VolumeDamaged', 'fatal', /^(Error initializing storage of type raft: )(?:.*: )?(invalid database)$/d),
    ...rulesFor(
      'OtherNamespace',
      'lasting',
      /^\[INFO\] storage\.raft: (initial configuration: ).*? (Address:)(?<peer>[a-z\d.-]{1,128}):\d/d,
      /^\[INFO\] core: (attempting to join possible raft leader node: leader_addr=https?:\/\/)(?<peer>[a-z\d.-]{1,128}):\d+$/d,
    ),
    ...rulesFor(
      'PeerUnreachable',
      'repeated',
      /^\[ERROR\] storage\.raft: (failed to (?:make requestVote RPC|heartbeat to|appendEntries to): ).* error="(dial tcp \[?)(?<peer>[\da-f.:]{1,45})(\]?:\d{1,5}: i\/o timeout)"/d,
    ),
    ...rulesFor(
      'PeerUnresolved',
      'repeated',
      /^\[ERROR\] storage\.raft: failed to make requestVote RPC: .* error="(dial tcp: lookup )(?<peer>[a-z\d.-]{1,128})(?: on \S+)?(: no such host)"/d,
    ),
  ],
};
