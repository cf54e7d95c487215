import { Resolver } from 'node:dns/promises';
import type { Socket } from 'node:dgram';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { serveNames } from './dns.ts';

let server: Socket;
const resolver = new Resolver({ timeout: 2_000, tries: 1 });

beforeAll(async () => {
  const isKnown = (...name: readonly string[]): boolean => name.join('.') === 'arc-0.arc-headless.store';
  server = await serveNames('127.0.0.1', (...name) => (isKnown(...name) ? '198.18.2.7' : undefined), 0);
  resolver.setServers([`127.0.0.1:${server.address().port}`]);
});
afterAll(() => new Promise<void>((resolve) => server.close(() => resolve())));

test('resolves a pod of a headless Service', async () => {
  await expect(resolver.resolve4('arc-0.arc-headless.store.svc.cluster.local')).resolves.toEqual(['198.18.2.7']);
});

test('returns NXDOMAIN for an unknown pod', async () => {
  await expect(resolver.resolve4('arc-1.arc-headless.store.svc.cluster.local')).rejects.toThrow('ENOTFOUND');
});

test('returns NXDOMAIN for a name outside the cluster domain', async () => {
  await expect(resolver.resolve4('arc-0.arc-headless.store.example')).rejects.toThrow('ENOTFOUND');
});

test('returns no data for a pod’s AAAA record', async () => {
  await expect(resolver.resolve6('arc-0.arc-headless.store.svc.cluster.local')).rejects.toThrow('ENODATA');
});
