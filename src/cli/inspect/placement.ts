import type { ReplicaPlacement } from '../../membership/model/evidence.ts';
import { drivers } from '../../stores/drivers.ts';
import type { Session } from '../kube/session.ts';
import type { Inspection } from './inspect.ts';
import { withNodes } from './observe.ts';
import { Tunnels } from './tunnels.ts';

/** With the groups that only stopped members hold. Undefined if the store has no replica groups. */
export async function readPlacement(
  { forward, clock }: Session,
  inspection: Inspection,
  withConsumers: boolean,
): Promise<ReplicaPlacement | undefined> {
  const { access, context, snapshot, discovered } = inspection;
  const { readReplicas } = drivers[access.spec.store.type];
  if (!readReplicas) return undefined;
  const responding = context.raft.views.flatMap(({ pod }) => snapshot.pods.get(pod) ?? []);
  const tunnels = new Tunnels(forward);
  try {
    await tunnels.prepare(responding, discovered.port);
    return await withNodes({ ...access, tunnels, clock }, responding, async (nodes) =>
      readReplicas(nodes, withConsumers, (delay) => clock.sleep(delay)),
    );
  } finally {
    tunnels.close();
  }
}
