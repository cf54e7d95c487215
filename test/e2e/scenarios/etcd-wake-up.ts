import { waitUntil } from '../../testbed/wait-until.ts';
import { scenario } from '../harness/scenario.ts';
import { ids } from '../harness/scene.ts';

/** Milliseconds. Leaves time for a poll between the two steps. */
const delay = 20_000;

export const wakesInSteps = scenario('wake-up: 0→3→5 after a rest longer than the delay', async (scene) => {
  const { store, raft } = await scene.healthy(5, { removal: { delay: `${delay / 1000}s` } });
  store.ungraceful();
  await store.scaleTo(0);
  await store.allReady(0);
  const restsSince = performance.now();
  await raft.conditionIs('Ready', { reason: 'Hibernating' });
  await waitUntil('a rest longer than the delay', { timeout: 2 * delay }, () => performance.now() > restsSince + delay);

  await store.scaleTo(3);
  await raft.becomes('three live voters', ({ leader, liveVoters }) => leader !== undefined && liveVoters === 3);
  await scene.pollsLater(1);
  scene.expectDeletes([]);
  await raft.conditionIs('MembersInSync', { status: 'False', reason: 'Settling' });

  await store.scaleTo(5);
  await raft.settledAs({ voters: ids(5), tolerance: 2 }, store);
});
