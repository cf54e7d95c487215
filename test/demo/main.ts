/**
 * Demonstrates the operator on a real control plane: `make demo`, `make demo KEEP=1`, `make demo STORE=etcd`, `make
 * demo NODE=real`.
 */
import { existsSync } from 'node:fs';
import { showHealthy } from './healthy.ts';
import { killInRange } from './in-range-kill.ts';
import { interruptible } from './interruptible.ts';
import { keepRunning } from './keep.ts';
import { scaleDown } from './scale-down.ts';
import { Screen, seconds } from './screen.ts';
import { startStage, installAll, type Stage } from './stage.ts';
import { summary } from './summary.ts';
import { scaleWithOperator } from './planned-scaling.ts';

const began = performance.now();
const screen = new Screen(process.stdout);
const interruption = interruptible(screen);
let stage: Stage | undefined;
try {
  screen.title('raftcluster-operator: remove dead voters, keep live ones');
  screen.gap();
  screen.text(
    'This demo scales a Raft cluster from five pods to three. The two deleted pods remain as dead voters until ' +
      'the operator removes them. The removal delay is 10s here, and 60s by default.',
  );
  screen.chapter('Setup');
  screen.text(
    process.env['NODE'] === 'real'
      ? 'Running on two real nodes: kubelet and containerd run every pod, including the operator. The first run builds them and Kubernetes, which takes over 12 minutes on two cores. Omit NODE=real to avoid that.'
      : 'The control plane is real, and each pod is a local process. As root on Linux, `make demo NODE=real` uses two real nodes.',
  );
  screen.gap();
  stage = await startStage(screen);
  await installAll(stage);
  screen.chapter('A healthy cluster');
  await showHealthy(stage);
  screen.chapter('An ungraceful scale-down from five to three');
  const down = await scaleDown(stage);
  screen.chapter('A pod that is down but still desired');
  const kill = await killInRange(stage);
  screen.chapter('Planned scaling with spec.replicas');
  const size = await scaleWithOperator(stage);
  screen.chapter('Summary');
  for (const sentence of summary(down, kill, size)) {
    screen.text(sentence);
    screen.gap();
  }
  if (process.env['KEEP'] === '1') await keepRunning(stage);
  await close(stage);
} catch (error) {
  // After an interruption, the signal handler exits the process.
  if (!interruption.begun) await fail(error);
}

async function close({ bed }: Stage): Promise<void> {
  const { path } = bed.run;
  await screen.quietStep('stopping', () => bed.stop());
  if (existsSync(path)) throw new Error(`${path} was not deleted`);
  screen.text(
    `Stopped after ${seconds(performance.now() - began)}. Use \`make demo KEEP=1\` to leave the cluster running.`,
  );
}

async function fail(error: unknown): Promise<void> {
  process.exitCode = 1;
  screen.failure(`The demo failed: ${error instanceof Error ? error.message : String(error)}`);
  if (error instanceof Error && error.cause instanceof Error) screen.output(error.cause.message);
  if (stage === undefined) return;
  screen.output(await stage.kubectl('get', 'raft', '-o', 'wide').catch(() => ''));
  screen.output(`Last lines of the operator log:\n${stage.platform.logTail()}`);
  await stage.bed.stop();
}
