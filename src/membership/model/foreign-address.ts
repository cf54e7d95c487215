import { podInAddress } from './identity.ts';
import type { Settings } from './settings.ts';

/** Where a Kubernetes DNS name points. A part that the name leaves out is undefined. */
interface Scope {
  readonly namespace?: string | undefined;
  readonly clusterDomain?: string | undefined;
}

/**
 * Whether a peer address points into another namespace or Kubernetes cluster. `home` is the address of a local pod: whatever
 * that names is local too, which covers virtual clusters and DNS zones outside Kubernetes.
 */
export function isForeignAddress(address: string, home: string, settings: Settings): boolean {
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
