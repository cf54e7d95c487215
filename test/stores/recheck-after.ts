import type { AdminNode, StoreDriver } from '../../src/stores/common/driver.ts';
import { clusterDigest } from '../../src/stores/common/recheck.ts';

/** Reads the nodes in `before` in full, then rechecks those in `after`. The leader comes first in both. */
export async function recheckAfter(
  driver: StoreDriver,
  before: readonly AdminNode[],
  [leader, ...followers]: readonly AdminNode[],
  sleep: () => Promise<void> = async () => Promise.reject(new Error('timed out')),
): Promise<'unchanged' | 'changed'> {
  if (!driver.recheck || !leader) throw new Error('there is nothing to recheck');
  const views = (await Promise.all(before.map(async (node) => driver.read(node)))).map((result) => {
    if (result.kind !== 'view') throw new Error(result.message);
    return result.view;
  });
  return (await driver.recheck({ leader, followers, digest: clusterDigest(views), sleep })).kind;
}
