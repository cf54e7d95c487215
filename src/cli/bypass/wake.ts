import { requestAnnotation } from '../../api/annotations.ts';
import type { CachedSet } from '../../controller/cache/projections.ts';
import { statefulSets } from '../../kube/resource.ts';
import { outdatedPods } from '../../membership/plan/disruption/budget/outdated-pods.ts';
import { formatMilliTime } from '../../ports/wall-time.ts';
import { CommandError, messageOf } from '../io/outcome.ts';
import type { Session } from '../kube/session.ts';
import { listPods } from '../kube/snapshot.ts';

/** Milliseconds to wait after each change. */
const delays = [250, 750, 2000, 3000, 1000];

/**
 * Changes the StatefulSet until its controller deletes an outdated pod, and returns whether it did. After many refusals the
 * controller backs off for up to 17 minutes. One change may come too early, because admission reads a cached RaftCluster.
 */
export async function wakeController({ api, clock }: Session, set: CachedSet): Promise<boolean> {
  const { namespace, name } = set;
  const countOutdated = async () => outdatedPods(set, { pods: await listPods(api, namespace) }).length;
  try {
    const before = await countOutdated();
    for (const delay of delays) {
      const annotations = { [requestAnnotation]: formatMilliTime(clock.now().wall) };
      await api.patch(statefulSets, { namespace, name }, { metadata: { annotations } });
      await clock.sleep(delay);
      if (before === 0 || (await countOutdated()) < before) return true;
    }
    return false;
  } catch (error) {
    throw new CommandError(
      `StatefulSet ${name} bypasses the guard, but its controller may not have noticed (${messageOf(error)}). Run the command again.`,
    );
  }
}
