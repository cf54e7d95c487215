import { requestCommand } from '../../api/request.ts';
import { longestLockout, longestLoginPause } from '../model/lockout.ts';
import { placeOf } from '../model/identity.ts';
import type { Judgement } from '../views/judgement.ts';
import { inRange, isWanted } from '../model/observation.ts';
import type { Facts, Place } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';
import { labelIn, nameOf } from '../model/names.ts';
import { attendance } from '../views/attendance.ts';

/** Of credentials that are of no use: when corrected ones are noticed, and how at once. */
export function lockoutAdvice({ cluster }: Facts, settings: Settings): string {
  const retry = settings.logsIn
    ? `The operator retries the login within ${(longestLoginPause + longestLockout(settings)) / 1000}s. To retry now`
    : `The operator re-reads the Secrets within ${longestLockout(settings) / 1000}s. To re-read them now`;
  return `${retry}, run: ${requestCommand(cluster, settings.namespace)}`;
}

/**
 * What a person can do about a lost quorum (removal rule §5): how many voters must come back and, only if scaling up
 * would bring back enough of them, the commands that do; otherwise whose pods are wanted and yet missing.
 */
export function quorumLostAdvice(facts: Facts, settings: Settings, judgement: Judgement): string {
  const { voters, quorum, gone, configuration, missing, sealed } = attendance(facts, settings, judgement);
  const placeOfMember = (id: string) => placeOf(nameOf(id, configuration), settings);
  const needed = quorum - (voters.length - missing.length);
  const unwanted = [...gone].flatMap((id) => stepFor(placeOfMember(id), facts) ?? []);
  const must = `At least ${needed} of them must come back`;
  if (sealed.length >= needed) return `${must}. Unseal the sealed pods.`;
  if (unwanted.length < needed) {
    const wanted = missing
      .filter((id) => isWanted(placeOfMember(id), facts))
      .map((id) => labelIn(configuration, id))
      .toSorted();
    return wanted.length > 0 ? `${must}. Check the pods of ${wanted.join(', ')}.` : `${must}.`;
  }
  const sizes = Map.groupBy(unwanted, ({ set }) => set);
  const commands = [...sizes].map(([set, steps]) => {
    const replicas = Math.max(...steps.map((step) => step.replicas));
    return `kubectl scale statefulset/${set} -n ${settings.namespace} --replicas=${replicas}`;
  });
  return `${must}. To restore their pods, run: ${commands.join('; ')}`;
}

/** How large its set must be for the pod to return; `undefined`: no size would do, or it is wanted already. */
function stepFor(place: Place | undefined, facts: Facts) {
  const set = place && facts.sets.get(place.set);
  if (!place || set === undefined || set === 'absent' || set.deleting) return undefined;
  if (inRange(set, place.ordinal) || place.ordinal < set.start) return undefined;
  return { set: set.name, replicas: place.ordinal - set.start + 1 };
}
