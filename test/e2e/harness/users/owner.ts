import { waitUntil } from '../../../testbed/wait-until.ts';
import type { Suite } from '../suite.ts';

/** The kubeconfig of the plugin's usual user, who has the built-in role `admin` in one namespace and nothing else. */
export async function ownerOf({ bed }: Pick<Suite, 'bed'>, namespace: string): Promise<string> {
  const metadata = { name: 'owner', namespace };
  const apiVersion = 'rbac.authorization.k8s.io/v1';
  const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'admin' };
  await bed.kube.apply([
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    { apiVersion, kind: 'RoleBinding', metadata, roleRef, subjects: [{ kind: 'ServiceAccount', ...metadata }] },
  ]);
  const user = `--as=system:serviceaccount:${namespace}:${metadata.name}`;
  await waitUntil('the role admin to be aggregated', { timeout: 60_000, interval: 250 }, async () => {
    return (await bed.kubectl(['auth', 'can-i', 'list', 'pods', '-n', namespace, user])).code === 0;
  });
  return bed.operatorKubeconfig(namespace, metadata.name);
}
