import type { Message } from '../../api/advice/message.ts';
import { step } from '../../api/advice/step.ts';
import { sentences, text } from '../../api/advice/text.ts';
import { bypassKey } from '../../api/disruption-guard.ts';
import type { CachedSet } from '../../controller/cache/projections.ts';
import { KubeError } from '../../kube/kube-error.ts';
import { statefulSets } from '../../kube/resource.ts';
import { formatMilliTime } from '../../ports/wall-time.ts';
import { CommandError, messageOf, RefusedError } from '../io/outcome.ts';
import type { Session } from '../kube/session.ts';
import type { StoredCluster } from '../diagnosis/stored-cluster.ts';
import { readCluster, readSet, reportedRollout } from './rollouts.ts';

/** Milliseconds. */
const pollInterval = 250;
const maxConflicts = 10;

/**
 * Annotates the StatefulSets, and returns once the operator has bound the annotation to their revisions. After any failure
 * the annotation is removed, because the operator would bind it to whichever revision it sees first.
 */
export async function requestBypass(
  session: Session,
  name: string,
  sets: readonly CachedSet[],
  timeout: number,
): Promise<void> {
  const { clock, terminal, namespace } = session;
  const interrupted = session.interruption?.();
  const request = formatMilliTime(clock.now().wall);
  const deadline = clock.now().monotonic + timeout;
  try {
    for (const set of sets) await retryConflicts(async () => annotate(session, await unchanged(session, set), request));
    terminal.progress('Waiting for the operator to record the bypass...');
    for (; ; await clock.sleep(pollInterval, interrupted)) {
      const cluster = await readCluster(session, name);
      const current = await Promise.all(sets.map(async (set) => unchanged(session, set)));
      if (current.every((set) => reportedRollout(set, cluster).isBypassed)) return;
      if (clock.now().monotonic >= deadline) throw new CommandError(whyUnrecorded(cluster, namespace));
    }
  } catch (error) {
    const cause = interrupted?.aborted === true ? 'Interrupted.' : messageOf(error);
    const leftovers = (await Promise.all(sets.map(async (set) => withdraw(session, set, request)))).flat();
    if (leftovers.length > 0) throw new CommandError(sentences(cause, ...leftovers));
    const message = text`The bypass was cancelled. ${cause}`;
    throw error instanceof RefusedError ? new RefusedError(message) : new CommandError(message);
  }
}

/** Compares the generation, because the revision in the status lags behind the template. */
async function unchanged(session: Session, { name, uid, generation }: CachedSet): Promise<CachedSet> {
  const current = await readSet(session, name);
  if (current?.uid === uid && current.generation === generation) return current;
  throw new RefusedError(`StatefulSet ${name} has changed since its rollout was checked. Run the command again.`);
}

function whyUnrecorded({ status }: StoredCluster, namespace: string): Message {
  const cause = status.disruptionGuard?.rollouts
    ? 'it may be down, or unable to write the status'
    : 'it may be down or older than this plugin, or the CRD was not upgraded';
  const check = step({ kind: 'CheckInstallation', namespace }, { lead: 'Run' });
  return text`The operator did not record it in time: ${cause}. ${check}`;
}

/** Returns what the user has to do if that fails. Another client's request stays. */
async function withdraw(session: Session, { name, namespace }: CachedSet, request: string): Promise<Message | []> {
  try {
    await retryConflicts(async () => {
      const current = await readSet(session, name);
      if (current?.bypassRequests?.includes(request) === true) await annotate(session, current, null);
    });
    return [];
  } catch (error) {
    const byHand = step({ kind: 'WithdrawBypass', namespace, statefulSet: name }, { lead: 'Run' });
    return text`The request could not be removed (${messageOf(error)}), and may apply to a later revision. ${byHand}`;
  }
}

async function annotate(
  { api }: Session,
  { namespace, name, resourceVersion }: CachedSet,
  value: string | null,
): Promise<void> {
  await api.patch(
    statefulSets,
    { namespace, name },
    { metadata: { resourceVersion, annotations: { [bypassKey]: value } } },
  );
}

/** The controller writes the status of a StatefulSet throughout a rollout. */
async function retryConflicts(attempt: () => Promise<void>): Promise<void> {
  for (let conflicts = 0; ; conflicts++) {
    try {
      return await attempt();
    } catch (error) {
      if (!(error instanceof KubeError) || error.status !== 409 || conflicts === maxConflicts) throw error;
    }
  }
}
