import { execFile } from 'node:child_process';
import { dirname } from 'node:path';
import { promisify } from 'node:util';

import { waitUntil } from '../../../testbed/wait-until.ts';
import { messagesIn } from './etcd-user.ts';
import { raftClusters, type RaftClusterObject } from '../invariants/histories.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import type { Scene } from '../scene.ts';

const commands = {
  'kubectl scale': /kubectl scale [^()`]*--replicas=\d+/,
  'kubectl patch': /kubectl patch .*'/,
  'kubectl delete pod': /(?<=`)kubectl delete pod [^`]+/,
} as const;

/** A user of NATS who scales through the RaftCluster, and runs the commands in its status exactly as printed. */
export class NatsUser {
  readonly #scene: Scene;
  readonly #raft: RaftCluster;

  constructor(scene: Scene, raft: RaftCluster) {
    this.#scene = scene;
    this.#raft = raft;
  }

  /** Sets `spec.replicas`. */
  async planReplicas(replicas: number): Promise<void> {
    const { suite, namespace } = this.#scene;
    await suite.permit('rbac-scaling');
    this.#scene.onlyPlannedSteps();
    this.#scene.skipTimings();
    this.#raft.changedByOthers();
    await suite.bed.kube.patch({ ...raftClusters, namespace, name: 'arc' }, { spec: { replicas } });
  }

  /** The messages of the status, one on each line. In `RaftCluster.status`, names replace the IDs. */
  async messages(): Promise<string> {
    const { suite, namespace } = this.#scene;
    const { status = {} } = await suite.bed.kube.get<RaftClusterObject>({ ...raftClusters, namespace, name: 'arc' });
    return messagesIn(status).join('\n');
  }

  /** Waits until the status suggests a command of this kind, and runs it in a shell. */
  async follow(kind: keyof typeof commands): Promise<void> {
    const { controlPlane, run, adminKubeconfig } = this.#scene.suite.bed;
    const command = await waitUntil(
      `${kind} in the status`,
      { timeout: 60_000, interval: 250 },
      async () => commands[kind].exec(await this.messages())?.[0],
    );
    this.#scene.skipTimings();
    this.#raft.changedByOthers();
    const PATH = `${dirname(controlPlane.kubectl)}:${process.env['PATH'] ?? ''}`;
    const env = { PATH, HOME: run.folder('home'), KUBECONFIG: adminKubeconfig };
    await promisify(execFile)('sh', ['-euc', command], { env, timeout: 120_000, killSignal: 'SIGKILL' });
  }
}
