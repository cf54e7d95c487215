import { waitUntil } from '../../../testbed/wait-until.ts';
import type { Store } from '../stores/store.ts';

/**
 * Partitions a leader whose followers have stuck logs, then clears their faults. It first waits until they are past its
 * term, because on a busy machine an entry in transit could still reach one of them and be committed.
 */
export async function cutOffLeader(store: Store, leader: string, followers: readonly string[]): Promise<void> {
  const term = await store.node(leader).term();
  await store.node(leader).partitionFrom('*');
  await waitUntil(`${followers.join(', ')} to be past term ${term}`, { timeout: 30_000 }, async () => {
    const terms = await Promise.all(followers.map(async (id) => store.node(id).term()));
    return terms.every((each) => each > term);
  });
  for (const id of followers) await store.node(id).setFaults({});
}
