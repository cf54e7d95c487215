import type { Member } from '../membership/model/evidence.ts';
import { InvalidAnswer } from './invalid-answer.ts';

/**
 * What hashicorp/raft lets into no configuration (`checkConfiguration`) says that `where` was misread, or is not the
 * store's. Throws `InvalidAnswer`.
 */
export function checkMembers(members: readonly Member[], where: string): void {
  const refuse = (why: string): never => {
    throw new InvalidAnswer(`${where} ${why}`);
  };
  if (new Set(members.map(({ id }) => id)).size < members.length) refuse('lists an ID twice');
  if (new Set(members.map(({ address }) => address)).size < members.length) refuse('lists an address twice');
  if (!members.some(({ suffrage }) => suffrage === 'Voter')) refuse('has no voter');
}
