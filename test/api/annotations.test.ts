import { expect, test } from '@jest/globals';

import { isSameRequest } from '../../src/api/annotations.ts';
import { decodeRaftCluster } from '../../src/api/decode.ts';
import { storedObject } from './raft-cluster-object.ts';

const ours = 'raftcluster.dev/requestedAt';
const flux = 'reconcile.fluxcd.io/requestedAt';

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
