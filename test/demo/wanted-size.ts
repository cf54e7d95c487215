import { join } from 'node:path';
import { happened } from './did-not-happen.ts';
import { type Stage, votersEverywhere } from './stage.ts';
import { watchRaft } from './watch-raft.ts';

const PERMISSION = 'config/rbac-scaling/cluster-role.yaml';

/** What was seen while the operator itself went to a size. */
export interface WantedSize {
  readonly from: number;
  readonly to: number;
  /** How many removals the store did. */
  readonly removals: number;
  /** Milliseconds from the command to the end. */
  readonly took: number;
}

/** Somebody names a size, and the operator takes the StatefulSet there. */
export async function askForSize(stage: Stage): Promise<WantedSize> {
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
  // etcd refuses one at first whose member has not been back for long.
  const removals = store
    .removals()
    .slice(before)
    .filter(({ status }) => status === 200).length;
  happened(removals === from - to, `the store performed ${from - to} removals`);
  screen.gap();
  await store.show(screen);
  return { from, to, removals, took };
}
