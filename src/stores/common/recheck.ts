import type { View } from '../../membership/model/evidence.ts';
import { sha256 } from '../../ports/digest.ts';
import type { AdminNode, RecheckRequest, StoreDriver } from './driver.ts';

/** Returns each member's digest, the leader's first. Undefined for a member that is not clearly live. May throw. */
type ReadDigests = (request: RecheckRequest) => Promise<readonly (string | undefined)[]>;

/** The digest that a recheck must find again, from one view of each member, the leader's first. */
export function clusterDigest(views: readonly View[]): string {
  return sha256(views.map(digestOf).join('\n'));
}

/** Compares what `readDigests` finds with the digest of the last full poll. Any failure counts as a change. */
export function recheckWith(readDigests: ReadDigests): NonNullable<StoreDriver['recheck']> {
  return async (request) => {
    const digests = await readDigests(request).catch(() => []);
    return { kind: sha256(digests.join('\n')) === request.digest ? 'unchanged' : 'changed' };
  };
}

/** The driver's own digest, or else every part of the view that stays the same in a healthy cluster. */
export function digestOf(view: View): string {
  if (view.digest !== undefined) return view.digest;
  const { memberId, clusterName, version, alarms, role, leaderId, confirmed, forwarded } = view;
  const node = [memberId, clusterName, version, alarms, role, leaderId, confirmed, forwarded];
  // Names are left out, because the controller may have replaced them. They follow from the ID and the address.
  const members = view.configuration.map(({ id, suffrage, address }) => [id, suffrage, address]);
  const records = [[...view.records.keys()].toSorted(), [...(view.mayHoldUnpublished ?? [])]];
  return JSON.stringify([node, `${view.term} ${view.lastLogTerm}`, members, records]);
}

/** Milliseconds. With the time that a recheck may take, it stays below the limit for a live member. */
const maxLeaderContact = 1000;

/**
 * For stores that report hashicorp/raft's statistics. Those differ in every response, so each is decoded, and a
 * follower must have recent contact and hold everything that the leader had committed.
 */
export function digestsFromViews(read: StoreDriver['read']): ReadDigests {
  return async ({ leader, followers }) => {
    const first = await readView(read, leader);
    if (!first || !showsCommit(first)) return [];
    const others = await Promise.all(followers.map((node) => readView(read, node)));
    return [digestOf(first), ...others.map((view) => (view && isFollowing(view, first) ? digestOf(view) : undefined))];
  };
}

export async function readView(read: StoreDriver['read'], node: AdminNode): Promise<View | undefined> {
  const result = await read(node);
  return result.kind === 'view' ? result.view : undefined;
}

/** Either the leader has committed its whole log, or other voters can show that they hold an entry of its term. */
function showsCommit({ commitIndex, lastLogIndex, lastLogTerm, term, configuration }: View): boolean {
  const hasPeers = configuration.filter(({ suffrage }) => suffrage === 'Voter').length > 1;
  return lastLogTerm === term && (hasPeers || commitIndex === lastLogIndex);
}

function isFollowing({ leaderContact, lastLogIndex, lastLogTerm }: View, leader: View): boolean {
  const hasContact = leaderContact !== null && leaderContact <= maxLeaderContact;
  return hasContact && lastLogTerm === leader.term && lastLogIndex !== null && lastLogIndex >= leader.commitIndex;
}
