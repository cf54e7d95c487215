import type { ReplicaPlacement } from '../../membership/model/evidence.ts';
import type { AdminNode } from '../../stores/common/driver.ts';
import { drivers } from '../../stores/drivers.ts';
import type { Session } from '../kube/session.ts';
import type { Inspection } from './inspect.ts';
import { withNodes } from './observe.ts';
import { Tunnels } from './tunnels.ts';

interface Extras {
  readonly withConsumers?: boolean;
  /** The groups that only stopped members hold. Listing them needs the client port. */
  readonly withHidden?: boolean;
  /** The same for consumers. It needs both of the above. */
  readonly withHiddenConsumers?: boolean;
}

/** Undefined if the store has no replica groups. */
export async function readGroupPlacement(
  { forward, clock }: Session,
  inspection: Inspection,
  { withConsumers = false, withHidden = false, withHiddenConsumers = false }: Extras,
): Promise<ReplicaPlacement | undefined> {
  const { access, context, snapshot, discovered } = inspection;
  const { readReplicas } = drivers[access.spec.store.type];
  if (!readReplicas) return undefined;
  const responding = context.raft.views.flatMap(({ pod }) => snapshot.pods.get(pod) ?? []);
  const tunnels = new Tunnels(forward);
  try {
    await tunnels.prepare(responding, discovered.port);
    return await withNodes({ ...access, tunnels, clock }, responding, async (nodes) =>
      readReplicas(
        withHidden ? nodes : nodes.map(withoutClientPort),
        withConsumers,
        (delay) => clock.sleep(delay),
        withHiddenConsumers,
      ),
    );
  } finally {
    tunnels.close();
  }
}

function withoutClientPort(node: AdminNode): AdminNode {
  const { messaging: _, ...rest } = node;
  return rest;
}
