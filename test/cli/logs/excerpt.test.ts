import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { excerptOf } from '../../../src/cli/diagnosis/logs/excerpt.ts';
import { fitToShow } from '../../../src/cli/diagnosis/masking.ts';

const seeded = { seed: 1, numRuns: 300 };
const end = Date.parse('2027-01-01T12:00:00Z');
const at = (secondsAgo: number, line: string) => `${new Date(end - secondsAgo * 1000).toISOString()} ${line}`;

function excerpt(exitCode: number | undefined, ...lines: readonly string[]) {
  const log = lines.map((line) => (/^2027-\S+Z /.test(line) ? line : at(1, line))).join('\r\n');
  const found = excerptOf({ log, end, exitCode });
  return found && { ...found, lines: found.lines.map(({ words }) => words) };
}

test.each([
  ['JSON', '{"level":"error","msg":"no space","args":["--token=x"]}'],
  ['the JSON of hclog', '{"@level":"error","@message":"no space"}'],
  ['NATS', '[7] 2027/01/01 12:00:00.000000 [ERR] no space'],
  ['hclog', '2027-01-01T12:00:00.000+0100 [ERROR] no space'],
  ['logfmt', 'time=12:00 level=error no space'],
  ['a coloured script', '\u001b[38;5;6metcd 12:00:00.00 \u001b[0m\u001b[38;5;1mERROR\u001b[0m ==> no space'],
])('the level and the words are found in %s', (_, line) => {
  expect(excerpt(undefined, line, '[INFO] failed to care')).toMatchObject({ level: 'error', lines: ['no space'] });
});

test('takes the newest three distinct lines of the highest level, in their order', () => {
  const lines = ['[ERR] a', '[ERR] peer 1 is down', '[ERR] x', '[ERR] peer 22 is down', '[ERR] y', '[WRN] z'];
  expect(excerpt(undefined, ...lines)?.lines).toEqual(['x', 'peer 22 is down', 'y']);
});

test('a recent warning says more than an old error, which is dated', () => {
  expect(excerpt(undefined, at(3600, '[ERR] old'), '[WRN] new', '[WRN] new')).toMatchObject({
    lines: ['new'],
    staleSince: undefined,
  });
  expect(excerpt(undefined, at(3600, '[ERR] old'), '[INF] new')).toMatchObject({
    lines: ['old'],
    staleSince: expect.stringContaining('T11:00'),
  });
});

test('the last line says more than a warning from the start', () => {
  expect(excerpt(undefined, '[WRN] weak hash', '[INF] waiting for a lock')?.lines).toEqual(['waiting for a lock']);
});

test('a warning that repeats hides one from the start', () => {
  expect(excerpt(undefined, '[WRN] weak hash', '[WRN] no route', '[WRN] no route')?.lines).toEqual(['no route']);
});

test('an error is found above a usage text or a stack trace', () => {
  const noise = ['Usage:', '  -x  panic on error', 'zap.(*Logger).Panic(0x1)', '\t/src/error.go:1'];
  expect(excerpt(2, '[ERR] earlier', 'panic: no key', ...noise)?.lines).toEqual(['panic: no key']);
});

test('the error of a start script is over once the server has logged on', () => {
  const serving = Array.from({ length: 10 }, () => '[INFO] serving');
  expect(excerpt(137, 'Error: no peer yet', ...serving)).toMatchObject({ level: 'last' });
  expect(excerpt(1, ...serving, 'Error: no key', '[INFO] proxy')).toMatchObject({ lines: ['Error: no key'] });
});

test('an error of several lines is one, and a panic is not repeated', () => {
  const lines = ['error parsing seal: request failed', '', 'Code: 403. Errors:', '\t* bad token', '[INFO] proxy'];
  expect(excerpt(1, ...lines)?.lines).toEqual(['error parsing seal: request failed Code: 403. Errors: * bad token']);
  const panic = ['{"level":"panic","msg":"no db","error":"not found"}', 'panic: no db', 'goroutine 1 [running]:'];
  expect(excerpt(2, ...panic)?.lines).toEqual(['no db: not found']);
});

