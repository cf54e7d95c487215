import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { stringify } from 'yaml';
import { connect, loadKubeConfig } from '../../src/kube/kube-config.ts';
import { createClock } from '../../src/ports/clock.ts';

let folder: string;

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'kube-config-'));
});

afterEach(() => rm(folder, { recursive: true }));

interface Given {
  readonly cluster?: object;
  readonly user?: object;
}

async function write({ cluster = {}, user = {} }: Given): Promise<string> {
  const file = join(folder, 'config');
  const config = {
    clusters: [{ name: 'c', cluster: { server: 'https://10.0.0.1:6443', ...cluster } }],
    users: [{ name: 'u', user }],
    contexts: [{ name: 'x', context: { cluster: 'c', user: 'u', namespace: 'arc' } }],
    'current-context': 'x',
  };
  await writeFile(file, JSON.stringify(config));
  return file;
}

const base64 = (text: string): string => Buffer.from(text).toString('base64');

test('returns the server, namespace and TLS options', async () => {
  const file = await write({
    cluster: { 'certificate-authority-data': base64('CA'), 'tls-server-name': 'kubernetes' },
    user: { 'client-certificate-data': base64('CERT'), 'client-key-data': base64('KEY') },
  });
  const { server, namespace, authorize } = await loadKubeConfig(file);
  expect({ server, namespace }).toEqual({ server: 'https://10.0.0.1:6443', namespace: 'arc' });
  const tls = { ca: 'CA', cert: 'CERT', key: 'KEY', serverName: 'kubernetes' };
  expect(await authorize(false)).toEqual({ headers: {}, tls });
});

test('skips TLS verification only if the kubeconfig disables it', async () => {
  const careful = await loadKubeConfig(await write({}));
  expect((await careful.authorize(false)).tls).toEqual({ ca: expect.stringContaining('BEGIN CERTIFICATE') });
  const blind = await loadKubeConfig(await write({ cluster: { 'insecure-skip-tls-verify': true } }));
  expect((await blind.authorize(false)).tls).toEqual({ insecureSkipVerify: true });
});

test('authenticates with a token, and rereads it on refresh', async () => {
  const { authorize } = await loadKubeConfig(await write({ user: { token: 'one' } }));
  await write({ user: { token: 'two' } });
  expect((await authorize(false)).headers).toEqual({ authorization: 'Bearer one' });
  expect((await authorize(true)).headers).toEqual({ authorization: 'Bearer two' });
  expect((await authorize(false)).headers).toEqual({ authorization: 'Bearer two' });
});

test('authenticates with a token file, without its trailing newline', async () => {
  const tokenFile = join(folder, 'token');
  await writeFile(tokenFile, 'one\n');
  const user = { 'auth-provider': { name: 'tokenFile', config: { tokenFile } } };
  const { authorize } = await loadKubeConfig(await write({ user }));
  expect((await authorize(false)).headers).toEqual({ authorization: 'Bearer one' });
  await writeFile(tokenFile, 'two\n');
  expect((await authorize(true)).headers).toEqual({ authorization: 'Bearer two' });
});

test('authenticates with a username and password', async () => {
  const { authorize } = await loadKubeConfig(await write({ user: { username: 'me', password: 'pw' } }));
  expect((await authorize(false)).headers).toEqual({ authorization: `Basic ${base64('me:pw')}` });
});

/** A user whose exec plugin prints its number of runs as the token. */
function countingUser(expirationTimestamp?: string): object {
  const credential = JSON.stringify({ kind: 'ExecCredential', status: { token: '%s', expirationTimestamp } });
  const args = ['-c', 'echo >>"$0"; printf "$1" $(wc -l <"$0")', join(folder, 'runs'), credential];
  return { exec: { apiVersion: 'client.authentication.k8s.io/v1beta1', command: 'sh', args } };
}

const launcher = { env: { PATH: process.env['PATH'] }, clock: createClock() };

test('runs an exec plugin once for concurrent requests, and again after a rejection or expiry', async () => {
  let wall = 0;
  const clock = Object.assign(createClock(), { now: () => ({ wall, monotonic: 0 }) });
  const kubeconfig = await write({ user: countingUser('2030-01-01T00:00:00Z') });
  const { authorize } = await connect({ kubeconfig }, { ...launcher, clock });
  const tokens = async (...fresh: readonly boolean[]) =>
    (await Promise.all(fresh.map(authorize))).map(({ headers }) => headers['authorization']);
  expect(await tokens(false, true, true)).toEqual(['Bearer 1', 'Bearer 2', 'Bearer 2']);
  wall = Date.parse('2030-01-01T00:00:01Z');
  expect(await tokens(false, false)).toEqual(['Bearer 3', 'Bearer 3']);
});

