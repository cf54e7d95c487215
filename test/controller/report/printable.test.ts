import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { requestAnnotation } from '../../../src/api/annotations.ts';
import { printable } from '../../../src/api/text.ts';
import { printableText } from '../../../src/stores/common/decode.ts';
import { before, failing, guard } from '../execute/guarded-world.ts';
import { raftCluster } from '../fakes/objects.ts';
import { World } from '../fakes/world.ts';

const pieces = ['\x1B[2J', '\x1B]0;x\x07', '\x9B', '\x7F', '\0', '\r\n', '\u202E', '\u2066', '\u200F', '\uD800', '\\'];
const anyText = fc.string({ unit: fc.oneof(fc.constantFrom(...pieces), fc.string({ unit: 'binary', maxLength: 2 })) });
const marked = anyText.map((text) => `mark${text}`);
const seeded = { seed: 1, numRuns: 30 };
const control = /[\p{Cc}\p{Cf}\p{Cs}]/u;

function stringsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(stringsIn) : [];
}

const sources: Readonly<Record<string, (text: string) => World>> = {
  'an admission denial': (text) => {
    const world = World.healthy(guard);
    before(world, 'create', 'poddisruptionbudgets', failing('forbidden', text), Infinity);
    return world;
  },
  'a response of the store': (text) => {
    const world = World.healthy();
    world.store.reading = () => ({ kind: 'failed', failure: 'invalid', message: text });
    return world;
  },
  'an annotation': (text) => {
    const world = World.healthy();
    world.apply(raftCluster({ metadata: { annotations: { [requestAnnotation]: text } } }));
    return world;
  },
};

test.each(Object.entries(sources))('%s reaches the status and events as plain text', async (_, worldWith) => {
  const property = fc.asyncProperty(marked, async (text) => {
    const world = worldWith(text);
    for (let times = 0; times < 3; times++) await world.reconcile().catch(() => {});
    const shown = stringsIn([world.status(), world.events]).join(' ');
    // An annotation that cannot be shown is replaced by its digest.
    expect(shown).toMatch(/mark|sha256:/);
    expect(shown).not.toMatch(control);
    const writes = world.kube.count('update', 'raftclusters');
    await world.reconcile().catch(() => {});
    expect(world.kube.count('update', 'raftclusters')).toBe(writes);
  });
  await fc.assert(property, seeded);
});

test('a request with control characters counts as handled, so that the cluster comes to rest', async () => {
  const world = World.healthy();
  const rechecks: unknown[] = [];
  Object.assign(world.driver, {
    recheck: async (request: unknown) => ({ kind: rechecks.push(request) && 'unchanged' }),
  });
  world.apply(raftCluster({ metadata: { annotations: { [requestAnnotation]: 'now\x1B[2J' } } }));
  for (let times = 0; times < 3; times++) await world.clock.advance(await world.reconcile());
  expect(world.status().lastHandledReconcileAt).toMatch(/^sha256:/);
  expect(rechecks).toHaveLength(2);
});

test('printable text is stable and never longer, and a valid member ID stays as it is', async () => {
  const property = fc.property(anyText, (text) => {
    const shown = printable(text);
    expect(printable(shown)).toBe(shown);
    expect(shown.length).toBeLessThanOrEqual(text.length);
    expect(shown === text || !printableText.safeParse(text).success).toBe(true);
  });
  await fc.assert(property, { seed: 1, numRuns: 1000 });
});
