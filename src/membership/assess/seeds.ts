import { text } from '../../api/advice/text.ts';
import { symptom } from '../model/explanation.ts';
import type { Explanation } from '../model/explanation.ts';
import { memberOfPod } from '../model/identity.ts';
import type { Context } from '../state/context.ts';
import { knownSet } from './min-safe-replicas.ts';

/**
 * Why the pod cannot join once it has left. A follower of Arc leaves when it stops, and then contacts every seed but itself
 * (`discoverPeers` in Arc). A leader stays a member.
 */
export function describeMissingSeed(set: string, pod: string, context: Context): Explanation | undefined {
  const { facts, settings, state, raft } = context;
  const seed = ownOnlySeed(set, pod, facts);
  if (seed === undefined) return undefined;
  const leader = raft.configuration.find(({ id }) => id === state.leader?.view.memberId);
  if (!leader || state.leader?.pod === pod) return undefined;
  const second = leader.address.replace(/:\d+$/, '') + seed.replace(/^[^:]*/, '');
  const found = memberOfPod(pod, raft.configuration, settings)
    ? symptom({ kind: 'OnlySeedFollows', pod, leader: String(state.leader?.pod) })
    : symptom({ kind: 'OnlySeedLeft', statefulSet: set, seeds: [seed, second] });
  return text`${describeOnlySeed(pod)} ${found}`;
}

/** The address of the pod, if its StatefulSet has no other seed. */
export function ownOnlySeed(set: string, pod: string, facts: Context['facts']): string | undefined {
  const seeds = knownSet({ set }, facts)?.seeds ?? [];
  return seeds.every((each) => each.split(/[.:]/)[0] === pod) ? seeds[0] : undefined;
}

export function describeOnlySeed(pod: string): string {
  return `Pod ${pod} is its own only seed, so it cannot rejoin while another pod leads.`;
}
