import { expect } from '@jest/globals';

import { waitUntil } from '../../testbed/wait-until.ts';
import { evictions, guarded } from '../disruption/guarded.ts';
import type { Guard } from '../disruption/guarded.ts';
import { addHangingWebhook } from '../harness/setup/hanging-webhook.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import type { Store } from '../harness/stores/store.ts';
import { startClientGoLeader } from './client-go-leader.ts';
import { Leader } from './leader.ts';

const waitOptions = { timeout: 90_000, interval: 250 };

/** Gatekeeper's default timeout is 3 s. 4 s is the longest that client-go tolerates. */
export function webhookOnEverything(timeoutSeconds: number) {
  const title = `a webhook on every resource hangs for ${timeoutSeconds} s`;
  return guarded(`${title}, and the leader closes the budget of a hung voter`, async (scene, guard) => {
    const [leader, control] = await Promise.all([Leader.start(scene), startClientGoLeader(scene)]);
    const { store, raft } = await guardedStore(scene, guard);
    const webhook = await addHangingWebhook(scene, { resource: '*', timeoutSeconds });
    try {
      await leader.renews(4);
      scene.suite.bed.agent.freeze(store.pod('arc-2'));
      await guard.needs(2, ids(2));
      await raft.becomes('two live voters', ({ liveVoters }) => liveVoters === 2);
      await guard.expectRefused('arc-1');
    } finally {
      await webhook.remove();
    }
    expect(control.over).toBe(false);
    leader.expectAlwaysLed();
    leader.printLongestGap(title);
  });
}

export const slowBudgets = guarded(
  'the budget writes of twenty stores hang, and delay neither the Lease nor another budget',
  async (scene, guard) => {
    const leader = await Leader.start(scene);
    const { store } = await guardedStore(scene, guard);
    const others: Store[] = [];
    for (let index = 0; index < 20; index++) {
      const name = `slow${index}`;
      others.push(await scene.store(3, { name }));
      await scene.raftCluster({ ...evictions, members: [{ statefulSet: name }] }, name);
    }
    const openBudgets = async (): Promise<number> =>
      (await guard.budgets()).filter(({ status }) => status.disruptionsAllowed === 1).length;
    await waitUntil('21 open budgets', waitOptions, async () => (await openBudgets()) === 21);

    const condition = 'request.name != "raftcluster-arc"';
    const webhook = await addHangingWebhook(scene, { resource: 'poddisruptionbudgets', timeoutSeconds: 30, condition });
    try {
      await leader.renews(2);
      const hangingSince = Date.now();
      for (const other of others) await scene.suite.bed.agent.killAndStayDown(other.pod(`${other.name}-2`));
      await waitUntil('twenty hanging writes', waitOptions, () => webhook.pending() >= others.length);

      await scene.suite.bed.agent.killAndStayDown(store.pod('arc-2'));
      await guard.needs(2, ids(2));
      const firstStored = guard.writes
        .filter(({ resource, status }) => resource === 'poddisruptionbudgets' && status === 200)
        .find(({ received }) => Date.parse(received) >= hangingSince);
      expect(firstStored?.name).toBe('raftcluster-arc');
      await leader.renews(7);
    } finally {
      await webhook.remove();
    }
    leader.expectAlwaysLed();
    leader.printLongestGap('twenty budget writes hang for 30 s');
  },
);

export const apiServerRestarts = guarded(
  'the API server restarts, and the leader closes the budget of a voter that hung meanwhile',
  async (scene, guard) => {
    const { agent, controlPlane } = scene.suite.bed;
    const [leader, control] = await Promise.all([Leader.start(scene), startClientGoLeader(scene)]);
    const { store } = await guardedStore(scene, guard);
    await controlPlane.stopApiServer();
    agent.freeze(store.pod('arc-2'));
    await controlPlane.startApiServer();

    await guard.needs(2, ids(2));
    await guard.expectRefused('arc-1');
    await leader.renews(3);
    // On a busy machine the restart outlasts the renew deadline of both.
    if (!control.over) leader.expectAlwaysLed();
    leader.printLongestGap(
      `the API server restarts (led throughout: ${!leader.hasStoppedLeading}, client-go: ${!control.over})`,
    );
  },
);

/** The store `arc`, with three voters and an open budget. */
async function guardedStore(scene: Scene, guard: Guard) {
  const store = await scene.store(3);
  await store.leadBy('arc-0');
  const raft = await scene.raftCluster(evictions);
  await guard.needs(2, ids(3));
  return { store, raft };
}
