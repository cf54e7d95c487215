import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { podOrdinalOf } from '../model/identity.ts';
import type { Member } from '../model/evidence.ts';
import { ordinalKey } from './absence-timers.ts';
import type { Context } from './context.ts';
import type { Memory } from './memory.ts';

type Inputs = Pick<Context, 'facts' | 'settings' | 'raft' | 'state'>;
type Known = Pick<Memory, 'absenceTimers' | 'silenceTimers' | 'outlivedPods'>;

/**
 * The IDs of the members that were verified to run a whole removal delay after their pod was deleted. Such a member may
 * run in another cluster. It stays listed until a pod here responds as it, or it is no longer a member.
 */
export function outlivedPodsIn(inputs: Inputs, known: Known): ReadonlySet<string> | undefined {
  const { facts, raft, state } = inputs;
  const stored = outlivedIn(facts.cluster.status);
  const found =
    known.absenceTimers.size === 0 ? [] : raft.configuration.filter((each) => outlives(each, inputs, known));
  // The memory outlasts a status write that fails, and the status outlasts the process.
  const ids = [...stored, ...(known.outlivedPods ?? []), ...found.map(({ id }) => id)].filter(
    (id) =>
      ![...raft.views, ...raft.misnamed].some(({ view }) => view.memberId === id) &&
      (state.committed === undefined || raft.configuration.some((member) => member.id === id)),
  );
  return ids.length === 0 ? undefined : new Set(ids);
}

function outlivedIn({ members = [] }: RaftClusterStatus): readonly string[] {
  return members.filter(({ outlivedPod }) => outlivedPod === true).map(({ id }) => id);
}

function outlives({ id, name }: Member, { settings, raft }: Inputs, { absenceTimers, silenceTimers }: Known): boolean {
  const podOrdinal = podOrdinalOf(name, settings);
  const absence = podOrdinal && absenceTimers.get(ordinalKey(podOrdinal.set, podOrdinal.ordinal));
  if (!absence) return false;
  // No leader reports on itself, but its followers report their last contact with it.
  const ledAt = raft.views.map(({ view, queriedAt }) =>
    view.leaderId === id && view.leaderContact !== null ? queriedAt - view.leaderContact : -Infinity,
  );
  return (
    absence.since <= Math.max(silenceTimers.get(id)?.outlivedIfGoneBy ?? -Infinity, Math.max(...ledAt) - settings.delay)
  );
}
