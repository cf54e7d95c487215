import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { Moment } from '../model/moment.ts';
import { podName } from '../model/observation.ts';
import type { Facts } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';
import { withCondition } from './conditions/conditions.ts';
import { withoutGone } from './gone.ts';
import { knownSet, marginOf, sizeOf } from '../assess/min-safe-replicas/margin.ts';
import type { Company } from '../assess/min-safe-replicas/margin.ts';
import type { MemberRow } from './rows.ts';
import { minSafeReplicas } from '../assess/min-safe-replicas/scale-down.ts';

const finding = {
  status: 'False',
  reason: 'NoMargin',
  message: 'Pods have changed. Rechecking members.',
} as const;

/**
 * The published status as far as Kubernetes alone refutes it, before anybody is asked: without live voters whose pod is gone,
 * and with its floors raised for those, for a set that shrinks and for pods that are to join. Never lowers a floor; undefined:
 * it is right. `doubted` are pods of which nobody knows yet what became of their voter.
 */
export function raisedStatus(
  published: Facts,
  settings: Settings,
  doubted: ReadonlySet<string>,
  now: Moment,
): RaftClusterStatus | undefined {
  const status = withoutGone(published, doubted, now);
  const facts = { ...published, cluster: { ...published.cluster, status } };
  const { statefulSets: rows = [], conditions = [] } = status;
  const margin = marginOf(companyIn(facts, doubted), facts, settings);
  const raised = rows.map((row) => {
    const target = settings.targets.find(({ set }) => set === row.name);
    const set = target && knownSet(target, facts);
    if (!set) return row;
    const floor = margin ? minSafeReplicas(set, target, margin, settings.namespace) : set.replicas;
    if (floor <= row.minSafeReplicas) return row;
    const { start: _start, ...rest } = row;
    return { ...rest, ...sizeOf(set), minSafeReplicas: floor };
  });
  if (raised.every((row, index) => row === rows[index]))
    return status === published.cluster.status ? undefined : status;
  const isTight = raised.some(({ replicas, minSafeReplicas: floor }) => replicas > 0 && floor >= replicas);
  const was = conditions.find(({ type }) => type === 'ScaleDownSafe');
  return {
    ...status,
    statefulSets: raised,
    ...(isTight &&
      was?.status === 'True' && { conditions: withCondition(conditions, 'ScaleDownSafe', finding, { facts, now }) }),
  };
}

function nameIn({ id, name = id }: MemberRow): string {
  return name;
}

/** The members as they were last, less those whose pod is not what it was. */
function companyIn({ cluster: { status }, sets, pods }: Facts, doubted: ReadonlySet<string>): Company {
  const { members = [], voters: count = 0, removal, leader } = status;
  const all = members.filter(({ suffrage }) => suffrage === 'Voter');
  // A member whose removal is in flight is shown until its end is proven, also when it is no voter any more.
  const voters = all.length > count ? all.filter(({ id }) => id !== removal?.member) : all;
  const live = voters.filter((member) => {
    // Without a leader `live` says who answers.
    if (leader === undefined || !member.live || member.statefulSet === undefined || member.ordinal === undefined)
      return false;
    const name = podName(member.statefulSet, member.ordinal);
    const pod = pods.get(name);
    const isThere = pod !== undefined && pod !== 'absent' && !pod.terminating && !doubted.has(name);
    return isThere && knownSet({ set: member.statefulSet }, { sets }) !== undefined;
  });
  return {
    members: members.map(nameIn),
    voters: voters.map(nameIn),
    live: new Set(live.map(nameIn)),
  };
}
