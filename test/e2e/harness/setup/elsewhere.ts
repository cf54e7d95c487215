/** etcd members that run where a scene's operator cannot see them. */
import { ETCD_PORTS } from '../../../testbed/etcd-cluster.ts';
import type { EditSet } from '../stores/edit-set.ts';
import { Scene } from '../scene.ts';
import type { StoreOptions } from '../stores/store.ts';
import type { Suite } from '../suite.ts';

/** Runs `use` with a second etcd scene, which has its own invariants and cleanup. */
export async function withSecondScene(
  suite: Suite,
  namespace: string,
  use: (scene: Scene) => Promise<void>,
): Promise<void> {
  await Scene.run(suite, namespace, {
    title: `beside it: ${namespace}`,
    store: 'etcd',
    run: use,
    skipsSnapshots: true,
  });
}

/** Keeps a member from winning an election that a busy machine causes. */
export const slowToCampaign = ['--election-timeout=5000'];

/** A StatefulSet in another namespace, whose pods join the store of `home` under their IP addresses. */
export function joiningByIp(home: Scene, name: string, start: number): StoreOptions {
  const edit: EditSet = withVariables(
    { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
    { name: 'PEER_URL', value: `http://$(POD_IP):${ETCD_PORTS.peer}` },
    { name: 'ETCDCTL_ENDPOINTS', value: `http://arc.${home.namespace}.svc.cluster.local:${ETCD_PORTS.client}` },
  );
  return { name, start, edit, etcd: { initialSize: 0, flags: slowToCampaign } };
}

interface Variable {
  readonly name: string;
  readonly value?: string;
  readonly valueFrom?: object;
}

/** Sets these variables last, in place of any with the same names. */
export function withVariables(...variables: readonly Variable[]): EditSet {
  return (server) => {
    const kept = (server.env as Variable[]).filter(({ name }) => !variables.some((each) => each.name === name));
    server.env = [...kept, ...variables];
  };
}
