/** Members that have the name of a pod that is not here, and an address in a DNS zone that no pod here uses. */
import type { Member, Reading, View } from '../model/evidence.ts';
import { podOrdinalOf } from '../model/identity.ts';
import { isDesired } from '../model/observation.ts';
import type { Facts } from '../model/observation.ts';
import { hostOf } from '../model/peer-address.ts';
import type { Settings } from '../model/settings.ts';

/**
 * Renames such members to their host, so that they belong to no pod. Members of desired pods keep their names, because a
 * store that is about to span two clusters moves to external addresses one member at a time.
 */
export function withoutExternal(
  readings: readonly Reading[],
  facts: Pick<Facts, 'sets'>,
  settings: Settings,
): readonly Reading[] {
  const names = new Set<string>();
  for (const { result } of readings)
    if (result.kind === 'view') for (const { name } of result.view.configuration) names.add(name);
  const undesired = [...names].filter((name) => {
    const podOrdinal = podOrdinalOf(name, settings);
    return podOrdinal !== undefined && !isDesired(podOrdinal, facts);
  });
  if (undesired.length === 0) return readings;
  return readings.map((reading) => {
    const { result } = reading;
    if (result.kind !== 'view') return reading;
    const zones = localZones(result.view, facts, settings);
    const external = result.view.configuration.filter(
      (member) =>
        undesired.includes(member.name) && isOutside(zones, member, settings) && !respondsHere(member.id, readings),
    );
    if (external.length === 0) return reading;
    const configuration = result.view.configuration.map((member) =>
      external.includes(member) ? { ...member, name: hostOf(member.address) } : member,
    );
    return { ...reading, result: { ...result, view: { ...result.view, configuration } } };
  });
}

type Zone = string | undefined;

function localZones({ configuration }: View, facts: Pick<Facts, 'sets'>, settings: Settings): readonly Zone[] {
  return configuration
    .filter(({ name }) => isDesired(podOrdinalOf(name, settings), facts))
    .map(({ address }) => zoneOf(address, settings));
}

/** Without a desired pod, no zone is known to be local. */
function isOutside(zones: readonly Zone[], { address }: Member, settings: Settings): boolean {
  const zone = zoneOf(address, settings);
  return zone !== undefined && zones.length > 0 && !zones.includes(zone);
}

function respondsHere(id: string, readings: readonly Reading[]): boolean {
  return readings.some(({ result }) => result.kind === 'view' && result.view.memberId === id);
}

/** The DNS zone of an address. Undefined for an IP address, and for a name that only this Kubernetes cluster resolves. */
function zoneOf(address: string, { namespace }: Settings): Zone {
  const host = hostOf(address).toLowerCase();
  if (/^[\d.]*$|:/.test(host)) return undefined;
  const labels = host.split('.');
  const svc = labels.indexOf('svc', 2);
  if (svc === -1) return labels.length <= 2 || labels.slice(2).join('.') === namespace ? undefined : zoneIn(labels, 1);
  const domain = zoneIn(labels, svc + 1);
  if (domain === '' || domain === 'cluster.local') return undefined;
  // The Multi-Cluster Services API (KEP-1645) names a pod POD.CLUSTER.SERVICE.NAMESPACE.svc.clusterset.local.
  return svc === 4 ? `${labels[1]}.${domain}` : domain;
}

function zoneIn(labels: readonly string[], first: number): string {
  return labels.slice(first).join('.');
}
