import { scenario } from '../scenario.ts';
import { ids } from '../stage.ts';

export const errorAfterSuccess = scenario('16', 'a DELETE returns 500 but the voter is removed', {}, async (stage) => {
  await stage.healthy();
  stage.store.faults({ delete: 'error-after-success' });
  stage.store.ungraceful();
  stage.scale(3);
  await stage.settled({ voters: ids(3) });
  stage.expectDeletes([
    { member: 'arc-4', status: 500 },
    { member: 'arc-3', status: 500 },
  ]);
  stage.expectRemovals('arc-4 Removed', 'arc-3 Removed');
  for (const { evidence } of stage.status.removals ?? [])
    stage.expect(/absent from the configuration committed by leader arc-0/.test(evidence), `evidence: ${evidence}`);
});
