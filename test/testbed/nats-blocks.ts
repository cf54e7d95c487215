/** A stream whose copy on one server loses a block file, as after a crash of its node's file system. */
import { globSync, rmSync } from 'node:fs';
import { join } from 'node:path';

/** So low a `max_bytes` gives a stream the smallest blocks, of about 30 such messages. Sizes are bytes. */
export const SMALL_BLOCKS = { maxBytes: 127_000, messages: 100, size: 1000 } as const;

/** Deletes a block of the stream. Any but the first leaves a gap. `claims` holds the volumes, and the pod must be down. */
export function loseBlock(claims: string, pod: string, stream: string, number = 2): void {
  const [block, other] = globSync(
    join(claims, `*-${pod}-*`, 'jetstream', '*', 'streams', stream, 'msgs', `${number}.blk`),
  );
  if (block === undefined || other !== undefined)
    throw new Error(`${pod} does not have one block ${number} of ${stream}`);
  rmSync(block);
}
