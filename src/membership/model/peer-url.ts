import type { Member } from './evidence.ts';
import { placeOf } from './identity.ts';
import { podName } from './observation.ts';
import type { Settings } from './settings.ts';

/** Under which the others will reach the member of a pod, as it follows from those of its set; undefined: it does not. */
export function peerUrlOf(
  pod: string,
  set: string,
  members: readonly Member[],
  settings: Settings,
): string | undefined {
  const ways = new Set(
    members.flatMap(({ name, peerUrl = '' }) => {
      const place = placeOf(name, settings);
      if (place?.set !== set) return [];
      const own = podName(place.set, place.ordinal);
      // The first label of its host is the pod's name: `http://etcd-0.etcd:2380`.
      const [, scheme = '', host, rest = ''] = /^(https?:\/\/)([^/.:]+)(.*)$/.exec(peerUrl) ?? [];
      return host === own ? `${scheme} ${rest}` : '';
    }),
  );
  const [way = ''] = ways;
  return ways.size === 1 && way !== '' ? way.replace(' ', pod) : undefined;
}
