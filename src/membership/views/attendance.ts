import type { ReadFailure } from '../model/evidence.ts';
import { placeOf } from '../model/identity.ts';
import { podName } from '../model/observation.ts';
import type { Facts } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';
import type { Judgement } from './judgement.ts';
import { lastKnownVoters } from './last-known.ts';

/** What is known of each voter, by ID, while no node leads. No action rests on this alone. */
export interface Attendance extends Pick<Judgement, 'configuration' | 'voters' | 'quorum' | 'gone'> {
  /** A member shows the configuration. Otherwise the voters are the last known ones. */
  readonly isShown: boolean;
  readonly sealed: readonly string[];
  readonly removed: readonly string[];
  readonly responding: readonly string[];
  /** Responding voters that report that they have no leader. */
  readonly withoutLeader: readonly string[];
  /** The voters that would have to come back. */
  readonly missing: readonly string[];
}

export function attendance(facts: Facts, settings: Settings, judgement: Judgement): Attendance {
  const isShown = judgement.voters.length > 0;
  const { configuration, voters, quorum, gone } = isShown ? judgement : lastKnownVoters(facts, settings);
  // Such a pod cannot name its member, so it stands for the voter with its name.
  const reporting = (failure: ReadFailure) =>
    configuration.flatMap(({ id, name }) => {
      const place = placeOf(name, settings);
      const result = place && judgement.newest.get(podName(place.set, place.ordinal))?.result;
      return voters.includes(id) && result?.kind === 'failed' && result.failure === failure ? id : [];
    });
  const [sealed, removed, leaderless] = [reporting('sealed'), reporting('removed'), reporting('leaderless')];
  const views = judgement.views.map(({ view }) => view).filter(({ memberId }) => voters.includes(memberId));
  const responding = [...views.map(({ memberId }) => memberId), ...leaderless];
  const unled = isShown ? views.filter(({ leaderId }) => leaderId === null).map(({ memberId }) => memberId) : [];
  const withoutLeader = [...unled, ...leaderless];
  // If nobody reports on the cluster, silence may only mean that the operator cannot reach the pods.
  const missing =
    isShown || leaderless.length > 0
      ? voters.filter((id) => !responding.includes(id))
      : [...gone, ...sealed, ...removed];
  return { configuration, voters, quorum, gone, isShown, sealed, removed, responding, withoutLeader, missing };
}
