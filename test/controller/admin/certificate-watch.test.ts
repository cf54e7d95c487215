import { afterEach, describe, expect, test } from '@jest/globals';

import { KubeError } from '../../../src/kube/kube-error.ts';
import { formatTime } from '../../../src/ports/wall-time.ts';
import { certificate } from '../../ports/self-signed.ts';
import type { CertificateOptions } from '../../ports/self-signed.ts';
import { start, TlsStore } from './tls-store.ts';

const [second, minute, hour, day] = [1000, 60_000, 3_600_000, 86_400_000];

/** Valid from `from` until `to`, in milliseconds after the start of the test. */
function issue(commonName: string, from: number, to: number, more: CertificateOptions = {}) {
  return certificate({ commonName, notBefore: new Date(start + from), notAfter: new Date(start + to), ...more });
}

const root = issue('root', -day, 3650 * day);
const signed = (from: number, to: number, name = 'store') => issue(name, from, to, { issuer: root });
const lasting = signed(-day, 365 * day);
const allOk = ['ok', 'ok', 'ok'];

const running: TlsStore[] = [];
afterEach(async () => void (await Promise.all(running.splice(0).map((store) => store.stop()))));

async function serving(...options: Parameters<typeof TlsStore.start>): Promise<TlsStore> {
  const store = await TlsStore.start(...options);
  running.push(store);
  return store;
}

async function statesAfter(store: TlsStore, delay = 0): Promise<string> {
  const { certificates } = await store.poll(delay);
  return certificates.map(({ role, subject, state }) => `${role} ${subject} ${state}`).join(', ');
}

describe('a store at rest', () => {
  test('shows its certificates, and polls add no handshake and no read of a Secret', async () => {
    const store = await serving(lasting, root.cert, signed(-day, 90 * day, 'operator'));
    expect((await store.poll()).certificates).toEqual([
      { role: 'Server', subject: 'store', pod: 'arc-0', notAfter: formatTime(start + 365 * day), state: 'Valid' },
      { role: 'CA', subject: 'root', notAfter: formatTime(start + 3650 * day), state: 'Valid' },
      { role: 'Client', subject: 'operator', notAfter: formatTime(start + 90 * day), state: 'Valid' },
    ]);
    const calls = store.kube.calls.length;
    for (let polls = 0; polls < 29; polls++) expect((await store.poll(10 * second)).results).toEqual(allOk);
    expect(store.servers.map(({ connections }) => connections)).toEqual([1, 1, 1]);
    expect(store.kube.calls).toHaveLength(calls);
  });

  test('keeps its certificates when a session is resumed', async () => {
    const store = await serving(lasting, root.cert);
    const { certificates } = await store.poll();
    for (const { sockets } of store.servers) for (const socket of sockets) socket.destroy();
    expect(await store.poll(minute)).toMatchObject({ results: allOk, certificates });
    expect(store.handshakes).toEqual([1, 1, 1]);
  });

  test('is reviewed every five minutes with one handshake, on each pod in turn, and keeps its access', async () => {
    const store = await serving(lasting, root.cert);
    const { access } = await store.poll();
    const seen = [];
    for (let minutes = 1; minutes <= 20; minutes++) {
      expect((await store.poll(minute)).access).toBe(access);
      if (minutes % 5 === 0) seen.push(store.handshakes.join(''));
    }
    expect(seen).toEqual(['211', '221', '222', '322']);
  });

  test('skips no handshake because the previous read of its Secrets was slow', async () => {
    const store = await serving(lasting, root.cert);
    store.kube.before = async () => store.clock.advance(10 * second);
    await store.poll();
    store.kube.before = async () => undefined;
    await store.poll(5 * minute - 5 * second);
    await store.poll(minute);
    expect(store.handshakes).toEqual([2, 1, 1]);
  });

  test('delays no handshake because its Secrets were reread in between', async () => {
    const store = await serving(lasting, root.cert);
    await store.poll();
    store.requestedAt = 'now';
    await store.poll(4 * minute);
    expect(store.handshakes).toEqual([2, 2, 2]);
    await store.poll(minute);
    expect(store.handshakes).toEqual([3, 2, 2]);
  });

  test('keeps working if the API server fails during a review', async () => {
    const store = await serving(lasting, root.cert);
    await store.poll();
    store.kube.before = () => Promise.reject(new KubeError('unavailable', 'down'));
    expect((await store.poll(5 * minute)).results).toEqual(allOk);
  });
});

