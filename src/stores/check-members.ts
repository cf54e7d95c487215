import type { Member } from '../membership/model/evidence.ts';
import { InvalidResponse } from './invalid-answer.ts';

/**
 * What hashicorp/raft lets into no configuration (`checkConfiguration`) says that `field` was misread, or is not the
 * store's. Throws `InvalidResponse`.
 */
export function checkMembers(members: readonly Member[], field: string): void {
  const fail = (problem: string): never => {
    throw new InvalidResponse(`${field} ${problem}`);
  };
  if (new Set(members.map(({ id }) => id)).size < members.length) fail('lists an ID twice');
  if (new Set(members.map(({ address }) => address)).size < members.length) fail('lists an address twice');
  if (!members.some(({ suffrage }) => suffrage === 'Voter')) fail('has no voter');
}
