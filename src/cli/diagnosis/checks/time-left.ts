/** The status holds no countdown, which would cost a write each second. */
import { parseDuration } from '../../../api/duration.ts';
import type { MemberRow } from '../../../membership/status/status.ts';
import { formatDuration } from '../../../page/time.ts';
import { parseTime } from '../../../ports/wall-time.ts';
import { readTimeOf } from '../../kube/snapshot.ts';
import { found, merged } from '../findings.ts';
import type { DraftReport } from '../report.ts';
import type { Subject } from '../subject.ts';

/** Adds how long each member of a RaftCluster still waits for its removal. */
export function checkTimeLeft(diagnosis: DraftReport, { cluster, snapshot }: Subject): DraftReport {
  if (!cluster || cluster.spec.suspend || snapshot.pods.size === 0) return diagnosis;
  const delay = parseDuration(cluster.spec.removal.delay);
  const entries = (cluster.status.members ?? []).flatMap((row) => {
    const { id, name = id } = row;
    const left = describeTimeLeft(row, delay, readTimeOf(snapshot));
    return left === undefined ? [] : [[name, found('Remark', 'Settling', left, name)] as const];
  });
  return { ...diagnosis, findings: [...merged(entries), ...diagnosis.findings] };
}

function describeTimeLeft({ removableAt, silence, reason }: MemberRow, delay: number, now: number): string | undefined {
  const end = removableAt === undefined ? undefined : parseTime(removableAt);
  if (end !== undefined) return end > now ? `The wait ends in ${formatDuration(end - now)}.` : undefined;
  // A paused delay has no end, and its progress is stored rounded down.
  const left = silence && reason === 'Settling' ? delay - silence.seconds * 1000 : 0;
  return left > 0 ? `At most ${formatDuration(left)} of the removal delay remain.` : undefined;
}
