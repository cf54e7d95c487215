/**
 * Compares this operator with one in Go, on RaftClusters of five voters (Linux).
 *
 * node bench/scale/main.ts [rounds] [RaftClusters…]
 *
 * STORE=etcd-tls,arc-http selects the stores, WITH=ours,go-lean,go the operators, and BUNDLE another build of this one.
 * GUARDS=off,on selects the runs without guards, which end with removals, and with every guard, which end with failures.
 * MEMORY=1024 sets the memory limit in MiB. REST=1 measures only at rest, and runs the operators at the same time.
 * PHASES=start,settle,lost-pods selects what a run measures. settings.ts has the names.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { Lifetime } from '../../test/testbed/lifetime.ts';
import { buildPeer } from './build-peer.ts';
import { operatorNames } from './run/operators.ts';
import type { OperatorName } from './run/operators.ts';
import { runIsolated } from './run-isolated.ts';
import type { RunResult } from './run-isolated.ts';
import { prepare } from './objects/prepared.ts';
import { printFigures } from './report.ts';
import { isRestOnly, memoryLimit } from './settings.ts';
import { stores, toStore } from './stores.ts';

const [rounds = 1, ...requested] = process.argv.slice(2).map(Number);
const sizes = requested.length > 0 ? requested : [1000];
const selected = process.env['STORE']?.split(',').map(toStore) ?? stores;
const guardModes = ['off', 'on'].filter((mode) => process.env['GUARDS']?.split(',').includes(mode) ?? true);
if (guardModes.length === 0) throw new Error('GUARDS must be off or on');
const cases = guardModes.flatMap((guards) => selected.map((store) => ({ store, guards })));
const named = (process.env['WITH'] ?? 'ours,go-lean').split(',');
const operators = operatorNames.filter((operator) => named.includes(operator));
const bundle = process.env['BUNDLE'] ?? 'dist/operator.js';
const say = (line: string): void => void process.stderr.write(`${line}\n`);

const folder = mkdtempSync(join(tmpdir(), 'raftcluster-operator-scale-'));
const clear = (): void => rmSync(folder, { recursive: true, force: true });
const lifetime = new Lifetime(async () => clear(), clear);
try {
  const { peer, frames } = await buildPeer(say);
  for (const clusters of sizes)
    for (const { store, guards } of cases) {
      const run = `${clusters} RaftClusters, ${store}, guards ${guards}, ${memoryLimit} MiB`;
      const data = prepare(folder, clusters, frames, guards === 'on');
      const results = new Map<OperatorName, RunResult[]>(operators.map((operator) => [operator, []]));
      for (let round = 1; round <= rounds; round++) {
        const measure = async (operator: OperatorName): Promise<void> => {
          say(`${run}, round ${round} of ${rounds}: ${operator}`);
          const program = operator === 'ours' ? bundle : peer;
          results
            .get(operator)
            ?.push(await runIsolated([operator, program, store, String(clusters), data, frames, guards]));
        };
        if (isRestOnly) await Promise.all(operators.map(measure));
        else for (const operator of operators) await measure(operator);
      }
      printFigures(run, results);
    }
} finally {
  await lifetime.end();
}
