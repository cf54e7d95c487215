import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { Reading } from '../model/evidence.ts';
import { proveCommit } from './commit-proof.ts';
import { wasShown } from './earlier-look.ts';
import { dissentOf } from './liveness.ts';

/**
 * Whether all who were asked are live members of the leader that the status tells of, by one answer each: then what moves on in
 * answers while nothing happens (logs, contact) makes no difference.
 */
export function areInStep(status: RaftClusterStatus, readings: readonly Reading[], now: number): boolean {
  const views = readings.flatMap(({ result, ...reading }) =>
    result.kind === 'view' ? [{ ...reading, view: result.view }] : [],
  );
  const leader = views.find(({ view }) => view.role === 'Leader');
  if (!leader || views.length < readings.length || !wasShown(status, leader)) return false;
  const reads = readings.filter(({ pod }) => pod === leader.pod);
  const isCommitted = proveCommit(reads, leader.view, true) !== undefined;
  return isCommitted && views.every((counted) => dissentOf(counted, leader.view, reads, now) === undefined);
}
