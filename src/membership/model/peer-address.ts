import type { Member, ReadResult, View } from './evidence.ts';
import { memberNameFor, podInAddress, podOrdinalOf, podOrdinalsOf } from './identity.ts';
import { podName } from './observation.ts';
import type { Settings } from './settings.ts';

/** The response of `pod`, with each member's name corrected by its peer address. */
export function matchByAddress(result: ReadResult, pod: string, settings: Settings): ReadResult {
  if (result.kind !== 'view') return result;
  const own = result.view.configuration.find(({ id }) => id === result.view.memberId);
  if (!own) return result;
  const view = withoutForeign(withLocal(result.view, own, pod, settings), own, settings);
  return view === result.view ? result : { ...result, view };
}

/**
 * Renames members that are named after something else, such as their node or StatefulSet, to what the template gives for the
 * pod in their peer address.
 *
 * Another namespace or Kubernetes cluster may have pods of the same names, so an address counts only in the domain that `pod`
 * uses for itself. A name that is derived from the pod's name is left to the template.
 */
function withLocal(view: View, own: Member, pod: string, settings: Settings): View {
  const isUnmatched = ({ name }: Member): boolean => podOrdinalsOf(name, settings).length === 0;
  if (!view.configuration.some(isUnmatched)) return view;
  const home = locate(own, settings);
  if (home?.pod !== pod) return view;
  const renamed = (member: Member): Member => {
    const found = isUnmatched(member) ? locate(member, settings) : undefined;
    const isHere = found?.domains.some((domain) => home.domains.includes(domain));
    return found && isHere === true && !member.name.includes(found.pod) ? { ...member, name: found.name } : member;
  };
  return { ...view, name: renamed(own).name, configuration: view.configuration.map(renamed) };
}

/** Renames a member that has a local pod's name, but lives in another namespace or Kubernetes cluster, to its host. */
function withoutForeign(view: View, { address: home }: Member, settings: Settings): View {
  const isForeign = ({ name, address }: Member): boolean =>
    isForeignAddress(address, home, settings) && podOrdinalsOf(name, settings).length > 0;
  if (!view.configuration.some(isForeign)) return view;
  const renamed = (member: Member): Member =>
    isForeign(member) ? { ...member, name: hostOf(member.address) } : member;
  return { ...view, configuration: view.configuration.map(renamed) };
}

/** The pod of the spec that an address names. Its domain comes twice, since each StatefulSet may have its own Service. */
function locate({ address }: Member, { statefulSets, namespace }: Settings) {
  const [, pod = '', set = '', ordinal, service = '', rest] = podAddress.exec(address) ?? [];
  const memberSet = statefulSets.find((each) => each.set === set);
  if (!memberSet) return undefined;
  const name = memberNameFor(memberSet.template, { set, ordinal: Number(ordinal) }, namespace);
  return { pod, name, domains: [service + rest, service.replace(set, '{statefulSet}') + rest] };
}

const podAddress = /^(([^.:]+)-(0|[1-9]\d{0,8}))(\.[^.:]+)?((?:\.[^.:]+)*)\.?(?::\d+)?$/;

/** Where a Kubernetes DNS name points. A part that the name leaves out is undefined. */
interface Scope {
  readonly namespace?: string | undefined;
  readonly clusterDomain?: string | undefined;
}

/**
 * Whether a peer address points into another namespace or Kubernetes cluster. `home` is the address of a local pod: whatever
 * that names is local too, which covers virtual clusters and DNS zones outside Kubernetes.
 */
function isForeignAddress(address: string, home: string, settings: Settings): boolean {
  // Nearly always the domains are equal, and every poll compares all members of every response.
  if (domainOf(address) === domainOf(home)) return false;
  const [peer, own] = [scopeOf(address, settings), scopeOf(home, settings)];
  if (![undefined, settings.namespace, own.namespace].includes(peer.namespace)) return true;
  return (
    own.clusterDomain !== undefined && ![undefined, 'cluster.local', own.clusterDomain].includes(peer.clusterDomain)
  );
}

/** The DNS name in an address, without its port or a trailing dot. */
export function hostOf(address: string): string {
  return address.replace(/\.?(?::\d+)?$/, '');
}

function domainOf(address: string): string {
  return address.slice(address.indexOf('.') + 1);
}

/** Reads `[POD.]SERVICE.NAMESPACE.svc[.DOMAIN]`, and `POD.SERVICE.NAMESPACE` if POD is named like a local pod. */
function scopeOf(address: string, settings: Settings): Scope {
  const labels = hostOf(address).toLowerCase().split('.');
  const svc = labels.indexOf('svc', 2);
  if (svc === -1)
    return { namespace: labels.length === 3 && podInAddress({ address }, settings) ? labels[2] : undefined };
  return { namespace: labels[svc - 1], clusterDomain: labels.slice(svc + 1).join('.') || undefined };
}

/** The peer URL for a pod's new member, if the other members of its StatefulSet follow a single pattern. */
export function peerUrlOf(
  pod: string,
  set: string,
  members: readonly Member[],
  settings: Settings,
): string | undefined {
  const ways = new Set(
    members.flatMap(({ name, peerUrl = '' }) => {
      const podOrdinal = podOrdinalOf(name, settings);
      if (podOrdinal?.set !== set) return [];
      const own = podName(podOrdinal.set, podOrdinal.ordinal);
      // The first label of its host is the pod's name: `http://etcd-0.etcd:2380`.
      const [, scheme = '', host, rest = ''] = /^(https?:\/\/)([^/.:]+)(.*)$/.exec(peerUrl) ?? [];
      return host === own ? `${scheme} ${rest}` : '';
    }),
  );
  const [way = ''] = ways;
  return ways.size === 1 && way !== '' ? way.replace(' ', pod) : undefined;
}
