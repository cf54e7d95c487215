/** Sets each member's stored name and address beside the present ones of its pod. */
import { isIP } from 'node:net';

import type { StoreType } from '../../../api/stores.ts';
import { endpointOf } from '../../../stores/vault-api/read.ts';
import type { Pod } from '../../kube/snapshot.ts';
import type { PresentIdentity } from './present.ts';
import { identitySettings } from './settings.ts';

/** A member as the store, or else the status of its RaftCluster, lists it. */
export interface StoredIdentity {
  readonly id: string;
  readonly name: string;
  /** Empty if it is not shown. */
  readonly address: string;
  /** The pod that its name maps to. */
  readonly pod: string | undefined;
  /** The pod that responds as it. */
  readonly runsIn: string | undefined;
  /** The leader hears from it. */
  readonly isHeard: boolean;
}

export interface IdentityChange {
  readonly kind: 'name' | 'address';
  readonly member: StoredIdentity;
  readonly present: PresentIdentity;
  readonly before: string;
  readonly after: string;
}

/** `pods` are all that the store has. A member that is heard without responding in one of them runs elsewhere. */
export function compareIdentities(
  store: StoreType,
  members: readonly StoredIdentity[],
  pods: readonly PresentIdentity[],
): readonly IdentityChange[] {
  const local = members.filter(({ runsIn, isHeard }) => runsIn !== undefined || !isHeard);
  const paired = pods.flatMap((present) => renaming(store, local, present) ?? move(memberIn(present, local), present));
  // A random ID and an IP address name no pod, so those that are left over on both sides belong together.
  const orphans = local.filter(({ pod, runsIn }) => (pod ?? runsIn) === undefined);
  const strays = pods.filter(({ pod }) => members.every((each) => (each.runsIn ?? each.pod) !== pod.name));
  const isComplete = orphans.length === strays.length && strays.every(({ pod }) => pod.ready);
  return [...paired, ...(isComplete ? strays.flatMap((present, index) => move(orphans[index], present)) : [])];
}

function memberIn({ pod }: PresentIdentity, members: readonly StoredIdentity[]): StoredIdentity | undefined {
  return members.find(({ runsIn }) => runsIn === pod.name) ?? members.find((each) => each.pod === pod.name);
}

/** A store may know a silent member only by its ID. The usual old name is that of the pod. */
function renaming(
  store: StoreType,
  members: readonly StoredIdentity[],
  present: PresentIdentity,
): IdentityChange | undefined {
  const { idOf } = identitySettings[store];
  const { pod, name: after } = present;
  if (!idOf || after === undefined) return undefined;
  const member = members.find(
    ({ id, runsIn, pod: own }) =>
      runsIn === undefined && id !== idOf(after) && (own === pod.name || id === idOf(pod.name)),
  );
  return (
    member && { kind: 'name', member, present, before: member.id === idOf(pod.name) ? pod.name : member.name, after }
  );
}

function move(member: StoredIdentity | undefined, present: PresentIdentity): readonly IdentityChange[] {
  const [before, after] = [endpointIn(member?.address), endpointIn(present.address)];
  if (!member || !before || !after || !hasLeft(before, after, present.pod)) return [];
  return [{ kind: 'address', member, present, before: before.host, after: after.host }];
}

/** Any other difference may be an alias of the pod, or a member in another namespace or cluster. */
function hasLeft(before: URL, after: URL, pod: Pod): boolean {
  if (before.hostname === after.hostname) return false;
  const [[oldHost, oldService, ...oldRest], [host, service, ...rest]] = [
    before.hostname.split('.'),
    after.hostname.split('.'),
  ];
  const isOwnName = host === pod.name && service === pod.subdomain;
  if (isIP(bareHost(before)) !== 0) return bareHost(before) !== pod.ip && (isOwnName || bareHost(after) === pod.ip);
  return isOwnName && oldHost === host && oldService !== undefined && oldRest.join('.') === rest.join('.');
}

/** With `hostNetwork`, a recreated pod keeps the IP of its node. */
export function goesByPodIp({ pod, address }: PresentIdentity): boolean {
  const endpoint = endpointIn(address);
  return endpoint !== null && bareHost(endpoint) === pod.ip && pod.spec?.hostNetwork !== true;
}

function endpointIn(address = ''): URL | null {
  return endpointOf(address);
}

function bareHost({ hostname }: URL): string {
  return hostname.replaceAll(/[[\]]/g, '');
}
