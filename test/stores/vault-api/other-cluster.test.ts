import { describe, expect, test } from '@jest/globals';

import type { ReadResult } from '../../../src/membership/model/evidence.ts';
import { drivers } from '../../../src/stores/drivers.ts';
import { loginWorld, ready } from '../../controller/admin/login-world.ts';
import { nodeOf } from '../openbao/fake-openbao.ts';
import { httpResponse } from '../scripted-http.ts';

describe.each(['OpenBao', 'Vault'] as const)('%s', (type) => {
  const rejecting = async (cluster_id: string): Promise<ReadResult> =>
    drivers[type].read(
      nodeOf({
        'sys/health': httpResponse(429, { cluster_id }),
        'sys/storage/raft/configuration': httpResponse(403, { errors: ['permission denied'] }),
      }),
    );

  // A bootstrap job may initialize and configure a pod that lost its volume. The operator can then log in to it.
  test.each([
    ['the original cluster', 'original', 'SplitBrain'],
    ['the same cluster', 'arc', 'ScalingUp'],
  ])('a leader of one voter, beside pods of %s that reject its token', async (_, cluster, reason) => {
    const world = loginWorld();
    world.store.voters('arc-0');
    world.store.reading = async (id, node) =>
      id === 'arc-0'
        ? (world.login.renew(node) ?? { kind: 'view', view: world.store.view(id, { confirmed: true }) })
        : rejecting(cluster);
    await world.reconcile();
    expect(ready(world)?.reason).toBe(reason);
  });
});
