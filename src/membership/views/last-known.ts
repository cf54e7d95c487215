import { placeOf } from '../model/identity.ts';
import { knownMembers } from '../model/names.ts';
import { podName } from '../model/observation.ts';
import type { Facts } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';
import type { Judgement } from './judgement.ts';
import { quorum } from './quorum.ts';

/**
 * The voters of the last status, for when no member shows a configuration. An etcd member that restarts without quorum does
 * not respond at all. They may be outdated, so no action rests on them alone.
 */
export function lastKnownVoters(
  facts: Facts,
  settings: Settings,
): Pick<Judgement, 'configuration' | 'voters' | 'quorum' | 'gone'> {
  const configuration = knownMembers(facts, []);
  const voters = configuration.filter(({ suffrage }) => suffrage === 'Voter');
  const gone = voters.filter(({ name }) => {
    const place = placeOf(name, settings);
    return place !== undefined && facts.pods.get(podName(place.set, place.ordinal)) === 'absent';
  });
  return {
    configuration,
    voters: voters.map(({ id }) => id),
    quorum: quorum(voters.length),
    gone: new Set(gone.map(({ id }) => id)),
  };
}
