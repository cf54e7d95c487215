import type { Member } from '../../membership/model/evidence.ts';
import { InvalidResponse } from '../invalid-answer.ts';
import type { RaftServer } from '../vault-api/answers.ts';
import { toMembers } from '../vault-api/members.ts';

export interface Listing {
  readonly members: readonly Member[];
  /** The node that served the request. Vault marks it as `leader` without checking that it leads. */
  readonly responder: Member;
}

/** Throws `InvalidResponse`. */
export function toListing(servers: readonly RaftServer[]): Listing {
  const members = toMembers(servers);
  const [responder, another] = members.filter(({ id }) =>
    servers.some(({ node_id, leader }) => leader && node_id === id),
  );
  if (!responder || another) throw new InvalidResponse('servers does not mark exactly one active node');
  return { members, responder };
}
