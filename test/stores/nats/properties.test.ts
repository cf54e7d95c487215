import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { subjects } from '../../../src/stores/nats/client.ts';
import { groupName } from '../../../src/stores/nats/names.ts';
import { peerIdOf, recoverNames } from '../../../src/stores/nats/peer-id.ts';
import { readReplicas } from '../../../src/stores/nats/replicas.ts';
import { httpResponse } from '../scripted-http.ts';
import { driver, ids, Replay } from './recordings.ts';

const runs = { numRuns: 200, seed: 1 };
const anything = fc.oneof(fc.uint8Array(), fc.string(), fc.json(), fc.jsonValue());

/** Replaces the value at one position of a body, counted depth first. */
function spoiled(at: number, value: unknown) {
  return (json: unknown): unknown => {
    let position = 0;
    return JSON.parse(JSON.stringify(json, (_, each: unknown) => (position++ === at ? value : each)) ?? 'null');
  };
}

test('arbitrary bytes from the monitor port yield a failed read', async () =>
  fc.assert(
    fc.property(
      fc.constantFrom('/varz', '/raftz'),
      fc.integer({ min: 100, max: 599 }),
      anything,
      async (path, status, body) => {
        const node = new Replay('leader').onGet(path, httpResponse(status, body)).node();
        expect(await driver.read(node)).toMatchObject({ kind: 'failed' });
      },
    ),
    runs,
  ));

test('a read with an arbitrary value in one field has a printable result', async () =>
  fc.assert(
    fc.property(fc.nat(60), fc.jsonValue({ stringUnit: 'binary' }), async (at, value) => {
      const result = await driver.read(new Replay('leader').map(spoiled(at, value)).node());
      const texts = result.kind === 'view' ? result.view.configuration.map(({ name }) => name) : [result.message];
      expect(texts.join(' ')).not.toMatch(/\p{C}/u);
    }),
    runs,
  ));

test('an arbitrary value in one field of one server never clears a dead server', async () =>
  fc.assert(
    fc.property(fc.nat(2), fc.nat(160), fc.jsonValue(), async (ordinal, at, value) => {
      const damaged = new Replay('nats-3 stopped').map(spoiled(at, value));
      const intact = new Replay('nats-3 stopped');
      const nodes = intact
        .nodes()
        .map((node, each) => (each === ordinal ? { ...node, http: damaged.node(`nats-${each}`).http } : node));
      const placement = await readReplicas(nodes);
      if (placement.kind === 'unknown' || placement.hidden.kind === 'unknown') return;
      const charged = placement.groups.filter(({ members }) => members.includes(ids[3])).map(({ name }) => name);
      expect([...charged, ...placement.hidden.names]).toEqual(expect.arrayContaining(['APP/R3', 'OTHER/R1']));
    }),
    runs,
  ));

test('an arbitrary response confirms no removal and no listing', async () =>
  fc.assert(
    fc.property(anything, async (body) => {
      const response = httpResponse(0, body).body;
      const removal = new Replay('removal').onRequest(subjects.remove, () => response);
      expect(await driver.remove(removal.node(), ids[3], () => true)).toMatchObject({ kind: 'unknown' });
      const listing = new Replay('nats-3 stopped').onRequest(subjects.streamNames, () => response);
      expect(await readReplicas(listing.nodes())).toMatchObject({ hidden: { kind: 'unknown' } });
    }),
    { ...runs, numRuns: 100 },
  ));

/** Like Go's `Duration.String`. */
function formatDuration(nanoseconds: number): string {
  if (nanoseconds < 1e3) return `${nanoseconds}ns`;
  if (nanoseconds < 1e6) return `${nanoseconds / 1e3}\u00b5s`;
  if (nanoseconds < 1e9) return `${nanoseconds / 1e6}ms`;
  const [hours, minutes] = [Math.floor(nanoseconds / 36e11), Math.floor(nanoseconds / 6e10) % 60];
  const seconds = ((nanoseconds % 6e10) / 1e9).toFixed(9).replace(/\.?0+$/, '');
  return `${hours > 0 ? `${hours}h` : ''}${hours + minutes > 0 ? `${minutes}m` : ''}${seconds}s`;
}

test('the leader contact is the Go duration in milliseconds', async () => {
  const leader = peerIdOf(new Replay('leader').server);
  const durations = fc.integer({ min: 1, max: 15 }).chain((digits) => fc.integer({ min: 1, max: 10 ** digits }));
  await fc.assert(
    fc.property(durations, async (nanoseconds) => {
      const replay = new Replay('follower').setMeta(`peers.${leader}.last_seen`, formatDuration(nanoseconds));
      expect(await driver.read(replay.node())).toMatchObject({
        view: { leaderContact: expect.closeTo(nanoseconds / 1e6, 5) },
      });
    }),
    runs,
  );
});

test('different streams have different names, which are printable and bounded', async () => {
  const name = fc
    .tuple(fc.constantFrom('', 'x'.repeat(47)), fc.string({ unit: 'grapheme' }))
    .map((parts) => parts.join(''));
  await fc.assert(
    fc.property(name, name, (a, b) => {
      expect(groupName('APP', a) === groupName('APP', b)).toBe(a === b);
      expect(groupName(a, b)).toMatch(/^[\x21-\x7e]{1,115}$/);
    }),
    runs,
  );
});

test('a name is recovered from that of any other pod of its StatefulSet', () =>
  fc.assert(
    fc.property(fc.stringMatching(/^[a-z0-9-]{1,40}$/), fc.nat(63), fc.nat(63), (prefix, known, dead) => {
      const name = `${prefix}-${dead}`;
      expect([...recoverNames([peerIdOf(name)], [`${prefix}-${known}`]).values()]).toEqual([name]);
    }),
    runs,
  ));
