/** Which line of a log explains its pod, given what Kubernetes says about the peers. */
import type { StoreType } from '../../../api/stores.ts';
import { matchesIn } from '../../../stores/common/log.ts';
import type { LogCause, LogFormat, Run } from '../../../stores/common/log.ts';
import { etcdLog } from '../../../stores/etcd/log.ts';
import { natsLog } from '../../../stores/nats/log.ts';
import { vaultLog } from '../../../stores/vault/log.ts';
import { weaviateLog } from '../../../stores/weaviate/log.ts';

/** Only for the stores whose errors were recorded from real servers (test/stores/logs). */
export const logFormats: Readonly<Partial<Record<StoreType, LogFormat>>> = {
  Etcd: etcdLog,
  Nats: natsLog,
  Vault: vaultLog,
  Weaviate: weaviateLog,
};

/** The limits of one request. A Go panic or a usage text takes up to 130 lines after the error. */
export const tail = { tailLines: 200, limitBytes: 512 * 1024, timeout: 5000 };

export interface Surroundings {
  readonly namespace: string;
  /** Its members follow a leader, wherever that runs. */
  readonly hasLeader: boolean;
  /** The desired pods of the store. */
  readonly pods: readonly LoggedPeer[];
  /** The pods that have a member in the store's configuration. None is known without a leader. */
  readonly listed: readonly string[];
}

export interface LoggedPeer {
  readonly name: string;
  readonly ip: string | undefined;
  /** When the store's container started, in wall time. Undefined unless it runs. */
  readonly runsSince: number | undefined;
}

export interface LoggedCause {
  readonly cause: LogCause;
  readonly quotation: string;
  /** The pod that cannot be reached, if the line names one. */
  readonly peer?: string | undefined;
}

/** Milliseconds. Until then, DNS caches can still have the old address of a new pod, or none. */
const settling = 45_000;

/** The most specific first. */
export function loggedCauses(pod: string, run: Run, format: LogFormat, around: Surroundings): readonly LoggedCause[] {
  const matches = matchesIn(run, format).map((match) => ({ ...match, ...locate(match.peer, around) }));
  // A store may span namespaces. A copy has neither a leader nor a peer in its own.
  const mayBeCopy =
    !around.hasLeader && matches.every(({ named, isElsewhere }) => isElsewhere || !named || named.name === pod);
  return matches.flatMap(({ cause, quotation, peer, time, named, isElsewhere }): LoggedCause | [] => {
    if (isElsewhere) return named && mayBeCopy ? { cause: 'OtherNamespace', quotation } : [];
    if (cause === 'OtherNamespace') return [];
    // A new pod is refused with the same error while another voter is down.
    if (cause === 'MemberStillListed' && !around.listed.includes(pod)) return [];
    if (cause !== 'PeerUnreachable' && cause !== 'PeerUnresolved') return { cause, quotation };
    // A peer that is down or gone cannot be reached, whatever the network does.
    const peers = around.pods.filter((each) => each.name !== pod && (peer === undefined || each === named));
    const wereUp = peers.length > 0 && peers.every(({ runsSince = Infinity }) => runsSince + settling <= time);
    const isStarting = around.pods.some(
      ({ name, runsSince = -Infinity }) => name === pod && runsSince + settling > time,
    );
    return wereUp && !isStarting ? { cause, quotation, peer: named?.name } : [];
  });
}

/** The pod that has this IP address or host name, and whether the name places it in another namespace. */
function locate(address: string | undefined, { namespace, pods }: Surroundings) {
  const [host, , ofAddress, suffix] = address?.split('.') ?? [];
  const named = pods.find(({ name, ip }) => name === host || (ip !== undefined && ip === address));
  return { named, isElsewhere: suffix === 'svc' && ofAddress !== namespace };
}
