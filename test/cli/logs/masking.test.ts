import { createHash } from 'node:crypto';

import { expect, test } from '@jest/globals';

import { canBeMasked, fitToShow } from '../../../src/cli/diagnosis/masking.ts';

const seeds = Array.from({ length: 500 }, (_, seed) => createHash('sha512').update(String(seed)).digest());
const base64 = (bytes: number) => seeds.map((seed) => seed.subarray(0, bytes).toString('base64'));
/** 14 printable characters, as from a password manager. */
const typed = seeds.map((seed) => `X${String.fromCodePoint(...seed.subarray(0, 13).map((byte) => 33 + (byte % 94)))}`);

/** As `url.Parse` reports a password that is not escaped. */
function goParseError(password: string): string {
  const [url] = `nats://route:${password}@nats-0:6222`.split('#');
  const port = JSON.stringify(`:${password.split(/[/?#]/)[0]}`);
  return `parse ${JSON.stringify(url)}: invalid port ${port} after host`;
}

/** The lines that show four characters of their secret in a row, or have lost `rest`. */
function faults(secrets: readonly string[], print: (secret: string) => string, rest: string): readonly string[] {
  const frame = `${print('')} *** `;
  return secrets.flatMap((secret) => {
    const shown = fitToShow(print(secret), [], 1000);
    const pieces = Array.from({ length: secret.length - 3 }, (_, start) => secret.slice(start, start + 4));
    const leaks = pieces.some((piece) => shown.includes(piece) && !frame.includes(piece));
    return leaks || !shown.includes(rest) ? `${print(secret)} => ${shown}` : [];
  });
}

test.each<readonly [string, (secret: string) => string]>([
  ['@nats-0.nats:6222" is invalid', (secret) => `route "nats://route:${secret}@nats-0.nats:6222" is invalid`],
  ['@a:6222,nats://***@b:6222', (secret) => `bad routes nats://u:${secret}@a:6222,nats://u:${secret}@b:6222`],
  ['@nats:4222 failed', (secret) => `connect to nats://${secret}@nats:4222 failed`],
  ['after host', goParseError],
  ['@tcp(db:3306)/vault', (secret) => `cannot open vault:${secret}@tcp(db:3306)/vault`],
  ['conflicts with a flag', (secret) => `ETCDCTL_USER=root:${secret} conflicts with a flag`],
  ['member list failed', (secret) => `etcdctl --user root:${secret} member list failed`],
  ['was refused', (secret) => `ETCD_ROOT_PASSWORD=${secret} was refused`],
  ['was refused', (secret) => `password: ${secret} was refused`],
  ['"port":1', (secret) => JSON.stringify({ password: secret, port: 1 })],
  ['port', (secret) => `error=${JSON.stringify(JSON.stringify({ token: secret, port: 1 }))}`],
  ['for flag -port', (secret) => `invalid value ${JSON.stringify(secret)} for flag -port`],
])('a generated password is masked, and "%s" stays (%#)', (rest, print) => {
  expect(faults([...base64(12), ...base64(32), ...typed], print, rest)).toEqual([]);
});

test('a generated key needs no label', () => {
  const keys = [...base64(24), ...base64(32), ...base64(33), ...seeds.map((seed) => seed.toString('hex', 0, 33))];
  expect(faults(keys, (key) => `unseal with ${key} failed: sealed`, 'failed: sealed')).toEqual([]);
});

test.each([
  'MountVolume.SetUp failed for volume "tls" : secret "tls" not found',
  'MountVolume.SetUp failed for volume "tls-secret" : secret "db-secret" not found',
  "couldn't find key password in Secret demo/etcd",
  'open /var/run/secrets/token: permission denied',
  'failed to read token: no such file or directory',
  'PASSWORD_FILE=/run/secrets/root is empty',
  'Get "https://etcd-0.etcd:2379/health": dial tcp 10.0.0.1:2379: connection refused',
  'Get "http://[fd00::1]:2379": timeout, see ops@example.com',
  'open /data/jetstream/$G/streams/ORDERS/msgs/1.blk: no space left on device',
  'FailedCreatePodSandBox for volume pvc-3f2b1c9e-7a41-4d0b-9c55-0e8f6a7b1d23',
  `cannot pull registry.example.com/etcd:3.7@sha256:${'1a'.repeat(32)}`,
])('stays readable: %s', (line) => expect([canBeMasked(line), fitToShow(line, [], 300)]).toEqual([true, line]));

test.each(['+ vault login swordfish', 'bad setting password="open sesame'])('cannot be made safe: %s', (line) => {
  expect(canBeMasked(line)).toBe(false);
});
