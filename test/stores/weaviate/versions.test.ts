import { expect, test } from '@jest/globals';
import { createWeaviateDriver } from '../../../src/stores/weaviate/weaviate-driver.ts';

const { removalKeepsData } = createWeaviateDriver().traits;

test.each(['1.25.0', '1.32.27', '1.33.15', '1.34.13', '1.35.2', '1.35.6'])('%s leaves shards alone', (version) =>
  expect(removalKeepsData?.(version)).toBe(true),
);

test.each(['1.33.16', '1.34.14', '1.35.7', '1.35.23', '1.36.0', '1.38.2', '1.39.0'])('%s reassigns shards', (version) =>
  expect(removalKeepsData?.(version)).toBe(false),
);

test.each(['1.32.28', '1.40.0', '2.25.0', '1.35.2-rc.0', '1.35', 'dev', ''])(
  '"%s" is not known to be safe',
  (version) => expect(removalKeepsData?.(version)).toBe(false),
);
