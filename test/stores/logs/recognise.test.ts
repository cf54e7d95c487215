import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { stores } from '../../../src/api/stores.ts';
import { logFormats } from '../../../src/cli/diagnosis/logs/logged-cause.ts';
import { matchesIn } from '../../../src/stores/common/log.ts';
import type { Run } from '../../../src/stores/common/log.ts';
import { etcdLog } from '../../../src/stores/etcd/log.ts';
import { natsLog } from '../../../src/stores/nats/log.ts';
import { expectedCause } from './expected.ts';
import { SECRET } from './recorder/server.ts';
import { causeOf, followedBy, readRecordings, recorded } from './recordings.ts';
import type { Recording } from './recordings.ts';
import { replayed } from './replayed.ts';

const recordings = readRecordings();
const seeded = { seed: 86, numRuns: 100 };

describe.each([...Map.groupBy(recordings, ({ server }) => server)])('%s', (server, own) => {
  test('each failure has its cause, and an ordinary log has none', () => {
    expect(Object.fromEntries(own.map((each) => [each.name, causeOf(each)?.cause]))).toEqual(
      Object.fromEntries(own.map(({ name }) => [name, expectedCause(server, name)])),
    );
    // The last recording of each of the recorder's cases.
    const last = ['peer-removed', 'peer-of-other-cluster', 'full-disk-first-start', 'copy-of-deleted'];
    expect(own.map(({ name }) => name)).toEqual(expect.arrayContaining(['healthy', 'unknown-flag', ...last]));
  });

  test('a quotation is short, and lacks the value of a bad setting', () => {
    expect(own.filter(({ log }) => log.includes(SECRET)).length).toBeGreaterThan(0);
    for (const each of own) expect(causeOf(each)?.quotation ?? '').toMatch(new RegExp(`^(?!.*${SECRET}).{0,140}$`));
  });
});

test.each(['Etcd', 'Nats', 'Vault', 'Weaviate'] as const)(
  'every version of %s is recorded, and every rule on one',
  (type) => {
    const own = recordings.filter((each) => each.type === type);
    const format = logFormats[type];
    expect(new Set(own.map(({ server }) => server)).size).toBe(stores[type].versions.servers.length);
    const unseen = format?.rules.filter((rule) =>
      [...own, ...Object.values(replayed)].every((run) => matchesIn(run, { ...format, rules: [rule] }).length === 0),
    );
    expect(unseen?.map(({ pattern }) => pattern.source)).toEqual([]);
  },
);

test.each(Object.entries(replayed))('%s is recognised in a line that the recordings lack', (key, recording) => {
  expect(causeOf(recording)?.cause).toBe(key.split(' ')[0]);
});

describe('a line that no longer holds shows no cause', () => {
  const later = (recording: Recording) => ({ ...recording, end: recording.end + 60_000 });
  const fatal = recorded('etcd-3.7', 'full-disk');
  const repeated = recorded('vault-2.0.1', 'full-disk');
  const lasting = recorded('nats-2.14', 'removed');

  test.each<[string, Recording]>([
    ['a fatal error, while the container runs on', { ...fatal, exitCode: undefined }],
    ['a fatal error, long before the exit', later(fatal)],
    [
      'a fatal error, before a script started the server again',
      followedBy(fatal, '{"level":"info","msg":"Running: "}'),
    ],
    ['a complaint that is not repeated', later(repeated)],
    ['a complaint before a crash', { ...repeated, exitCode: 2 }],
    [
      'a removal before JetStream was turned on again',
      followedBy(lasting, '[7] 2027/01/01 00:00:00.1 [INF] Starting JetStream'),
    ],
    [
      'a wait for routes, once there is one',
      followedBy(
        recorded('nats-2.14', 'blocked-restarted'),
        '[7] [INF] 10.0.0.10:6222 - rid:9 - Route connection created',
      ),
    ],
  ])('%s', (_, recording) => expect(causeOf(recording)).toBeUndefined());

  test('but a complaint explains a kill by a probe, and a removal lasts', () => {
    expect(causeOf({ ...repeated, exitCode: 137 })?.cause).toBe('DiskFull');
    expect(causeOf(later(lasting))?.cause).toBe('MemberRemoved');
  });
});

