/** Members with a random ID and an IP address. Only their pods can say which is which. */
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { Member, Reading, ReadResult, View } from '../model/evidence.ts';
import { podOfMember } from '../model/identity.ts';
import type { Settings } from '../model/settings.ts';
import { expectedName } from './responses.ts';

/**
 * Names each anonymous member after the first pod that responded as it, now or according to the status. The ID is stored on that
 * pod's volume, so the name never changes. An address proves less: a pod that inherits the IP of a member responds as that member.
 * Its response is therefore rejected, and so are those of several pods that claim a member without a name.
 */
export function withPodNames(
  readings: readonly Reading[],
  { members: rows = [] }: RaftClusterStatus,
  settings: Settings,
): readonly Reading[] {
  if (!readings.some(({ result }) => result.kind === 'view' && hasAnonymous(result.view))) return readings;
  const claims = readings.flatMap(({ pod, result }) =>
    result.kind === 'view' && result.view.isAnonymous === true ? { pod, id: result.view.memberId } : [],
  );
  const pods = new Map<string, string | undefined>();
  for (const { id, pod } of claims) pods.set(id, pods.has(id) && pods.get(id) !== pod ? undefined : pod);
  for (const { id, name = id } of rows) pods.set(id, podOfMember(name, settings) ?? pods.get(id));
  const nameOf = (id: string): string => expectedName(pods.get(id) ?? '', settings) ?? id;
  return readings.map((reading) => {
    const { pod, result } = reading;
    if (result.kind !== 'view') return reading;
    const { isAnonymous, memberId } = result.view;
    const owner = pods.get(memberId);
    if (isAnonymous === true && owner !== pod) return { ...reading, result: contested(memberId, owner) };
    return { ...reading, result: { ...result, view: renamed(result.view, nameOf) } };
  });
}

/** Whether no pod has responded as this anonymous member, so that it could belong to any. */
export function hasUnknownPod({ id, name, isAnonymous }: Member): boolean {
  return isAnonymous === true && name === id;
}

function hasAnonymous({ isAnonymous, configuration }: View): boolean {
  return isAnonymous === true || configuration.some((member) => member.isAnonymous === true);
}

function renamed(view: View, nameOf: (id: string) => string): View {
  const { isAnonymous, memberId, leaderId, leaderName, configuration } = view;
  return {
    ...view,
    ...(isAnonymous === true && { name: nameOf(memberId) }),
    ...(leaderId !== null && leaderName === leaderId && { leaderName: nameOf(leaderId) }),
    configuration: configuration.map((member) =>
      member.isAnonymous === true ? { ...member, name: nameOf(member.id) } : member,
    ),
  };
}

function contested(id: string, owner: string | undefined): ReadResult {
  const state = owner === undefined ? 'another pod claims too' : `belongs to pod ${owner}`;
  return {
    kind: 'failed',
    failure: 'invalid',
    message:
      `The pod responds as member ${id}, which ${state}. It probably has the former IP address of that member ` +
      '(docs/stores/vault.md#members-with-ip-addresses)',
  };
}
