import type { RaftClusterStatus } from '../../src/api/raftcluster.ts';
import { describeMember, describeRemovals } from './describe.ts';
import { expectNoHarm, expectThat } from './expect-that.ts';
import { showRemovals } from './show-removals.ts';
import { isReady, NAMESPACE, PODS, podOf, type Stage, votersEverywhere } from './stage.ts';
import type { RemovalRequest } from './store.ts';
import { watchRaft } from './watch-raft.ts';

const REMAINING = 3;

/** What was observed during the scale-down. */
export interface ScaleDown {
  readonly from: number;
  readonly to: number;
  readonly deadVoters: readonly string[];
  readonly toleranceWithDeadVoters: number;
  readonly removals: readonly RemovalRequest[];
  readonly toleranceAfter: number;
  /** Milliseconds from the first request until the last removal was verified. */
  readonly took: number;
}

/** Scales from five pods to three without a graceful leave. The dead voters are removed after the removal delay. */
export async function scaleDown(stage: Stage): Promise<ScaleDown> {
  const { screen } = stage;
  screen.text(
    'Kubernetes deletes the two pods with the highest ordinals. Here they are killed with SIGKILL, so they ' +
      'cannot leave the Raft cluster first. Lines with ↳ show the conditions as they change.',
  );
  screen.gap();
  stage.bed.agent.ungraceful(NAMESPACE);
  const watching = await watchRaft(stage);
  await stage.show('scale', 'statefulset', stage.set, `--replicas=${REMAINING}`);
  const settling = await appear(stage);
  await watching.shows({ LIVE: String(REMAINING), REASON: 'Settling' });
  await watching.has('MembersInSync=False');
  const dead = settling.members?.filter(({ live }) => !live) ?? [];
  const last = dead.at(-1);
  expectThat(last !== undefined && settling.faultTolerance === 0, 'the dead voters cost all of the fault tolerance');
  screen.gap();
  screen.text(
    `Dead voters still count: quorum is ${settling.quorum} of ${settling.voters}, and only ${settling.liveVoters} ` +
      'voters are live. One more failure would break quorum. The operator first waits for the removal delay, in ' +
      'case you scale back up:',
  );
  screen.gap();
  await describeMember(stage, last.id);
  expectNoHarm(stage.store.removals().length === 0, 'nothing was removed during the removal delay');
  screen.gap();
  const healthy = await screen.countdown('removal delay', Date.parse(last.removableAt ?? ''), () =>
    stage.untilStatus(
      'the dead voters to be removed',
      // If the response is still outstanding, the removal is verified before its record is cleared.
      (status) => isReady(status) && status.voters === REMAINING && status.removal === undefined,
    ),
  );
  await votersEverywhere(stage, REMAINING);
  await watching.shows({ VOTERS: String(REMAINING), READY: 'True' });
  await watching.has('MembersInSync=True');
  watching.stop();
  const seen = facts(dead, settling, healthy, stage.store.removals());
  screen.gap();
  await describeRemovals(stage);
  screen.gap();
  showRemovals(stage, seen.removals);
  screen.gap();
  await stage.store.show(screen);
  return seen;
}

function appear(stage: Stage): Promise<RaftClusterStatus> {
  const gone = PODS - REMAINING;
  return stage.screen.quietStep('waiting for the dead voters to appear', () =>
    stage.untilStatus(
      `${gone} dead voters in the removal delay`,
      ({ members = [], liveVoters }) =>
        liveVoters === REMAINING &&
        members.filter(({ live, reason }) => !live && reason === 'Settling').length === gone,
    ),
  );
}

function facts(
  dead: NonNullable<RaftClusterStatus['members']>,
  settling: RaftClusterStatus,
  after: RaftClusterStatus,
  removals: readonly RemovalRequest[],
): ScaleDown {
  const records = after.removals ?? [];
  const began = records.map(({ startedAt }) => Date.parse(startedAt));
  const verified = records.map(({ finishedAt }) => Date.parse(finishedAt));
  const deadVoters = dead.map(podOf).toSorted();
  const names = deadVoters.join(' and ');
  expectNoHarm(
    // etcd may refuse a removal for a moment, and the operator then retries.
    removals
      .filter(({ status }) => status === undefined || status === 200)
      .map(({ member }) => member)
      .toSorted()
      .join(' and ') === names,
    `the store accepted exactly one removal request for each of ${names}`,
  );
  expectThat(
    dead.every(({ id }) => records.some(({ member, result }) => member === id && result === 'Removed')),
    `the removal of ${names} was verified`,
  );
  expectNoHarm(
    began.every((time, index) => index === 0 || time >= (verified[index - 1] ?? Number.POSITIVE_INFINITY)),
    'each removal started after the previous one was verified',
  );
  expectThat(after.faultTolerance === 1, 'the fault tolerance is 1 again');
  return {
    from: PODS,
    to: REMAINING,
    deadVoters,
    toleranceWithDeadVoters: settling.faultTolerance ?? 0,
    removals,
    toleranceAfter: after.faultTolerance,
    took: Math.max(...verified) - (removals[0]?.receivedAt ?? 0),
  };
}
