import type { CopyFacts } from '../../membership/model/copies.ts';
import type { Reading } from '../../membership/model/evidence.ts';
import { processesToCompare } from '../../membership/state/copy-history.ts';
import type { Memory } from '../../membership/state/memory.ts';
import type { Clock } from '../../ports/clock.ts';
import type { AddressedPod, AdminAccess } from '../admin/admin-access.ts';

/** Milliseconds for one request, and for all requests together. */
const requestTimeout = 2000;
const totalTimeout = 5000;

interface CopyQuery {
  readonly access: AdminAccess;
  readonly memory: Memory;
  readonly signal: AbortSignal;
}

/** Compares the copies of the replica groups, if the core calls for it after these `readings`. At rest it sends no request. */
export async function readCopies(
  { access, memory, signal: stopping }: CopyQuery,
  readings: readonly Reading[],
  pods: readonly AddressedPod[],
  clock: Clock,
): Promise<CopyFacts | undefined> {
  const due = processesToCompare(readings, memory, clock.now().monotonic);
  if (!due) return undefined;
  const deadline = clock.deadline(totalTimeout * access.latencyFactor, stopping);
  const { signal } = deadline;
  const nodes = pods
    .filter(({ uid }) => due.has(uid))
    .map((pod) => access.readNode(pod, signal))
    .map((node) => ({ ...node, timeout: Math.min(node.timeout, requestTimeout) }));
  const comparison = await access.driver.compareCopies?.(nodes, (delay) => clock.sleep(delay, signal));
  deadline.done();
  return comparison && { processes: new Set(due.values()), comparison };
}