function exitedAfter(...lines: readonly string[]): Run {
  return {
    log: lines.map((line) => `2027-01-01T00:00:00.123456789Z ${line}\n`).join(''),
    end: Date.UTC(2027, 0),
    exitCode: 1,
  };
}

const fullDisk = { level: 'fatal', msg: 'failed to commit tx', error: 'write /db: no space left on device' };

test.each([
  ['a warning', JSON.stringify({ ...fullDisk, level: 'warn' })],
  [
    'a key that a client chose',
    JSON.stringify({
      level: 'warn',
      msg: 'apply request took too long',
      error: `\nfatal ${fullDisk.msg}: ${fullDisk.error}`,
    }),
  ],
  ['a line that is cut off', JSON.stringify(fullDisk).slice(0, -1)],
  ['a line without a level', JSON.stringify({ ...fullDisk, level: undefined })],
  ['a line without a message', JSON.stringify({ ...fullDisk, msg: undefined })],
  ['a huge line', JSON.stringify({ ...fullDisk, more: 'x'.repeat(10_000) })],
])('%s is not a fatal error', (_, line) => {
  expect(matchesIn(exitedAfter(JSON.stringify(fullDisk)), etcdLog)).toHaveLength(1);
  expect(matchesIn(exitedAfter(line), etcdLog)).toEqual([]);
});

test('a store that also has peers in its own namespace is no copy', () => {
  const copy = recorded('etcd-3.7', 'copy');
  const log = copy.log.replaceAll('etcd-0.etcd.original', 'etcd-0.etcd.demo');
  expect([causeOf(copy)?.cause, causeOf({ ...copy, log })?.cause]).toEqual(['OtherNamespace', 'VolumeDamaged']);
});

test.each([
  ['bad-variable', 'could not load config: …parse RAFT_BOOTSTRAP_EXPECT as int'],
  ['bad-syntax', 'could not load config: …error unmarshalling the yaml config file: …'],
  ['full-disk-first-start', "modules didn't initialize: …write /data/modules.db: no space left on device"],
  ['damaged-log', 'could not open cloud meta store: …invalid database'],
])('the quotation of %s on Weaviate says what failed', (name, quotation) => {
  expect(causeOf(recorded('weaviate-1.39.0', name))?.quotation).toBe(quotation);
});

test('the released nats-server puts its name before an error in its file', () => {
  const run = exitedAfter('nats-server: /etc/nats-config/nats.conf:7:1: unknown field "a"');
  expect(matchesIn(run, natsLog)).toMatchObject([{ quotation: 'nats.conf:7:1: unknown field …' }]);
});

test('no value of a setting changes its quotation', async () => {
  const bad = recordings.filter((each) => causeOf(each)?.cause === 'BadSetting');
  const pieces = fc.constantFrom(
    '"',
    '\\',
    "'",
    ': ',
    ' for flag -x:',
    ' for ETCD_X:',
    '/a.conf:1:1: ',
    'a',
    'B',
    '\u001B',
  );
  const values = fc.array(pieces, { minLength: 1, maxLength: 6 }).map((each) => each.join(''));
  const escaped = (value: string) => JSON.stringify(value).slice(1, -1);
  await fc.assert(
    fc.property(fc.constantFrom(...bad), values, (recording, value) => {
      // Go quotes a value, and etcd's log quotes the error.
      const inLine = (line: string) =>
        line.replaceAll(SECRET, () => escaped(line.includes('{"level"') ? escaped(value) : value));
      const log = recording.log.split('\n').map(inLine).join('\n');
      expect(causeOf({ ...recording, log })).toEqual(causeOf(recording));
    }),
    seeded,
  );
});

test('whatever is put into a known line, a quotation is bounded and printable', async () => {
  const failures = recordings.filter((each) => causeOf(each) !== undefined);
  const noise = fc.oneof(fc.string({ unit: 'binary' }), fc.constant('a'.repeat(500)));
  await fc.assert(
    fc.property(fc.constantFrom(...failures), fc.integer({ min: 25, max: 260 }), noise, (recording, at, inserted) => {
      const log = recording.log
        .split('\n')
        .map((line) => line.slice(0, at) + inserted + line.slice(at))
        .join('\n');
      expect(causeOf({ ...recording, log })?.quotation ?? '').toMatch(/^[ -~…]{0,240}$/);
    }),
    seeded,
  );
});
