import type { View } from '../../membership/model/evidence.ts';
import type { AdminNode } from '../driver.ts';
import { excerpt } from '../excerpt.ts';
import { decodeMembers, decodeStatus, type MembersAnswer, type StatusAnswer } from './answers.ts';
import { ask } from './ask.ts';
import { readPeers } from './peers.ts';
import { meaningOf } from './refusal.ts';
import { readRecordsAt, type Records } from '../read-records.ts';
import { Refused } from '../refused.ts';
import { requestTo } from '../request.ts';
import { checkSender, isOneTerm, toView } from './view.ts';

/** An election may come between two answers, and seldom another one. */
const mostTries = 3;
/** Some 200 kB, more with many clients. */
const largestMetrics = 8_388_608;

/**
 * Asks one member for its status, then for the list of members: by a linearizable read, which proves a quorum, or without
 * one as the member itself knows it. Throws `Refused`, `TooOld`, `InvalidAnswer` or `HttpError`.
 */
export async function readView(node: AdminNode, closely: boolean): Promise<View> {
  for (let tries = 1; ; tries++) {
    const status = decodeStatus(await ask(node, { path: '/v3/maintenance/status', body: {} }));
    checkVersion(status);
    // It refuses to list the members.
    if (status.isLearner) return toView({ status, members: [], isConfirmed: false });
    const { answer, isLinearizable } = await listMembers(node, status);
    checkSender(status, answer);
    const isSettled = isOneTerm(status, answer);
    if (!isSettled && tries < mostTries) continue;
    // Only what the leader hears counts, and metrics are large.
    const isWorthIt = closely && status.leader === status.header.member_id;
    const view = toView({ status, members: answer.members, isConfirmed: isLinearizable && isSettled });
    return isWorthIt ? { ...view, ...(await readRecords(node, answer)) } : view;
  }
}

export class TooOld extends Error {
  override readonly name = 'TooOld';
}

/** 3.4 takes no notice of `linearizable`: it would seem to have proven what it has not. */
function checkVersion({ version }: StatusAnswer): void {
  const [, major, minor] = /^(\d{1,4})\.(\d{1,4})\./.exec(version) ?? [];
  const isOld = Number(major) < 3 || (Number(major) === 3 && Number(minor) < 5);
  if (major === undefined || isOld)
    throw new TooOld(`etcd ${excerpt(version)} is not supported. Upgrade to 3.5 or newer`);
}

async function listMembers(
  node: AdminNode,
  { leader }: StatusAnswer,
): Promise<{ readonly answer: MembersAnswer; readonly isLinearizable: boolean }> {
  const path = '/v3/cluster/member/list';
  if (leader !== undefined) {
    try {
      const call = { path, body: { linearizable: true }, deadline: node.timeout / 2, wantsLeader: true };
      return { answer: decodeMembers(await ask(node, call)), isLinearizable: true };
    } catch (error) {
      if (!isWithoutQuorum(error)) throw error;
    }
  }
  return { answer: decodeMembers(await ask(node, { path, body: {} })), isLinearizable: false };
}

function isWithoutQuorum(error: unknown): boolean {
  return error instanceof Refused && ['unavailable', 'timeout'].includes(meaningOf(error.answer));
}

function readRecords(node: AdminNode, { header, members }: MembersAnswer): Promise<Records> {
  const path = '/metrics';
  const response = node.http.send(requestTo(node, { method: 'GET', path, maxBytes: largestMetrics }));
  const ids = members.map(({ ID }) => ID);
  return readRecordsAt(path, response, (body) => readPeers(new TextDecoder().decode(body), header.member_id, ids));
}
