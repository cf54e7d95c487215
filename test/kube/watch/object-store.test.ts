import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { isNewer, ObjectStore } from '../../../src/kube/watch/object-store.ts';

fc.configureGlobal({ seed: 1 });

const object = (namespace: string, name: string, resourceVersion: string, uid = 'u') => ({
  namespace,
  name,
  uid,
  resourceVersion,
});

test('lists one namespace or all, and counts objects', () => {
  const store = new ObjectStore();
  store.set(object('x', 'a', '1'));
  store.set(object('x', 'b', '2'));
  store.set(object('y', 'a', '3'));
  store.remove('x', 'b', '4');
  expect([...store.list('x')]).toEqual([object('x', 'a', '1')]);
  expect([...store.list()]).toHaveLength(2);
  expect([...store.list('z')]).toEqual([]);
  expect(store.size).toBe(2);
  store.remove('y', 'a', '5');
  expect({ size: store.size, gone: store.get('y', 'a') }).toEqual({ size: 1, gone: undefined });
});

test('keeps an object that is newer than its removal', () => {
  const store = new ObjectStore();
  store.set(object('x', 'a', '10'));
  expect(store.remove('x', 'a', '9')).toEqual([]);
  expect(store.remove('x', 'a', '10')).toHaveLength(1);
});

test('replace overwrites objects up to its version, even with older ones from a restored server', () => {
  const [store, snapshot] = [new ObjectStore(), new ObjectStore()];
  store.set(object('x', 'rewritten', '90'));
  store.set(object('x', 'unchanged', '30'));
  store.set(object('x', 'just written', '120'));
  snapshot.set(object('x', 'rewritten', '50'));
  snapshot.set(object('x', 'unchanged', '30'));
  snapshot.set(object('x', 'just written', '40'));
  expect(store.replace(snapshot, '100')).toMatchObject([{ type: 'updated', object: { name: 'rewritten' } }]);
  expect([...store.list()].map(({ resourceVersion }) => resourceVersion)).toEqual(['50', '30', '120']);
});

test('emits the deletion of the old object before the addition of the new one', () => {
  const store = new ObjectStore();
  store.set(object('x', 'a', '9', 'old'));
  expect(store.set(object('x', 'a', '10', 'new')).map(({ type }) => type)).toEqual(['deleted', 'added']);
  expect(store.set(object('x', 'a', '9', 'old'))).toEqual([]);
});

test('clear emits a deletion for every object', () => {
  const store = new ObjectStore();
  store.set(object('x', 'a', '9'));
  expect(store.clear()).toEqual([{ type: 'deleted', object: object('x', 'a', '9') }]);
  expect({ size: store.size, all: [...store.list()] }).toEqual({ size: 0, all: [] });
});

test('orders resource versions as integers', async () => {
  await fc.assert(
    fc.property(fc.bigInt({ min: 0n }), fc.bigInt({ min: 0n }), (a, b) => {
      expect(isNewer(String(a), String(b))).toBe(a > b);
    }),
  );
  expect(isNewer('10', '9')).toBe(true);
});
