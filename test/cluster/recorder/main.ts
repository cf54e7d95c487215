/**
 * Runs every case on real nodes, and compares what the kubelet reports with `recorded.jsonl`. With `--update`, it rewrites
 * that file instead. The last line of output is `N passed, N failed`.
 */
import { parseArgs } from 'node:util';
import { cases } from './cases.ts';
import { differences } from './phases.ts';
import { stageOn, startRecordingCluster } from './real-nodes.ts';
import { runAll } from './record.ts';
import { readRecordings, recordingOf, writeRecordings } from './recordings.ts';

/** Milliseconds. */
const TIMEOUT = 600_000;

const { values } = parseArgs({ options: { update: { type: 'boolean', default: false } } });
const cluster = await startRecordingCluster(console.log);
const run = await runAll(cases, await stageOn(cluster, AbortSignal.timeout(TIMEOUT)));
await cluster.stop();

const committed = values.update ? undefined : readRecordings();
const results = [...run].map(([name, { versions, failure }]) => {
  const recording = recordingOf(name, versions);
  const changes = committed ? differences(name, recording, committed) : [];
  return { name, recording, faults: failure === undefined ? changes : [failure, ...changes] };
});
const failed = results.filter(({ faults }) => faults.length > 0);
for (const { name, faults } of failed) console.log(`${name}: ${faults.join('; ')}`);
if (values.update && failed.length === 0) writeRecordings(results.flatMap(({ recording }) => recording));
console.log(`${results.length - failed.length} passed, ${failed.length} failed`);
process.exitCode = failed.length > 0 ? 1 : 0;