describe('the warning', () => {
  test.each([
    ['a day', day, 2 * hour],
    ['90 days', 90 * day, 7.5 * day],
    ['ten years', 3650 * day, 28 * day],
  ])('for a certificate of %s begins on time', async (_, lifetime, notice) => {
    const store = await serving(signed(notice + hour - lifetime, notice + hour), root.cert);
    await store.poll();
    expect(store.nextReconcile).toBe(hour);
    expect(await statesAfter(store, hour - second)).toBe('Server store Valid, CA root Valid');
    expect(await statesAfter(store, second)).toBe('Server store Expiring, CA root Valid');
  });

  test('is not given for a server certificate that was renewed behind the open connections', async () => {
    const store = await serving(signed(-50 * minute, 10 * minute), root.cert);
    await store.poll(minute);
    store.reload(signed(-minute, hour, 'renewed'));
    expect(await statesAfter(store, 4 * minute)).toBe('Server renewed Valid, CA root Valid');
  });

  test('is not given for a client certificate that was renewed in its Secret', async () => {
    const store = await serving(lasting, root.cert, signed(-10 * minute, 2 * minute, 'old'));
    await store.poll();
    store.setSecret(root.cert, signed(-minute, hour, 'renewed'));
    expect(await statesAfter(store, minute)).toContain('Client renewed Valid');
  });

  test('is not given for a pod that stopped responding before its certificate was due', async () => {
    const store = await serving(signed(-50 * minute, 10 * minute), root.cert);
    await store.poll();
    await Promise.all(store.servers.map((server) => server.stop()));
    expect(await statesAfter(store, 6 * minute)).toBe('Server store Valid, CA root Valid');
    expect(await statesAfter(store, 6 * minute)).toBe('CA root Valid');
  });

  test('clears in the next review once the servers have loaded a new certificate', async () => {
    const store = await serving(signed(-360 * day, 5 * day), root.cert);
    expect(await statesAfter(store)).toContain('Server store Expiring');
    store.reload(lasting);
    expect(await statesAfter(store, 5 * minute)).toBe('Server store Valid, CA root Valid');
  });

  test('covers an intermediate CA that the server sends', async () => {
    const intermediate = signed(-360 * day, 5 * day, 'intermediate');
    const leaf = issue('store', -day, 365 * day, { issuer: intermediate });
    const store = await serving({ key: leaf.key, cert: leaf.cert + intermediate.cert }, root.cert);
    expect(await statesAfter(store)).toBe('Server store Valid, CA intermediate Expiring');
  });

  test('covers the CA, but no other CA in its bundle, and no earlier edition of it', async () => {
    const old = issue('root', -360 * day, 5 * day, { keyOf: root });
    const store = await serving(lasting, old.cert);
    expect(await statesAfter(store)).toBe('Server store Valid, CA root Expiring');
    store.setSecret([issue('other', -360 * day, -day), old, root].map(({ cert }) => cert).join(''));
    expect(await statesAfter(store, 5 * minute)).toBe('Server store Valid, CA root Valid');
  });
});

describe('an expired certificate', () => {
  const expiredAt = formatTime(start - day);

  test.each([
    ['server', signed(-9 * day, -day), root, undefined, `The server certificate "store" expired at ${expiredAt}.`],
    [
      'CA',
      lasting,
      issue('root', -9 * day, -day, { keyOf: root }),
      undefined,
      `The CA certificate "root" expired at ${expiredAt}.`,
    ],
    ['client', lasting, root, signed(-9 * day, -day, 'me'), `The client certificate "me" expired at ${expiredAt}.`],
  ])('of the %s is named, also by an operator that never saw it valid', async (_, served, ca, client, message) => {
    const { results, certificates } = await (await serving(served, ca.cert, client)).poll();
    expect(results).toEqual(Array(3).fill(expect.stringContaining(message)));
    expect(certificates.filter(({ state }) => state === 'Expired')).toHaveLength(1);
  });

  test('fails the poll that is scheduled for its expiry, until it is renewed', async () => {
    const store = await serving(signed(-90 * day, hour), root.cert);
    await store.poll();
    expect((await store.poll(hour - minute)).results).toEqual(allOk);
    const { results } = await store.poll(store.nextReconcile);
    expect(store.clock.now().wall).toBe(start + hour + second);
    expect(results).toEqual(Array(3).fill(expect.stringContaining('expired at')));
    store.reload(lasting);
    expect((await store.poll(store.nextReconcile)).results).toEqual(allOk);
  });
});

describe('behind open connections', () => {
  const otherRoot = issue('other', -day, 3650 * day);
  const foreign = issue('store', -day, 365 * day, { issuer: otherRoot });
  const unknownCa = Array(3).fill(expect.stringMatching(/signed by an unknown CA.* restore the previous Secret/));

  test('a certificate from another CA is found in the next review, and then on every pod', async () => {
    const store = await serving(lasting, root.cert);
    await store.poll();
    store.reload(foreign);
    expect((await store.poll(5 * minute)).results).not.toEqual(allOk);
    expect(await store.poll(store.nextReconcile)).toMatchObject({ results: unknownCa, certificates: [] });
    store.setSecret(otherRoot.cert);
    expect((await store.poll(store.nextReconcile)).results).toEqual(allOk);
  });

  test('it is found at once on request', async () => {
    const store = await serving(lasting, root.cert);
    await store.poll();
    store.reload(foreign);
    store.requestedAt = 'now';
    expect((await store.poll()).results).toEqual(unknownCa);
  });

  test('a changed Secret ends every connection and session in the next review', async () => {
    const store = await serving(lasting, root.cert);
    await store.poll();
    store.setSecret(otherRoot.cert);
    expect((await store.poll(5 * minute)).results).toEqual(unknownCa);
  });
});
