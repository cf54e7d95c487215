import type { ReadFailure } from '../model/evidence.ts';
import { placeOf } from '../model/identity.ts';
import { podName } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';
import type { Judgement } from './judgement.ts';

/** Voters, by ID, whose pods give no view but say why. Such a pod cannot name its member, so this is for reporting only. */
export type SelfReported = Readonly<Record<'sealed' | 'removed' | 'leaderless', readonly string[]>>;

export function selfReported(
  { configuration }: Pick<Judgement, 'configuration'>,
  { newest }: Pick<Judgement, 'newest'>,
  settings: Settings,
): SelfReported {
  const reporting = (failure: ReadFailure) =>
    configuration.flatMap(({ id, name, suffrage }) => {
      const place = placeOf(name, settings);
      const result = place && newest.get(podName(place.set, place.ordinal))?.result;
      return suffrage === 'Voter' && result?.kind === 'failed' && result.failure === failure ? id : [];
    });
  return { sealed: reporting('sealed'), removed: reporting('removed'), leaderless: reporting('leaderless') };
}
