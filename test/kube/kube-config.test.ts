import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { loadKubeConfig } from '../../src/kube/kube-config.ts';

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
  expect((await careful.authorize(false)).tls).toBeUndefined();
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

test('authenticates with an exec plugin', async () => {
  const credential = { kind: 'ExecCredential', status: { token: 'from-plugin' } };
  const exec = { command: process.execPath, args: ['-p', JSON.stringify(JSON.stringify(credential))] };
  const { authorize } = await loadKubeConfig(await write({ user: { exec } }));
  expect((await authorize(false)).headers).toEqual({ authorization: 'Bearer from-plugin' });
});

test('rejects credentials in the server URL without quoting them', async () => {
  const file = await write({ cluster: { server: 'https://admin:canary@10.0.0.1:6443' } });
  const refusal: unknown = await loadKubeConfig(file).catch((error: unknown) => error);
  expect(String(refusal)).toMatch(/move the credentials to the users section/);
  expect(String(refusal)).not.toContain('canary');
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
  await expect(loadKubeConfig(file)).rejects.toThrow('context "x" has no cluster');
  await expect(loadKubeConfig(join(folder, 'missing'))).rejects.toThrow('missing');
});
