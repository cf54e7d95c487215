import { jsonWords, rulesFor } from '../common/log.ts';
import type { LogFormat } from '../common/log.ts';

/** Weaviate 1.39, with the default JSON log. A node rejoins by itself after a removal and on an empty volume, and has no cluster ID. */
export const weaviateLog: LogFormat = {
  wordsOf: jsonWords('error'),
  start: /^info the default vectorizer modules is set to /,
  rules: [
    ...rulesFor(
      'BadSetting',
      'fatal',
      /^(unknown flag `[a-z][a-z\d_-]{0,63}')$/d,
      /^(invalid argument for flag `--[a-z][a-z\d_-]{0,63}')/d,
      /^error (could not load config: )invalid config: (?:parse [a-z ]{1,32}: )?(parse [A-Z\d_]{1,63} as [a-z]{1,16}):/d,
      /^error (could not load config: )invalid config: (raft\.bootstrap\.expect must be less than or equal to the length of raft\.join)$/d,
      /^error (could not load config: )(?:invalid config: (error unmarshalling the yaml config file: ))?.*()/d,
      /^fatal (invalid config: default vectorizer module: ).*()/d,
    ),
    ...rulesFor(
      'DiskFull',
      'fatal',
      /^fatal ([a-z' ]{1,63}: )(?:.*: )?([a-z]{1,16} \/[\w./-]{0,40})\S*(: no space left on device)$/d,
    ),
    ...rulesFor(
      'DiskFull',
      'repeated',
      /^error (failed to append to logs: ).*"([a-z]{1,16} \/[\w./-]{0,40})\S*(: no space left on device)"$/d,
    ),
    ...rulesFor(
      'VolumeDamaged',
      'fatal',
      /^fatal (could not (?:initialize schema repo|open cloud meta store): ).*: (invalid database)$/d,
    ),
    ...rulesFor(
      'PeerUnreachable',
      'repeated',
      /^error (failed to (?:make requestVote RPC|heartbeat to|appendEntries to): dial tcp \[?)(?<peer>[\da-f.:]{1,45})(\]?:\d{1,5}: i\/o timeout)$/d,
    ),
  ],
};
