import { memberIdOf } from '../../model/identity.ts';
import { podName } from '../../model/observation.ts';
import type { SetFacts } from '../../model/observation.ts';
import type { Context } from '../../state/context.ts';

type Scene = Pick<Context, 'facts' | 'settings' | 'judgement' | 'traits'>;

/** Why this pod could not join with an empty volume, and what to change in the pod template. Undefined: nothing is known to stop it. */
export function templateProblem(set: SetFacts, ordinal: number, scene: Scene): string | undefined {
  const { startup } = set;
  const { joining } = scene.traits;
  if (!joining || !startup) return undefined;
  const pod = podName(set.name, ordinal);
  const name = memberNameOf(set, ordinal, scene);
  if (startup.kind === 'bootstraps' && (startup.only?.includes(name) ?? true))
    return `With an empty volume, ${pod} would start a second cluster. ${edit(`\`${joining.joinSetting}\``, set)}`;
  if (startup.kind !== 'joinsFixedPeers' || !startup.peers) return undefined;
  const needed = [...new Set([...scene.judgement.configuration.map((member) => member.name), name])].toSorted();
  if (needed.join() === startup.peers.toSorted().join()) return undefined;
  const setting = `\`${joining.peersSetting}\` to exactly ${needed.join(', ')}`;
  return `${pod} can join only if its peer list matches the members. ${edit(setting, set)}`;
}

/** What must precede any advice to empty a volume or remove a member, if the pod template does not show the start-up. */
export function unknownStartup(
  { startup }: SetFacts,
  { traits: { joining } }: Pick<Scene, 'traits'>,
): string | undefined {
  if (!joining || startup) return undefined;
  return (
    'The pod template does not show how the pod starts. Delete nothing until you have checked that an empty pod joins the ' +
    `cluster (\`${joining.joinSetting}\`) instead of starting a second one.`
  );
}

/** A rolling update while a pod is down could cost quorum, or move leadership while a volume is lost. */
function edit(setting: string, { name, rolling }: SetFacts): string {
  const safely = rolling > 0 ? ', with updateStrategy OnDelete so that no live voter restarts' : '';
  return `First set ${setting} in the pod template of StatefulSet ${name}${safely}.`;
}

/** The warning for a StatefulSet whose removed pods could not join again. */
export function scaleDownWarning(
  { name, replicas, startup }: SetFacts,
  { traits: { joining } }: Pick<Scene, 'traits'>,
): string | undefined {
  if (!joining || replicas < 2) return undefined;
  if (!startup) {
    return (
      `A scale-down of StatefulSet ${name} may not be reversible: the pod template does not show how its pods start. Check ` +
      `that an empty pod joins the cluster (\`${joining.joinSetting}\`).`
    );
  }
  if (startup.kind !== 'bootstraps') return undefined;
  return (
    `A scale-down of StatefulSet ${name} cannot be undone by scaling up: its pods join again only after you set ` +
    `\`${joining.joinSetting}\` in the pod template.`
  );
}

export function memberNameOf(set: SetFacts, ordinal: number, { settings }: Pick<Scene, 'settings'>): string {
  const target = settings.targets.find((each) => each.set === set.name);
  return memberIdOf(String(target?.template), { set: set.name, ordinal }, settings.namespace);
}
