import { memberIdOf } from '../model/identity.ts';
import { speakerOf } from '../model/names.ts';
import { podName } from '../model/observation.ts';
import type { Facts } from '../model/observation.ts';
import type { MemberSet, Settings } from '../model/settings.ts';
import { ordinalIn } from './answers.ts';
import type { Judgement } from './judgement.ts';
import type { CountedView } from './leadership.ts';
import { problem } from './no-leader.ts';
import type { Problem } from './no-leader.ts';

/**
 * Terms only grow, and each has one leader at most. So one in an earlier term than was known, or in that term in another pod,
 * leads another history: a restored backup, or a cluster that some pods have founded anew, while the data is with those that
 * do not answer. It counts once nobody is left who could hold the other one: every pod that exists or is wanted is a live
 * member.
 */
export function lostHistory(
  facts: Facts,
  settings: Settings,
  judgement: Judgement,
  { view, podUid }: CountedView,
): Problem | undefined {
  const { term, leaderPodUid = podUid } = facts.cluster.status;
  const known = BigInt(term ?? 0);
  const isOther = view.term < known || (view.term === known && podUid !== leaderPodUid);
  if (view.term === 0n || !isOther) return undefined;
  const outside = outsider(facts, settings, judgement);
  if (outside === undefined) return undefined;
  const before =
    view.term < known ? `the cluster already reached term ${known}` : 'another pod was already the leader in that term';
  const message =
    `${speakerOf(view)} is the leader in term ${view.term}, but ${before}. Its data is outdated or from another ` +
    `cluster. The operator accepts this leader once every pod is a live member, and ${outside} is not.`;
  return problem('ViewsDisagree', message);
}

/** The first pod that exists or is wanted, and whose member is not live: it may hold another history. */
export function outsider(
  facts: Facts,
  { targets, namespace }: Settings,
  { live, configuration }: Judgement,
): string | undefined {
  const names = new Set(configuration.filter(({ id }) => live.has(id)).map(({ name }) => name));
  return targets
    .map((target) => firstOutside(target, facts, (name) => names.has(name), namespace))
    .find((pod) => pod !== undefined);
}

/** The same of one set. */
function firstOutside(
  { set, template }: MemberSet,
  { sets, pods }: Facts,
  isLive: (name: string) => boolean,
  namespace: string,
): string | undefined {
  const isOutside = (ordinal: number) => !isLive(memberIdOf(template, { set, ordinal }, namespace));
  const outside = [...pods].flatMap(([pod, found]) => {
    const ordinal = found === 'absent' ? undefined : ordinalIn(set, pod);
    return ordinal !== undefined && isOutside(ordinal) ? ordinal : [];
  });
  const known = sets.get(set);
  if (typeof known === 'object') {
    const end = known.start + known.replicas;
    // However many are wanted, it ends with the first that is not live.
    let ordinal = known.start;
    while (ordinal < end && !isOutside(ordinal)) ordinal++;
    if (ordinal < end) outside.push(ordinal);
  }
  return outside.length === 0 ? undefined : podName(set, Math.min(...outside));
}
