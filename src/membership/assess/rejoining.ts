import { sentences, text } from '../../api/advice/text.ts';
import { symptom } from '../model/explanation.ts';
import type { Explanation } from '../model/explanation.ts';
import { memberNameFor } from '../model/identity.ts';
import { podName } from '../model/observation.ts';
import type { PodOrdinal, SetFacts } from '../model/observation.ts';
import type { Rejoining, TemplateCannotJoin, TooFewLivePods } from '../model/symptoms.ts';
import type { Context } from '../state/context.ts';
import { pvcsOf } from '../views/volumes.ts';
import { ageOf, lastRemovalIn } from './storage.ts';

/** Why a desired pod has no running member. Undefined without a verified quorum, or if the store readmits removed members. */
export function rejoiningOf(
  { set: name, ordinal }: PodOrdinal,
  { facts, state, traits }: Pick<Context, 'facts' | 'state' | 'traits'>,
): Rejoining | undefined {
  const set = facts.sets.get(name);
  if (traits.rejoins || !state.committed || typeof set !== 'object') return undefined;
  const pod = podName(name, ordinal);
  const removal = lastRemovalIn(pod, facts);
  if (!removal) return { set, ordinal, cause: 'Unverified' };
  const [lostDisk, age] = [removal.lostDisk === true, ageOf(pvcsOf(set, pod), removal, facts)];
  return { set, ordinal, cause: lostDisk || age === 'newer' ? 'Joining' : 'OldData', removal: { lostDisk, age } };
}

type TemplateInputs = Pick<Context, 'facts' | 'settings' | 'raft' | 'traits'>;

/** Why this pod could not join with an empty volume, if known. */
export function templateProblem(set: SetFacts, ordinal: number, context: TemplateInputs): Explanation | undefined {
  const found = templateSymptom(set, ordinal, context) ?? tooFewLivePods(set, ordinal, context);
  return found && text`${symptom(found)}`;
}

export function templateSymptom(
  set: SetFacts,
  ordinal: number,
  context: TemplateInputs,
): TemplateCannotJoin | undefined {
  const { startup } = set;
  const { joining } = context.traits;
  if (!joining || !startup) return undefined;
  const about = { kind: 'TemplateCannotJoin', set, pod: podName(set.name, ordinal) } as const;
  const name = memberNameOf(set, ordinal, context);
  if (startup.kind === 'bootstraps' && (startup.only?.includes(name) ?? true))
    return { ...about, setting: joining.joinSetting, chartValues: startup.chartValues };
  if (startup.kind !== 'joinsFixedPeers' || !startup.peers) return undefined;
  const peers = [...new Set([...context.raft.configuration.map((member) => member.name), name])].toSorted();
  return peers.join() === startup.peers.toSorted().join()
    ? undefined
    : { ...about, setting: joining.peersSetting, peers };
}

/** Whether the start script keeps running while it cannot add its member. */
export function waitsForPeers({ startup }: SetFacts): boolean {
  return startup !== undefined && 'waitsForPeers' in startup;
}

/** Such a script counts pods instead of members, so it can wait although the store has quorum. */
export function tooFewLivePods(set: SetFacts, ordinal: number, context: TemplateInputs): TooFewLivePods | undefined {
  if (!waitsForPeers(set)) return undefined;
  const { configuration, live: liveIds } = context.raft;
  const members = Array.from({ length: set.replicas }, (_, index) => set.start + index).flatMap((each) =>
    configuration
      .filter(({ name }) => name === memberNameOf(set, each, context))
      .map(({ id }) => ({ ordinal: each, isLive: liveIds.has(id) })),
  );
  const live = members.filter((member) => member.isLive && member.ordinal !== ordinal).length;
  const replicas = 2 * live;
  if (set.replicas <= replicas) return undefined;
  const canScale =
    live > 0 && set.deletesClaims !== true && members.every((member) => member.ordinal < set.start + replicas);
  return { kind: 'TooFewLivePods', set, live, fewerReplicas: canScale ? replicas : undefined };
}

/** What must precede any advice to empty a volume or remove a member, if the pod template does not show the start-up. */
export function unknownStartup(
  { startup }: SetFacts,
  { traits: { joining } }: Pick<TemplateInputs, 'traits'>,
): string | undefined {
  if (!joining || startup) return undefined;
  return (
    'The pod template does not show how the pod starts. Delete nothing until you have checked that an empty pod joins the ' +
    `cluster (\`${joining.joinSetting}\`) instead of starting a second one.`
  );
}

/** The warning for a StatefulSet whose removed pods could not join again. */
export function scaleDownWarning(
  { name, replicas, startup }: SetFacts,
  { traits: { joining } }: Pick<TemplateInputs, 'traits'>,
): Explanation | undefined {
  if (!joining || replicas < 2 || (startup && startup.kind !== 'bootstraps')) return undefined;
  const state = startup
    ? `A scale-down of StatefulSet ${name} cannot be undone by scaling up:`
    : `A scale-down of StatefulSet ${name} may not be reversible: the pod template does not show how its pods start.`;
  const fix = { setting: joining.joinSetting, chartValues: startup?.chartValues };
  return sentences(
    state,
    symptom({ kind: 'ScaleDownOneWay', statefulSet: name, ...fix, isKnown: startup !== undefined }),
  );
}

export function memberNameOf(set: SetFacts, ordinal: number, { settings }: Pick<TemplateInputs, 'settings'>): string {
  const memberSet = settings.statefulSets.find((each) => each.set === set.name);
  return memberNameFor(String(memberSet?.template), { set: set.name, ordinal }, settings.namespace);
}
