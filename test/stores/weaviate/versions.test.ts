import { expect, test } from '@jest/globals';
import { removalEffect } from '../../../src/stores/weaviate/versions.ts';
import { createWeaviateDriver } from '../../../src/stores/weaviate/weaviate-driver.ts';

test('the driver declares shards outside the Raft log', () =>
  expect(createWeaviateDriver().traits.data).toEqual({ kind: 'shards', removalEffect }));

test.each(['1.25.0', '1.32.27', '1.33.15', '1.34.13', '1.35.2', '1.35.6'])('%s leaves shards alone', (version) =>
  expect(removalEffect(version)).toBe('keeps'),
);

test.each(['1.33.16', '1.34.14', '1.35.7', '1.35.23', '1.36.0', '1.38.2', '1.39.0'])('%s reassigns shards', (version) =>
  expect(removalEffect(version)).toBe('destroys'),
);

test.each(['1.32.28', '1.35.24', '1.39.1', '1.39.40'])('%s is a later patch, which may reassign shards', (version) =>
  expect(removalEffect(version)).toBe('mayDestroy'),
);

test.each(['1.24.9', '1.40.0', '2.25.0', '1.35.2-rc.0', '1.35', 'dev', ''])('"%s" is unknown', (version) =>
  expect(removalEffect(version)).toBe('unknown'),
);
