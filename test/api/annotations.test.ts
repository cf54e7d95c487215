import { expect, test } from '@jest/globals';

import { isSameRequest, requestedAt } from '../../src/api/annotations.ts';
import { decodeRaftCluster } from '../../src/api/decode.ts';
import { storedObject } from './raft-cluster-object.ts';

const ours = 'raftcluster.dev/requestedAt';
const flux = 'reconcile.fluxcd.io/requestedAt';

test('there is no request without one of the two annotations', () => {
  expect(requestedAt(undefined)).toBeUndefined();
  expect(requestedAt({})).toBeUndefined();
});

test('honours the Flux annotation, and prefers the operator’s own if both are set', () => {
  expect(requestedAt({ [flux]: '1' })).toBe('1');
  expect(requestedAt({ [flux]: '1', [ours]: '2' })).toBe('2');
});

test('truncates a value that is too long for the status', () => {
  expect(requestedAt({ [ours]: 'x'.repeat(2000) })).toHaveLength(1024);
});

test('adding, changing or removing either annotation is a request', () => {
  expect(isSameRequest(undefined, {})).toBe(true);
  expect(isSameRequest({ [ours]: '1', [flux]: '1' }, { [ours]: '1', [flux]: '1' })).toBe(true);
  expect(isSameRequest(undefined, { [ours]: '1' })).toBe(false);
  expect(isSameRequest({ [ours]: '1', [flux]: '1' }, { [ours]: '1', [flux]: '2' })).toBe(false);
});

test('decoding drops all other annotations', () => {
  const { metadata } = decodeRaftCluster(storedObject({ metadata: { annotations: { [ours]: '1', other: '2' } } }));
  expect(metadata.annotations).toEqual({ [ours]: '1' });
});
