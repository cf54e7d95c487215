import { join } from 'node:path';
import { expectNoHarm } from './expect-that.ts';
import { type Stage, votersEverywhere } from './stage.ts';
import { watchRaft } from './watch-raft.ts';

const PERMISSION = 'config/rbac-scaling/cluster-role.yaml';

/** What was observed during planned scaling. */
export interface PlannedScaling {
  readonly from: number;
  readonly to: number;
  /** The number of successful removals. */
  readonly removals: number;
  /** Milliseconds from the command until scaling finished. */
  readonly took: number;
}

/** Sets `spec.replicas`, and waits while the operator scales the StatefulSet. */
export async function scaleWithOperator(stage: Stage): Promise<PlannedScaling> {
  const { screen, set, store } = stage;
  const { smallest: to } = store;
  const { voters: from = 0 } = await stage.status();
  const before = store.removals().length;
  screen.text(
    'So far, kubectl scaled the StatefulSet directly. With one more permission, the operator can scale it ' +
      'instead: one pod at a time, and only when the step keeps quorum.',
  );
  screen.gap();
  screen.command(`kubectl apply -f ${PERMISSION}`);
  screen.output(await stage.kubectl('apply', '-f', join(import.meta.dirname, '../..', PERMISSION)));
  const watching = await watchRaft(stage);
  const began = performance.now();
  await stage.show('scale', `raft/${set}`, `--replicas=${to}`);
  await screen.quietStep(`waiting for the scale-down from ${from} to ${to}`, () =>
    stage.untilStatus(
      `${to} replicas`,
      ({ voters, conditions = [] }) =>
        voters === to && conditions.some(({ type, status }) => type === 'Scaled' && status === 'True'),
    ),
  );
  const took = performance.now() - began;
  await watching.shows({ VOTERS: String(to), READY: 'True' });
  watching.stop();
  await votersEverywhere(stage, to);
  // etcd may refuse the first attempt while a member has only recently reconnected.
  const removals = store
    .removals()
    .slice(before)
    .filter(({ status }) => status === 200).length;
  expectNoHarm(removals === from - to, `the store performed ${from - to} removals`);
  screen.gap();
  await store.show(screen);
  return { from, to, removals, took };
}
