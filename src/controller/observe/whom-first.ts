import type { ReadResult } from '../../membership/model/evidence.ts';
import { nameOf } from '../../membership/model/names.ts';
import type { Settings } from '../../membership/model/settings.ts';
import { expectedName } from '../../membership/views/answers.ts';
import type { AddressedPod } from '../admin/admin-access.ts';
import type { ReadableCluster } from './facts.ts';

/** The pod that led last by what the status tells; where that is none of these, one that may know who leads. */
export function whomFirst(
  pods: readonly AddressedPod[],
  { status: { leader, leaderPodUid } }: ReadableCluster,
  settings: Settings,
): string | undefined {
  const last = pods.find(({ uid }) => uid === leaderPodUid)?.name ?? podOf(leader, pods, settings);
  return last ?? pods.find(({ ready, terminating }) => ready && !terminating)?.name;
}

/** The pod that leads by what another one says. */
export function leaderIn(result: ReadResult, pods: readonly AddressedPod[], settings: Settings): string | undefined {
  if (result.kind !== 'view' || result.view.role === 'Leader') return undefined;
  const { leaderId, leaderName, configuration } = result.view;
  return podOf(leaderId === null ? undefined : (leaderName ?? nameOf(leaderId, configuration)), pods, settings);
}

/** Whose member has this name. */
function podOf(member: string | undefined, pods: readonly AddressedPod[], settings: Settings): string | undefined {
  if (member === undefined) return undefined;
  return pods.find(({ name }) => expectedName(name, settings) === member)?.name;
}
