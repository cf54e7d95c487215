import { expect, test } from '@jest/globals';

import { runSeed } from './run-seed.ts';

test.each([
  ['an etcd member without a leader is not asked for a token before every request', 913_404_315],
  ['a cluster whose StatefulSet was just recreated is not judged at rest', 913_405_277],
  ['a scale-up waits while an evicted voter still responds', -50],
  ['a voter that missed the commit of a removal is no quorum by itself', -393],
  ['a voter stays selected while another one’s eviction is not in the cache yet', -60_186],
  ['a leader that cannot commit is not read without pause while pods keep changing', -70_117],
])('%s', async (_, seed) => {
  const { violations } = await runSeed(seed);
  expect(violations).toEqual([]);
});
