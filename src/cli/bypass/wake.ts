import { step } from '../../api/advice/step.ts';
import { text } from '../../api/advice/text.ts';
import { requestAnnotation } from '../../api/annotations.ts';
import type { CachedSet } from '../../controller/cache/projections.ts';
import { statefulSets } from '../../kube/resource.ts';
import { outdatedPods } from '../../membership/plan/disruption/budget/outdated-pods.ts';
import { scaledAwayPods } from '../../membership/plan/disruption/rollout/controller-work.ts';
import { formatMilliTime } from '../../ports/wall-time.ts';
import { CommandError, messageOf } from '../io/outcome.ts';
import type { Session } from '../kube/session.ts';
import { listPods } from '../kube/snapshot.ts';

/** Milliseconds to wait after each change. */
const delays = [250, 750, 2000, 3000, 1000];

/**
 * Changes the StatefulSet until its controller deletes a pod that was held, and returns whether it did. The operator does the same,
 * but may be down, or lack the permission. One change may come too early, because admission reads a cached RaftCluster.
 */
export async function wakeController({ api, clock }: Session, set: CachedSet): Promise<boolean> {
  const { namespace, name } = set;
  const countLeaving = async () => {
    const facts = { pods: await listPods(api, namespace) };
    const scaledAway = scaledAwayPods(set, facts).filter(({ terminating }) => !terminating);
    return scaledAway.length + (set.strategy === 'OnDelete' ? 0 : outdatedPods(set, facts).length);
  };
  try {
    const before = await countLeaving();
    if (before === 0) return true;
    for (const delay of delays) {
      const annotations = { [requestAnnotation]: formatMilliTime(clock.now().wall) };
      await api.patch(statefulSets, { namespace, name }, { metadata: { annotations } });
      await clock.sleep(delay);
      if ((await countLeaving()) < before) return true;
    }
    return false;
  } catch (error) {
    const values = [formatMilliTime(clock.now().wall)];
    const byHand = step({ kind: 'WakeController', namespace, statefulSet: name, values }, { lead: 'Run' });
    throw new CommandError(
      text`StatefulSet ${name} is no longer held, but its controller may not have noticed (${messageOf(error)}). ${byHand}`,
    );
  }
}
