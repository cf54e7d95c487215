import { persistentVolumeClaims } from '../../../kube/resource.ts';
import { podOfMember } from '../../../membership/model/identity.ts';
import { desiredPodsOf } from '../../../membership/model/observation.ts';
import type { SetFacts } from '../../../membership/model/observation.ts';
import type { Context } from '../../../membership/state/context.ts';
import { quorumOf } from '../../../membership/views/quorum.ts';
import { pvcsOf } from '../../../membership/views/volumes.ts';
import { parseTime } from '../../../ports/wall-time.ts';
import type { Api } from '../../kube/api.ts';

/** The controller creates the PVCs of parallel pods within this many milliseconds. */
const creationSpread = 60_000;

/**
 * A leader that omits most pods is presumed to lead a stray cluster, which an empty pod has started. But preStop hooks that
 * remove their members leave the same picture after a scale to zero. Returns the omitted pods if the evidence is for that:
 * none of them runs a member, and a live voter's PVC is at least as old as theirs.
 */
export async function readRemovedPods(api: Api, set: SetFacts, context: Context): Promise<readonly string[]> {
  const { raft, state, settings, traits } = context;
  const desired = desiredPodsOf(set);
  const omitted = desired.filter((pod) => raft.configuration.every(({ name }) => podOfMember(name, settings) !== pod));
  if (traits.rejoins || !state.committed || omitted.length < quorumOf(desired.length)) return [];
  if (raft.views.some(({ pod }) => omitted.includes(pod))) return [];
  const live = raft.views.filter(({ view }) => raft.liveVoters.includes(view.memberId)).map(({ pod }) => pod);
  const oldest = async (pods: readonly string[]) =>
    oldestPvc(
      api,
      settings.namespace,
      pods.flatMap((pod) => pvcsOf(set, pod)),
    );
  const [ofLive, ofOmitted] = await Promise.all([oldest(live), oldest(omitted)]);
  return ofLive < Infinity && ofLive <= ofOmitted + creationSpread ? omitted : [];
}

/** In wall milliseconds. Infinity if none exists. */
async function oldestPvc(api: Api, namespace: string, names: readonly string[]): Promise<number> {
  const pvcs = await Promise.all(names.map(async (name) => api.find(persistentVolumeClaims, { namespace, name })));
  return Math.min(...pvcs.map((pvc) => parseTime(pvc?.metadata.creationTimestamp ?? '') ?? Infinity));
}
