import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';

import { killedWithParent } from '../../test/testbed/killed-with-parent.ts';
import type { Figures } from './lane/phases.ts';

/** What one contestant did. `late`: milliseconds from when each removal was due until it was sent, one cluster at a time. */
export interface Lane {
  readonly figures: Figures;
  readonly late: readonly number[];
}

/** Plays a lane in a network namespace of its own, so that port 8000 of every address is free and nothing leaves it. */
export async function playLane(args: readonly string[]): Promise<Lane> {
  const lane = join(import.meta.dirname, 'lane', 'main.ts');
  const command = ['--map-root-user', '--net', process.execPath, lane, ...args];
  const child = spawn(...killedWithParent('unshare', command), { stdio: ['ignore', 'pipe', 'inherit'] });
  const ended = new Promise<number | null>((resolve, reject) => child.once('close', resolve).once('error', reject));
  const output = await text(child.stdout);
  const code = await ended;
  if (code !== 0) throw new Error(`the lane ended with ${code}`);
  return JSON.parse(output.trim().split('\n').at(-1) ?? '') as Lane;
}
