import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';

import { decodeRaftCluster } from '../../../src/api/decode.ts';
import { World } from '../../controller/fakes/world.ts';
import { accepted, defaults } from '../../e2e/manifests/accepted.ts';
import { mergeSpec, manifest } from '../../e2e/manifests/manifest.ts';
import { storedObject } from '../raft-cluster-object.ts';
import { misfits, type StoredSchema } from './misfits.ts';

/** The objects and the CRD schema of the first released version (commit b11a80c). */
const stored = read('stored.json') as { readonly specs: readonly object[]; readonly status: object };
const schema = read('schema.json') as { readonly spec: StoredSchema; readonly status: StoredSchema };

function read(file: string): unknown {
  return JSON.parse(readFileSync(join(import.meta.dirname, file), 'utf8'));
}

describe('an object stored by the first version', () => {
  test.each(stored.specs)('is decoded completely: %j', (spec) =>
    expect(decodeRaftCluster({ ...storedObject(), spec }).spec).toEqual(spec),
  );

  test('is decoded completely with its status, including a removal in flight', () => {
    expect(stored.status).toHaveProperty('removal');
    expect(decodeRaftCluster(storedObject({ status: stored.status })).status).toEqual(stored.status);
  });
});

describe('after a rollback, the first version accepts', () => {
  const old = accepted.filter(
    ({ change }) => !['store', 'replicas', 'disruptionGuard', 'deletionGuard'].some((field) => field in change),
  );

  test.each(old)('$what', ({ change, adds = {} }) => {
    const spec = mergeSpec(mergeSpec(defaults, manifest('arc', change).spec), adds);
    expect(misfits(schema.spec, spec, 'spec')).toEqual([]);
  });

  test('the status of an Arc cluster before, during and after a removal', async () => {
    const world = await World.scaledDown(3);
    const seen = [];
    for (let round = 0; round < 8; round++) {
      await world.reconcile();
      seen.push(world.status());
      await world.clock.advance(20_000);
    }
    expect(seen.some(({ removal }) => removal !== undefined)).toBe(true);
    expect(seen.at(-1)?.removals).toHaveLength(2);
    // The first version reads none of these fields.
    const unread = new Set([
      'status.leaderPodUid: is dropped',
      'status.removal.receiverUid: is dropped',
      'status.members[].dead: is dropped',
      'status.members[].silence: is dropped',
      'status.waits: is dropped',
      'status.findings: is dropped',
    ]);
    const found = seen.flatMap((status) => misfits(schema.status, status, 'status'));
    expect(found.filter((misfit) => !unread.has(misfit.replace(/\[\d+\]/, '[]')))).toEqual([]);
  });
});

test('the first version has no NATS, so the rules for it make no stored object invalid', () => {
  const spec = manifest('nats', { store: { type: 'Nats' }, admin: { nats: { tls: 'Enabled' } } }).spec;
  expect(misfits(schema.spec, spec, 'spec')).toEqual([
    'spec.store.type: "Nats" is unknown',
    'spec.admin.nats: is dropped',
  ]);
});

test('detects what the first version’s schema does not accept', () => {
  const spec = manifest('arc', { store: { type: 'Etcd' }, admin: { passwordSecretRef: { name: 'root' } } }).spec;
  expect(misfits(schema.spec, spec, 'spec')).toEqual([
    'spec.store.type: "Etcd" is unknown',
    'spec.admin.passwordSecretRef: is dropped',
  ]);
});
