import type { Backend } from './backend.ts';
import { ids, type Script } from './script.ts';

/** Milliseconds. The pod never runs for a whole removal delay. */
const [uptime, downtime] = [40_000, 20_000];

export const survivorKeepsCrashing: Script = {
  id: '67a',
  title: '5→3 while a survivor crashes after each 40 s, and stays down for 20 s',
  setup: {
    sets: [{ name: 'arc', replicas: 5, parallel: true }],
    leader: 'arc-0',
    timed: 'nothing',
    spec: { removal: { delay: '60s' } },
  },
  async steps(run) {
    run.ungraceful();
    // The member whose pod is deleted first is removed first.
    await run.scale(4);
    await run.verdict('arc-4', 'Waiting', 'Settling');
    await run.scale(3);
    await pass(run, uptime);
    await run.stayDown('arc-1');
    await pass(run, downtime);
    run.expectDeletes();
    run.release('arc-1');
    await run.shows('the quorum', ({ leader, liveVoters }) => leader !== undefined && liveVoters === 3);
    await pass(run, uptime);

    // The second crash no longer costs the quorum.
    await run.stayDown('arc-1');
    await run.settled(ids(3), 2);
    run.release('arc-1');
    await run.settled(ids(3));
    run.expectDeletes({ member: 'arc-4', status: 200 }, { member: 'arc-3', status: 200 });
    await run.snapshot('both removed');
  },
};

/** The schedule of the fault. */
async function pass(run: Backend, duration: number): Promise<void> {
  const end = run.now() + duration;
  await run.until(`${duration / 1000} s to pass`, () => run.now() >= end);
}