test('a value that continues on further lines is joined', () => {
  expect(excerpt(undefined, '[ERROR] join:', '  error=', '  | Code: 503', '  | sealed')?.lines).toEqual([
    'join: error= Code: 503 sealed',
  ]);
});

test('without an error it takes the last line, and without a line nothing', () => {
  expect(excerpt(1, '[INF] a', '[WRN] b', 'Killed', '')).toMatchObject({ level: 'last', lines: ['Killed'] });
  expect(excerptOf({ log: `${at(1, '').trim()}\n`, end })).toBeUndefined();
});

test.each([
  'dial nats://app:hunter2@nats-0:4222',
  'bad password=hunter2 given',
  '{"auth_token": "hunter2"}',
  String.raw`error="bad {\"secret\":\"hunter2 two\"}"`,
  'ETCD_ROOT_PASSWORD: hunter2',
  'the password is hunter2',
  'wrong token "hunter2"',
  'etcdctl --user root:hunter2',
  'server --api-key hunter2',
  'Authorization: Bearer hunter2hunter2',
  'Unseal Key 1: hunter2',
  'lookup of hvs.hunter2CAESIJlWhhunter2ABCDEFGH failed',
  'seed SUAhunter2GQYN5ZVFLCHUX4M3QNAFEKL7TJ6GBOQ',
  '-----BEGIN EC PRIVATE KEY----- hunter2',
  'invalid value "hunter2" for flag -port',
])('masks %s', (line) => {
  expect(fitToShow(line, [], 200)).toMatch(/^(?!.*hunter2).*\*\*\*/);
});

test.each([
  'tls: private key does not match public key',
  'open /var/run/secrets/tls/server.key: permission denied',
  'dial tcp: lookup etcd-0.etcd-headless.production-1.svc.cluster.local: no such host',
  'member 623036668ecd7a70 has already been bootstrapped',
])('keeps %s', (line) => expect(fitToShow(line, [], 200)).toBe(line));

test('a known secret is masked wherever it stands, before the line is cut', async () => {
  const secret = fc.stringMatching(/^[A-Z]{8,20}$/);
  const filler = fc.stringMatching(/^[a-z :="]{0,300}$/);
  await fc.assert(
    fc.property(filler, secret, filler, (before, value, after) => {
      expect(fitToShow(before + value + after, [value], 120)).not.toMatch(/[A-Z]/);
    }),
    seeded,
  );
});

test.each([
  ['that is known', ['login as OPENSESAME'], ['OPENSESAME']],
  ['in a URL', ['nats://app:OPENSESAME@db'], []],
  ['in quotes', ['password="OPEN SESAME"'], []],
  ['on two lines', ['password="OPEN', '  | SESAME"'], []],
])('a secret %s is masked at the end of a very long line, whose other words stay', (_, lines, secrets) => {
  for (let length = 8160; length < 8200; length++) {
    const log = `[ERR] ${'x'.repeat(length)} ${lines.join('\n')} was refused`.split('\n');
    const [words = ''] = excerpt(1, ...log)?.lines ?? [];
    expect(fitToShow(words, secrets, 120)).toMatch(/^x+…[^A-Z]+ was refused$/);
  }
});

test('any log gives at most three printable lines of the given length', async () => {
  const line = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.json(),
    fc.string().map((words) => `[ERR] ${words}`),
  );
  await fc.assert(
    fc.property(fc.array(line), (lines) => {
      const shown = (excerpt(1, ...lines)?.lines ?? []).map((words) => fitToShow(words, [], 30));
      expect(shown.length).toBeLessThanOrEqual(3);
      for (const words of shown) expect(words).toMatch(/^[ -~…]{0,30}$/);
    }),
    seeded,
  );
});

test("a shell's trace is no part of the error before it", () => {
  expect(excerpt(1, 'cannot reach the server', '+ vault login swordfish')?.lines).toEqual(['cannot reach the server']);
});
