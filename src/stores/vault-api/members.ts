import type { Member } from '../../membership/model/evidence.ts';
import { checkMembers } from '../check-members.ts';
import { firstLabel } from '../first-label.ts';
import type { RaftServer } from './answers.ts';

/** Both charts default to random node IDs, so the address names the pod. Throws `InvalidAnswer`. */
export function toMembers(servers: readonly RaftServer[]): readonly Member[] {
  const members = servers.map(({ node_id, address, voter }): Member => ({
    id: node_id,
    name: firstLabel(address) || node_id,
    suffrage: voter ? 'Voter' : 'Nonvoter',
    address,
  }));
  checkMembers(members, 'servers');
  return members;
}

/** The servers use only the host and port of an address, whatever its scheme. */
export function endpointOf(address: string): URL | null {
  return URL.parse(`https://${address.replace(/^\w+:\/\//, '')}`);
}
