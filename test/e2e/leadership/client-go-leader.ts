import { dirname, join } from 'node:path';

import type { Managed } from '../../testbed/processes.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import type { Scene } from '../harness/scene.ts';

/**
 * The control: client-go's leader election with its default times, in a controller manager that runs no controller.
 * Resolves when it leads. The process exits when it stops leading.
 */
export async function startClientGoLeader(scene: Scene): Promise<Managed> {
  const { processes, controlPlane, adminKubeconfig, run, kube } = scene.suite.bed;
  const { namespace } = scene;
  const name = 'client-go';
  const leader = processes.start({
    name,
    file: join(dirname(controlPlane.kubectl), 'kube-controller-manager'),
    log: run.file(`${namespace}-${name}.log`),
    args: [
      `--kubeconfig=${adminKubeconfig}`,
      '--controllers=-serviceaccount-token-controller',
      '--secure-port=0',
      `--leader-elect-resource-namespace=${namespace}`,
      `--leader-elect-resource-name=${name}`,
    ],
  });
  scene.onCleanup(() => leader.signal('SIGKILL'));
  await waitUntil('client-go to lead', { timeout: 60_000, interval: 250 }, async () => {
    if (leader.over) throw new Error(leader.logTail());
    return kube.find({ apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', namespace, name });
  });
  return leader;
}
