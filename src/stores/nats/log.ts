import { flagRules, rulesFor } from '../common/log.ts';
import type { LogFormat } from '../common/log.ts';

/** A server that starts logs its wait once more after the first routes, so a leader also ends it. */
const routed = /^\[INF\] (?:\S+ - rid:\d+ - Route connection created|JetStream cluster new metadata leader)/;

/** NATS 2.10 to 2.15. A server rejoins by itself on an empty volume, and before 2.14 also on a damaged one. */
export const natsLog: LogFormat = {
  wordsOf: (line) => line.replace(/^\[\d+\] (?:[\d/]+ [\d:.]+ )?|^nats-server: /, ''),
  // A reload can also turn JetStream on again.
  start: /^\[INF\] Starting (?:nats-server|JetStream)$/,
  rules: [
    ...flagRules,
    // Even the name of an unknown field can be the second word of a password.
    ...rulesFor(
      'BadSetting',
      'fatal',
      /^[\w./-]*?([\w.-]{1,40}\.conf:\d{1,6}:\d{1,6}: (?:unknown field |interface conversion: )?).*()/d,
      /^(Parse error on line \d{1,6}: ).*()/d,
      /^(variable reference for ').*(' on line \d{1,6} can not be found)$/d,
    ),
    ...rulesFor(
      'DiskFull',
      'fatal',
      /^\[FTL\] (Can't start JetStream: )(?:.*: )?([a-z]{1,16} \/[\w./$-]{0,40})\S*(: no space left on device)$/d,
    ),
    ...rulesFor(
      'DiskFull',
      'lasting',
      /^\[ERR\] (?:RAFT|Filestore) \[[^\]]*\] (Critical write error: [a-z]{1,16} \/[\w./$-]{0,40})\S*(: no space left on device)$/d,
      /^\[ERR\] (JetStream failed to store a msg on stream )'[^']*'(: [a-z]{1,16} \/[\w./$-]{0,40})\S*(: no space left on device)$/d,
    ),
    ...rulesFor(
      'MemberRemoved',
      'lasting',
      /^\[ERR\] (JetStream being DISABLED, our server was removed from the cluster)$/d,
    ),
    ...rulesFor('VolumeDamaged', 'fatal', /^\[FTL\] (Can't start JetStream: raft: snapshot corrupt)$/d),
    ...rulesFor(
      'OtherNamespace',
      'lasting',
      /^\[ERR\] (Error trying to connect to route )\(attempt \d+\): (lookup for host ")(?<peer>[a-z\d.-]{1,128})(")/d,
    ),
    ...rulesFor('DuplicateName', 'repeated', /^\[ERR\] \S+ - rid:\d+ - (Remote server has a duplicate name):/d),
    ...rulesFor(
      'OtherCluster',
      'repeated',
      /^\[ERR\] \S+ - rid:\d+ - (?:Route Error ')?(Rejecting connection, cluster name "[\w.-]{1,40}" does not match "[\w.-]{1,40}")'?$/d,
    ),
    // The error of a route is logged only for its first attempts. This line continues while there is no route at all.
    {
      cause: 'PeerUnreachable',
      kind: 'repeated',
      pattern: /^\[WRN\] (Waiting for routing to be established)\.{3}$/d,
      until: routed,
    },
  ],
};
