import { statefulSets } from '../../kube/resource.ts';
import { groupOf } from '../discover/workloads.ts';
import { listPods } from '../kube/snapshot.ts';
import type { Session } from '../session.ts';
import { inspect } from './inspect.ts';
import type { Inspection, Request } from './inspect.ts';

/** Inspects the store of the StatefulSets that the user named. */
export async function inspectNamed(
  session: Session,
  request: Omit<Request, 'group' | 'pods' | 'mayUseSecrets'>,
): Promise<Inspection> {
  const { api, namespace } = session;
  const objects = await api.list(statefulSets, { namespace });
  const group = groupOf(objects, { namespace, names: request.named }, request.flags.store);
  return inspect(session, { ...request, group, pods: await listPods(api, namespace), mayUseSecrets: true });
}
