import { setFlagsFromString } from 'node:v8';

import type { Clock } from './ports/clock.ts';

/** Milliseconds between two checks of the RaftCluster count. */
const period = 1000;
/** Above `many` RaftClusters, one is polled at least every 250 ms. Above `veryMany`, one is polled every 20 ms. */
const [many, veryMany] = [200, 3000];

/**
 * Most objects allocated at startup are long-lived, so V8 would allocate the responses of all later polls in the old
 * generation. Its Maglev compiler would also free memory only when it has nothing left to compile: 15 MB after a start.
 * A Sparkplug compilation in the background can deadlock `process.exit` (nodejs/node#54918).
 */
const always = ['--no-allocation-site-pretenuring', '--no-maglev-destroy-on-background', '--no-concurrent-sparkplug'];
const saveMemory = ['--optimize-for-size', '--heap-growing-percent=0', '--parallel-scavenge'];
const saveTime = ['--no-optimize-for-size', '--heap-growing-percent=20', '--no-parallel-scavenge'];
const saveMoreTime = ['--no-optimize-for-size', '--heap-growing-percent=40', '--no-parallel-scavenge'];
const catchUp = ['--no-optimize-for-size', '--heap-growing-percent=100', '--no-parallel-scavenge'];

/** The process is catching up while its event loop is busy for over this share of the time. */
const busyShare = 0.5;
/** Milliseconds for which a busy or a calm time must last to count. A batch of polls can fill one period. */
const lasting = 5 * period;
/** The share of the memory limit that a doubled heap may fill. */
const usableShare = 0.8;

export interface HeapInputs {
  /** Undefined until the count is known. */
  readonly clusters: () => number | undefined;
  /** Bytes. */
  readonly memoryLimit: number;
  readonly memoryUsage: () => Pick<NodeJS.MemoryUsage, 'rss' | 'heapUsed'>;
  readonly setFlag?: (flag: string) => void;
  /** Starts a full garbage collection. */
  readonly collect: () => void;
}

/**
 * Tunes V8 for memory while there are few RaftClusters, and for speed while there are many or the count is unknown. V8
 * rereads these flags after every garbage collection.
 *
 * Tuned for memory, the young generation is 1 MB, so under load many objects of a poll would be promoted to the old
 * generation, which is expensive to collect. Few young objects survive, so a parallel scavenge uses more CPU than a
 * single thread. A full collection runs after 20% growth. With 10,000 RaftClusters, that used 20% more CPU than a
 * threshold of 40%. With 1,000 it uses no more CPU, and 5 MB less memory.
 *
 * A start or a mass failure promotes objects much faster, and full collections then took a fifth of the CPU. So while the
 * process is busy, the heap may double between two of them, if the memory limit has room for that. V8 keeps that
 * threshold until its next full collection, which can be minutes away, so one is started when the process has calmed down.
 */
export function fitHeap(clock: Clock, inputs: HeapInputs): void {
  const { clusters, memoryLimit, memoryUsage, setFlag = setFlagsFromString, collect } = inputs;
  const hasRoomToDouble = (): boolean => {
    const { rss, heapUsed } = memoryUsage();
    return rss + heapUsed <= usableShare * memoryLimit;
  };
  always.forEach((flag) => setFlag(flag));
  let flags: readonly string[] = [];
  let [doubledFor, calmFor] = [0, 0];
  const adjust = (isBusy: boolean): void => {
    const count = clusters() ?? veryMany;
    const usual = count > veryMany ? saveMoreTime : count > many ? saveTime : saveMemory;
    const desired = isBusy && usual !== saveMemory && hasRoomToDouble() ? catchUp : usual;
    if (desired !== flags) desired.forEach((flag) => setFlag(flag));
    flags = desired;
    if (desired === catchUp) [doubledFor, calmFor] = [doubledFor + period, 0];
    else calmFor += period;
    if (calmFor === lasting) {
      if (doubledFor >= lasting) collect();
      doubledFor = 0;
    }
    const [since, busyBefore] = [clock.now().monotonic, clock.busyTime()];
    clock.after(period, () => adjust(clock.busyTime() - busyBefore > busyShare * (clock.now().monotonic - since)));
  };
  adjust(false);
}
