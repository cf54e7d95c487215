/**
 * Measures this operator beside one in Go, with RaftClusters of five voters (Linux):
 *   node bench/scale/main.ts [rounds] [RaftClusters…]
 * STORE=etcd-tls,arc-http selects the stores, WITH=ours,go-lean,go the operators, BUNDLE another build of this one.
 * MEMORY=1024 sets the memory limit in MiB. REST=1 skips the removals, and runs the operators at the same time.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { Lifetime } from '../../test/testbed/lifetime.ts';
import { buildPeer } from './build-peer.ts';
import { contestants } from './lane/contestants.ts';
import type { Contestant } from './lane/contestants.ts';
import { playLane } from './play-lane.ts';
import type { Lane } from './play-lane.ts';
import { prepare } from './objects/prepared.ts';
import { printFigures } from './report.ts';
import { isRestOnly, memoryLimit } from './settings.ts';
import { stores, toStore } from './stores.ts';

const [rounds = 1, ...asked] = process.argv.slice(2).map(Number);
const sizes = asked.length > 0 ? asked : [1000];
const selected = process.env['STORE']?.split(',').map(toStore) ?? stores;
const named = (process.env['WITH'] ?? 'ours,go-lean').split(',');
const who = contestants.filter((contestant) => named.includes(contestant));
const bundle = process.env['BUNDLE'] ?? 'dist/operator.js';
const say = (line: string): void => void process.stderr.write(`${line}\n`);

const folder = mkdtempSync(join(tmpdir(), 'raftcluster-operator-scale-'));
const clear = (): void => rmSync(folder, { recursive: true, force: true });
const lifetime = new Lifetime(async () => clear(), clear);
try {
  const { peer, frames } = await buildPeer(say);
  for (const clusters of sizes)
    for (const store of selected) {
      const run = `${clusters} RaftClusters, ${store}, ${memoryLimit} MiB`;
      const data = prepare(folder, clusters, frames);
      const lanes = new Map<Contestant, Lane[]>(who.map((contestant) => [contestant, []]));
      for (let round = 1; round <= rounds; round++) {
        const measure = async (contestant: Contestant): Promise<void> => {
          say(`${run}, round ${round} of ${rounds}: ${contestant}`);
          const program = contestant === 'ours' ? bundle : peer;
          lanes.get(contestant)?.push(await playLane([contestant, program, store, String(clusters), data, frames]));
        };
        if (isRestOnly) await Promise.all(who.map(measure));
        else for (const contestant of who) await measure(contestant);
      }
      printFigures(run, lanes);
    }
} finally {
  await lifetime.end();
}
