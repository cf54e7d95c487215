/** Runs the commands that `make demo STORE=etcd KEEP=1` suggests, as printed: `node test/demo/keep.check.ts`. */
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';

const demo = spawn(process.execPath, [join(import.meta.dirname, 'main.ts')], {
  env: { ...process.env, STORE: 'etcd', KEEP: '1', NO_COLOR: '1' },
  stdio: ['ignore', 'pipe', 'inherit'],
});
const exit = once(demo, 'exit');
process.once('SIGTERM', () => demo.kill('SIGINT'));
try {
  const lines = await suggestions();
  const exports = lines.filter((line) => line.startsWith('export '));
  const run = async (command: string) =>
    promisify(execFile)('sh', ['-euc', [...exports, command].join('\n')], { timeout: 600_000 });
  const reach = async (voters: number) => {
    for (const until of [
      `jsonpath={.status.voters}=${voters}`,
      `jsonpath={.status.liveVoters}=${voters}`,
      'condition=Ready',
    ])
      await run(`kubectl wait raft/etcd '--for=${until}' --timeout=180s`);
  };
  const scales = lines.flatMap((line) => /^kubectl scale \S+ etcd --replicas=\d/.exec(line) ?? []);
  assert.equal(scales.length, 2, `scale commands among:\n${lines.join('\n')}`);
  // The last one is planned scaling onto the PVC of a removed member.
  for (const command of [...scales, 'kubectl scale raft etcd --replicas=4']) {
    await run(command);
    await reach(Number(command.at(-1)));
    console.log(`ok ${command}`);
  }
  console.log('3 passed, 0 failed');
} finally {
  demo.kill('SIGINT');
  await exit;
}

/** What the demo prints after it has finished. */
async function suggestions(): Promise<readonly string[]> {
  const lines: string[] = [];
  for await (const line of createInterface(demo.stdout)) {
    lines.push(line.trim());
    if (!line.includes('Press Ctrl-C')) continue;
    demo.stdout.resume();
    return lines.slice(lines.findIndex((each) => each.includes('The demo is still running')));
  }
  throw new Error(`the demo ended early:\n${lines.join('\n')}`);
}
