import type { Bed } from '../testbed/bed.ts';

const account = 'raftcluster-operator';

/**
 * Lets operator pods run on the test bed with unchanged manifests, however they were installed. The test bed mounts
 * nothing, so the ServiceAccount token comes in a kubeconfig, and each pod listens on its own address.
 */
export function admitOperatorPods(bed: Bed): void {
  bed.setVariables(account, (namespace, address) => ({
    RAFTCLUSTER_HEALTH_ADDRESS: `${address}:8081`,
    RAFTCLUSTER_METRICS_ADDRESS: `${address}:8080`,
    RAFTCLUSTER_KUBECONFIG: bed.run.file(`${namespace}-${account}.kubeconfig`),
  }));
}
