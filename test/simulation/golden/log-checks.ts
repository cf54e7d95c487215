import { loggedRemovals } from './logged-removals.ts';
import type { Recording } from './recording.ts';

/** Nothing happens for this long at the end of a scenario, so nothing may be logged. Milliseconds. */
const idle = 60_000;

/** Where the log omits or contradicts what happened. */
export function logFaults(recording: Recording): readonly string[] {
  const { stage, log } = recording;
  const logged = loggedRemovals(recording);
  const { removals = [] } = stage.status;
  const sent = stage.sent.toSorted().join(', ');
  const members = logged
    .map(({ member }) => member)
    .toSorted()
    .join(', ');
  return [
    ...(sent === members ? [] : [`requests were sent for [${sent}], but logged for [${members}]`]),
    ...removals.flatMap((removal) => {
      const entry = logged.find(
        ({ member, startedAt }) => member === removal.member && startedAt === removal.startedAt,
      );
      // An operator that is killed right after the status write cannot log the result.
      if (!entry || (!entry.end && stage.world.operators.length > 1)) return [];
      const { result, finishedAt, evidence } = entry.end ?? {};
      if (result === removal.result && finishedAt === removal.finishedAt && evidence === removal.evidence) return [];
      return [`the status has ${JSON.stringify(removal)}, but the log has ${JSON.stringify(entry.end)}`];
    }),
    ...logged
      .filter(({ pass }) => !log.some(({ fields }) => fields['pass'] === pass && fields['reason'] !== undefined))
      .map(({ member, pass }) => `reconcile ${pass} sent a removal of ${member} and logged no reason`),
    ...log
      .filter(({ fields }) => fields['raftCluster'] !== undefined && fields['pass'] === undefined)
      .map(({ message }) => `logged outside a reconcile: ${message}`),
    ...log.filter(({ at }) => at > stage.world.now - idle).map(({ message }) => `logged while idle: ${message}`),
  ];
}
