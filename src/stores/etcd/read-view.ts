import type { View } from '../../membership/model/evidence.ts';
import type { AdminNode } from '../driver.ts';
import { excerpt } from '../excerpt.ts';
import { decodeMembers, decodeStatus, type MemberListResponse, type StatusResponse } from './answers.ts';
import { query } from './ask.ts';
import { readPeers } from './peers.ts';
import { errorKindOf } from './refusal.ts';
import { readRecordsAt, type Records } from '../read-records.ts';
import { StatusError } from '../refused.ts';
import { requestTo } from '../request.ts';
import { checkResponder, isSameTerm, toView } from './view.ts';

/** An election may come between two answers, and seldom another one. */
const maxAttempts = 3;
/** Some 200 kB, more with many clients. */
const maxMetricsBytes = 8_388_608;

/**
 * Asks one member for its status, then for the list of members: by a linearizable read, which proves a quorum, or without
 * one as the member itself knows it. Throws `StatusError`, `UnsupportedVersion`, `InvalidAnswer` or `HttpError`.
 */
export async function readView(node: AdminNode, withLiveness: boolean): Promise<View> {
  for (let attempt = 1; ; attempt++) {
    const status = decodeStatus(await query(node, { path: '/v3/maintenance/status', body: {} }));
    checkVersion(status);
    // It refuses to list the members.
    if (status.isLearner) return toView({ status, members: [], isConfirmed: false });
    const { response, isLinearizable } = await listMembers(node, status);
    checkResponder(status, response);
    const isStable = isSameTerm(status, response);
    if (!isStable && attempt < maxAttempts) continue;
    // Only what the leader hears counts, and metrics are large.
    const needsMetrics = withLiveness && status.leader === status.header.member_id;
    const view = toView({ status, members: response.members, isConfirmed: isLinearizable && isStable });
    return needsMetrics ? { ...view, ...(await readRecords(node, response)) } : view;
  }
}

export class UnsupportedVersion extends Error {
  override readonly name = 'UnsupportedVersion';
}

/** 3.4 takes no notice of `linearizable`: it would seem to have proven what it has not. */
function checkVersion({ version }: StatusResponse): void {
  const [, major, minor] = /^(\d{1,4})\.(\d{1,4})\./.exec(version) ?? [];
  const isOld = Number(major) < 3 || (Number(major) === 3 && Number(minor) < 5);
  if (major === undefined || isOld)
    throw new UnsupportedVersion(`etcd ${excerpt(version)} is not supported. Upgrade to 3.5 or newer`);
}

async function listMembers(
  node: AdminNode,
  { leader }: StatusResponse,
): Promise<{ readonly response: MemberListResponse; readonly isLinearizable: boolean }> {
  const path = '/v3/cluster/member/list';
  if (leader !== undefined) {
    try {
      const call = { path, body: { linearizable: true }, deadline: node.timeout / 2, requireLeader: true };
      return { response: decodeMembers(await query(node, call)), isLinearizable: true };
    } catch (error) {
      if (!isQuorumError(error)) throw error;
    }
  }
  return { response: decodeMembers(await query(node, { path, body: {} })), isLinearizable: false };
}

function isQuorumError(error: unknown): boolean {
  return error instanceof StatusError && ['unavailable', 'timeout'].includes(errorKindOf(error.response));
}

function readRecords(node: AdminNode, { header, members }: MemberListResponse): Promise<Records> {
  const path = '/metrics';
  const response = node.http.send(requestTo(node, { method: 'GET', path, maxBytes: maxMetricsBytes }));
  const ids = members.map(({ ID }) => ID);
  return readRecordsAt(path, response, (body) => readPeers(new TextDecoder().decode(body), header.member_id, ids));
}
