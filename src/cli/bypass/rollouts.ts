import { step } from '../../api/advice/step.ts';
import { text } from '../../api/advice/text.ts';
import type { HandoverRisk } from '../../api/disruption-guard.ts';
import { projectSet } from '../../controller/cache/projections.ts';
import type { CachedSet } from '../../controller/cache/projections.ts';
import { raftClusters } from '../../controller/cache/resource.ts';
import { statefulSets } from '../../kube/resource.ts';
import { isObserved, outdatedPods } from '../../membership/plan/disruption/budget/outdated-pods.ts';
import { ordinalIn } from '../../membership/views/responses.ts';
import type { Result } from '../change/raft-clusters.ts';
import { CommandError } from '../io/outcome.ts';
import { storeArgumentsOf } from '../io/repeated-flags.ts';
import { reaching, viaRaftCluster } from '../io/steps.ts';
import type { Session } from '../kube/session.ts';
import { listPods } from '../kube/snapshot.ts';
import { readRaftCluster } from '../diagnosis/stored-cluster.ts';
import type { StoredCluster } from '../diagnosis/stored-cluster.ts';

/** A held StatefulSet with outdated pods. */
export interface Rollout {
  readonly set: CachedSet;
  /** Undefined if the operator has not reported on the current revision. */
  readonly judgement: HandoverRisk | undefined;
  readonly isBypassed: boolean;
}

export interface Rollouts {
  readonly cluster: StoredCluster;
  /** Every StatefulSet with a held pod. */
  readonly sets: readonly CachedSet[];
  readonly rollouts: readonly Rollout[];
  /** Kubernetes does not update these. */
  readonly onDelete: readonly Rollout[];
}

/** How long the controller and the operator get to report a template that has just changed. Milliseconds. */
const reportedWithin = 5000;
const pollInterval = 500;

export async function readRollouts(session: Session, name: string): Promise<Rollouts> {
  const { api, clock, namespace } = session;
  const deadline = clock.now().monotonic + reportedWithin;
  for (; ; await clock.sleep(pollInterval)) {
    const cluster = await readCluster(session, name);
    const sets = await heldSets(session, cluster);
    if (sets.length === 0) return { cluster, sets, rollouts: [], onDelete: [] };
    const pods = await listPods(api, namespace);
    const all = sets
      .filter((set) => outdatedPods(set, { pods }).length > 0)
      .map((set) => ({ set, ...reportedRollout(set, cluster) }));
    const { rollouts = [], onDelete = [] } = Object.groupBy(all, ({ set }) =>
      set.strategy === 'OnDelete' ? 'onDelete' : 'rollouts',
    );
    const isLate = clock.now().monotonic >= deadline;
    const isReported = rollouts.every(({ judgement, isBypassed }) => isBypassed || judgement !== undefined);
    if (sets.every(isObserved) && (isReported || isLate)) return { cluster, sets, rollouts, onDelete };
    if (isLate) throw new CommandError('The StatefulSet controller has not processed the latest spec.');
  }
}

/** The result if there is no rolling update to bypass. */
export function whyNoBypass({ cluster, onDelete: [first] }: Rollouts, namespace: string): Result {
  if (!first) {
    const cause = whyUnguarded(cluster) ?? 'no guarded StatefulSet is in a rolling update';
    return { verdict: 'healthy', message: `Nothing to bypass: ${cause}.` };
  }
  const restart = step({ kind: 'RestartOutdated', namespace, statefulSet: first.set.name }, { lead: 'Run' });
  const message = text`StatefulSet ${first.set.name} uses OnDelete, so Kubernetes would update no pod. ${restart}`;
  return { verdict: 'findings', message: reaching(message, viaRaftCluster(storeArgumentsOf(cluster.spec))) };
}

export async function readCluster({ api, namespace }: Session, name: string): Promise<StoredCluster> {
  const object = await api.find(raftClusters, { namespace, name });
  if (!object) throw new CommandError('The RaftCluster was deleted.');
  return readRaftCluster(object);
}

export async function readSet({ api, namespace }: Session, name: string): Promise<CachedSet | undefined> {
  const object = await api.find(statefulSets, { namespace, name });
  return object && projectSet(object);
}

function whyUnguarded({ spec, status, isGuardLifted }: StoredCluster): string | undefined {
  if (spec.disruptionGuard?.rollouts !== true) return 'spec.disruptionGuard.rollouts is not enabled';
  if (isGuardLifted === true) return 'the guard is lifted';
  return (status.disruptionGuard?.heldPods ?? []).length === 0 ? 'the guard is not active' : undefined;
}

async function heldSets(session: Session, cluster: StoredCluster): Promise<readonly CachedSet[]> {
  if (whyUnguarded(cluster) !== undefined) return [];
  const held = cluster.status.disruptionGuard?.heldPods ?? [];
  const sets = await Promise.all(cluster.spec.members.map(async ({ statefulSet }) => readSet(session, statefulSet)));
  return sets
    .filter((set) => set !== undefined)
    .filter((set) => held.some((pod) => ordinalIn(set.name, pod) !== undefined));
}

/** What the status says about the current revision. */
export function reportedRollout(set: CachedSet, { status }: StoredCluster): Pick<Rollout, 'judgement' | 'isBypassed'> {
  const { rollouts = [], bypasses = [] } = status.disruptionGuard ?? {};
  const isCurrent = (entry: { readonly statefulSet: string; readonly revision?: string | undefined }) =>
    entry.statefulSet === set.name && entry.revision === set.revision;
  return {
    judgement: rollouts.find(isCurrent),
    isBypassed: bypasses.filter(isCurrent).some(({ request }) => set.bypassRequests?.includes(request)),
  };
}