test('kills an exec plugin that exceeds its timeout', async () => {
  const exec = { apiVersion: 'client.authentication.k8s.io/v1beta1', command: 'sleep', args: ['60'] };
  const connecting = connect({ kubeconfig: await write({ user: { exec } }) }, { ...launcher, timeout: 1 });
  await expect(connecting).rejects.toThrow('exec.command sleep failed (SIGKILL)');
});

test('never sends the credentials of another server after the file has changed', async () => {
  const { authorize } = await loadKubeConfig(await write({ user: { token: 'one' } }));
  await write({ cluster: { server: 'https://10.0.0.2' }, user: { token: 'two' } });
  expect((await authorize(true)).headers).toEqual({ authorization: 'Bearer one' });
});

test('moves credentials out of the server URL, which messages quote', async () => {
  const { server, authorize } = await loadKubeConfig(await write({ cluster: { server: 'https://me:pw@10.0.0.1' } }));
  expect(server).toBe('https://10.0.0.1');
  expect((await authorize(false)).headers).toEqual({ authorization: `Basic ${base64('me:pw')}` });
});

test('uses the service account if there is no kubeconfig, and follows its files', async () => {
  const files = { token: 'one\n', 'ca.crt': 'CA', namespace: 'system' };
  for (const [name, text] of Object.entries(files)) await writeFile(join(folder, name), text);
  const env = { HOME: folder, KUBERNETES_SERVICE_HOST: 'fd00::1', KUBERNETES_SERVICE_PORT: '6443' };
  const { authorize, ...rest } = await connect({}, { ...launcher, env }, folder);
  expect(rest).toEqual({ server: 'https://[fd00::1]:6443', namespace: 'system' });
  expect(await authorize(false)).toEqual({ headers: { authorization: 'Bearer one' }, tls: { ca: 'CA' } });
  await writeFile(join(folder, 'token'), 'two');
  for (const fresh of [false, true]) expect((await authorize(fresh)).headers).toEqual({ authorization: 'Bearer two' });
});

test('no damage to a kubeconfig makes an error quote a credential', async () => {
  const kubeconfig = await write({ user: { token: 'canary', 'client-key-data': 'canary' } });
  const text = stringify(JSON.parse(await readFile(kubeconfig, 'utf8')));
  const damage = fc.constantFrom('"', ': ', '\n', '\t', '*', '&', '!', '[', '{', '- ', '%', '\0');
  const at = fc.integer({ min: text.indexOf('users'), max: text.indexOf('contexts') });
  const property = fc.property(at, damage, async (index, inserted) => {
    await writeFile(kubeconfig, text.slice(0, index) + inserted + text.slice(index));
    const outcome = await loadKubeConfig(kubeconfig).then(() => 'loaded', String);
    expect(outcome).toMatch(/^(loaded|KubeconfigError: Cannot load the kubeconfig: (?![^]*canary))/);
  });
  await fc.assert(property, { seed: 1, numRuns: 200 });
});

test('allows plain HTTP, as for kubectl proxy', async () => {
  const file = await write({ cluster: { server: 'http://127.0.0.1:8001' } });
  expect((await loadKubeConfig(file)).server).toBe('http://127.0.0.1:8001');
});

test('prefers the kubeconfig’s proxy to the environment’s, and honours NO_PROXY for the latter', async () => {
  const env = { HTTPS_PROXY: 'http://proxy.example:3128', NO_PROXY: '10.0.0.0/8' };
  const proxied = await loadKubeConfig(await write({ cluster: { 'proxy-url': 'socks5h://127.0.0.1:1080' } }), env);
  expect(proxied.proxy).toBe('socks5://127.0.0.1:1080');
  expect((await proxied.authorize(false)).headers).toEqual({});
  expect((await loadKubeConfig(await write({}), env)).proxy).toBeUndefined();
  const elsewhere = await write({ cluster: { server: 'https://192.168.0.1:6443' } });
  expect((await loadKubeConfig(elsewhere, env)).proxy).toBe('http://proxy.example:3128');
});

test('rejects an unsupported proxy without quoting its password', async () => {
  const file = await write({ cluster: { 'proxy-url': 'ftp://me:canary@proxy' } });
  const refusal: unknown = await loadKubeConfig(file).catch((error: unknown) => error);
  expect(String(refusal)).toMatch(/must begin with http:/);
  expect(String(refusal)).not.toContain('canary');
});

test('explains why a kubeconfig is unusable', async () => {
  const file = await write({});
  await writeFile(file, JSON.stringify({ clusters: [], users: [], contexts: [], 'current-context': 'x' }));
  await expect(loadKubeConfig(file)).rejects.toThrow('no context "x"');
  await expect(loadKubeConfig(join(folder, 'missing'))).rejects.toThrow('missing');
});
