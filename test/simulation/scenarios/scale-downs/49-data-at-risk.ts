import type { StoreDriver } from '../../../../src/stores/common/driver.ts';
import { cluster } from '../../world/world.ts';
import { scenario } from '../scenario.ts';
import { ids } from '../stage.ts';

/** A store whose removal destroys shards. Only arc-0 and arc-4 hold any. */
function sharded(driver: StoreDriver): StoreDriver {
  return {
    ...driver,
    traits: { ...driver.traits, data: { kind: 'shards', removalEffect: () => 'destroys' } },
    read: async (node, closely) => {
      const result = await driver.read(node, closely);
      return result.kind === 'view' ? { kind: 'view', view: { ...result.view, version: '2.0.0' } } : result;
    },
    readPlacement: async () => ({ kind: 'known', shards: new Map(Object.entries({ 'arc-0': 4, 'arc-4': 1 })) }),
  };
}

export const dataAtRisk = scenario(
  '49',
  '5→3, and removing one of the two members would destroy a shard',
  { store: 'Arc', through: sharded },
  async (stage) => {
    await stage.healthy();
    stage.store.ungraceful();
    stage.scale(3);
    await stage.verdict('arc-4', 'Blocked', 'DataAtRisk', /arc-4 holds 1 shard\./);
    await stage.condition('Stalled', { reason: 'DataAtRisk' });
    await stage.polls(6);
    stage.expectDeletes(['arc-3']);

    const acceptDataLoss = [stage.member('arc-4')?.departure ?? 'none'];
    stage.users.editCluster(cluster, (spec) => ({ ...spec, removal: { ...spec.removal, acceptDataLoss } }));
    await stage.settled({ voters: ids(3) });
    stage.expectDeletes(['arc-3', 'arc-4']);
    stage.expectEvents('DataAtRisk');
  },
);
