import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { killedWithParent } from '../testbed/killed-with-parent.ts';
import type { Stage } from './stage.ts';

/** Runs `kubectl get raft --watch` and passes on each line. Returns the function that stops it. */
export function watchWithKubectl({ bed, kubeconfig }: Stage, flags: readonly string[], onLine: (line: string) => void) {
  const args = [`--kubeconfig=${kubeconfig}`, 'get', 'raft', '--watch', ...flags];
  const child = spawn(...killedWithParent(bed.controlPlane.kubectl, args), {
    stdio: ['ignore', 'pipe', 'ignore'],
    env: { PATH: process.env['PATH'] ?? '', HOME: bed.run.folder('home') },
  });
  const stop = (): void => void child.kill('SIGKILL');
  bed.onStop(async () => stop());
  createInterface(child.stdout).on('line', onLine);
  return stop;
}
