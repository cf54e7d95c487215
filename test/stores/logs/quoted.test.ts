import { expect, test } from '@jest/globals';

import { isQuotedByRule } from '../../../src/stores/common/log.ts';
import { natsLog } from '../../../src/stores/nats/log.ts';

test.each([
  ["[FTL] Can't start JetStream: raft: snapshot corrupt", true],
  ["[FTL] Can't start JetStream: something new", false],
  // Its rule stands for any line that names a peer.
  ['[ERR] Error trying to connect to route (attempt 1): lookup for host "nats-1.nats"', false],
])('a rule names the cause of %s: %s', (line, expected) => expect(isQuotedByRule(line, natsLog)).toBe(expected));
