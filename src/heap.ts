import { setFlagsFromString } from 'node:v8';

import type { Clock } from './ports/clock.ts';

/** Milliseconds between two looks at how much there is to do. */
const period = 1000;
/** Of more RaftClusters than `many` one is looked at every quarter of a second, or more often; of `veryMany`, every 20 ms. */
const [many, veryMany] = [200, 3000];

/**
 * V8 would take what it sees at a start, where much is kept, for the rule, and make the answers of all later polls in its old
 * generation. And its compiler Maglev would free what it has used only when it has nothing left to compile: 15 MB after a start.
 */
const always = ['--no-allocation-site-pretenuring', '--no-maglev-destroy-on-background'];
const saveMemory = ['--optimize-for-size', '--heap-growing-percent=0', '--parallel-scavenge'];
const saveTime = ['--no-optimize-for-size', '--heap-growing-percent=20', '--no-parallel-scavenge'];
const saveMoreTime = ['--no-optimize-for-size', '--heap-growing-percent=40', '--no-parallel-scavenge'];

/**
 * Lets V8 save memory while there are few RaftClusters, and time while there are many, or nobody knows yet (`undefined`). It
 * reads these flags whenever it has collected garbage. With the first the young generation is 1 MB, so that much of what is in
 * use while pods are asked would move on to the old one, where it is dear to collect. What is left of the young one is little:
 * two threads that share the work take more of the processor than one. The whole heap is collected once it has grown by a fifth.
 * With 10,000 RaftClusters that took a fifth more of the processor than when two fifths have to come together; with 1,000 it
 * takes no more, and 5 MB less.
 */
export function fitHeap(clock: Clock, clusters: () => number | undefined, setFlag = setFlagsFromString): void {
  always.forEach((flag) => setFlag(flag));
  let flags: readonly string[] = [];
  const adjust = (): void => {
    const count = clusters() ?? veryMany;
    const desired = count > veryMany ? saveMoreTime : count > many ? saveTime : saveMemory;
    if (desired !== flags) desired.forEach((flag) => setFlag(flag));
    flags = desired;
    clock.after(period, adjust);
  };
  adjust();
}
