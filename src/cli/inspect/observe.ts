import { parseDuration } from '../../api/duration.ts';
import { limits } from '../../api/limits.ts';
import type { RaftClusterSpec, RaftClusterStatus } from '../../api/raftcluster.ts';
import { stores } from '../../api/stores.ts';
import { AdminAccess, isAddressed, isPerPodName } from '../../controller/admin/admin-access.ts';
import type { Credentials } from '../../controller/admin/credentials.ts';
import { Caches } from '../../controller/cache/caches.ts';
import type { CachedCluster, CachedPod, CachedSet, ReadableCluster } from '../../controller/cache/projections.ts';
import { Observer } from '../../controller/observe/observer.ts';
import { ObjectStore } from '../../kube/watch/object-store.ts';
import { buildContext } from '../../membership/assess/build-context.ts';
import { decide } from '../../membership/decide.ts';
import type { Member } from '../../membership/model/evidence.ts';
import { podOfMember } from '../../membership/model/identity.ts';
import { exceededReplicaLimit } from '../../membership/model/replica-limit.ts';
import { settingsOf } from '../../membership/model/settings.ts';
import type { Settings } from '../../membership/model/settings.ts';
import type { Context } from '../../membership/state/context.ts';
import { newMemory } from '../../membership/state/memory.ts';
import type { Memory } from '../../membership/state/memory.ts';
import { hasUnknownPod } from '../../membership/views/anonymous-members.ts';
import { staleClaimGrace } from '../../membership/views/cluster-state.ts';
import type { Clock } from '../../ports/clock.ts';
import type { HttpClient } from '../../ports/http.ts';
import type { AdminNode, StoreDriver } from '../../stores/common/driver.ts';
import { drivers } from '../../stores/drivers.ts';
import { profiles } from '../discover/stores.ts';
import { CommandError } from '../io/outcome.ts';
import type { Api } from '../kube/api.ts';
import type { Snapshot } from '../kube/snapshot.ts';
import { withLastingCopies, withoutCopies } from './lasting-copies.ts';
import { createTunnelMessaging } from './messaging.ts';
import { createTunnelClient } from './tunnels.ts';
import type { Tunnels } from './tunnels.ts';

export interface StoreQuery {
  readonly spec: RaftClusterSpec;
  readonly snapshot: Snapshot;
  /** For PVCs, which are read only without a leader. */
  readonly api: Pick<Api, 'get'>;
  readonly credentials: Extract<Credentials, { kind: 'read' }>;
  /** The user of a password that is not in `spec`. */
  readonly username: string | undefined;
  readonly tunnels: Tunnels;
  readonly clock: Clock;
  /** Also read what a scale-down to this size would put at risk. */
  readonly scaling: { readonly statefulSet: string; readonly replicas: number } | undefined;
  /** The status after an earlier query. */
  readonly status?: RaftClusterStatus;
}

export type Access = Pick<StoreQuery, 'spec' | 'credentials' | 'username'>;

type Route = Access & Pick<StoreQuery, 'tunnels' | 'clock'>;

export interface ObservedStore {
  /** What the operator would write for this spec at its first reconcile. */
  readonly status: RaftClusterStatus;
  readonly context: Context;
  /** When the oldest response that counts was requested, in monotonic milliseconds. */
  readonly queriedAt: number;
}

/** Polls with the operator's `Observer` and assesses the result with `decide`, whose action is discarded. */
export async function observe(query: StoreQuery): Promise<ObservedStore> {
  const { spec, snapshot, scaling, clock } = query;
  const { traits } = drivers[spec.store.type];
  const settings = settingsOf(snapshot.namespace, spec);
  const tooLarge = exceededReplicaLimit(settings, (name) => snapshot.sets.get(name));
  if (tooLarge) throw new CommandError(tooLarge.invalid);
  const http = createTunnelClient(query.tunnels, tlsOf(query));
  const driver = (query.status ? withoutCopies : withLastingCopies)(drivers[spec.store.type]);
  const access = adminAccess(query, http, withSignsOfLife(driver, snapshot, settings));
  const cluster = clusterOf(
    snapshot.namespace,
    scaling
      ? {
          ...spec,
          replicas: Math.min(scaling.replicas, limits.replicas),
          scaling: { statefulSet: scaling.statefulSet },
        }
      : spec,
    query.status ?? {},
  );
  const observer = new Observer({
    caches: cachesOf(snapshot),
    client: { get: async (resource, key) => query.api.get(resource, key) },
    clock,
  });
  const poll = async (memory: Memory): Promise<ObservedStore> => {
    const { observation } = await observer.cached(cluster, access, memory, new AbortController().signal);
    const facts = { ...observation, cluster: { ...observation.cluster, settings } };
    const environment = { traits, holder: cluster.uid };
    const now = clock.now();
    const context = buildContext(facts, settings, memory, now, environment);
    return {
      status: decide(facts, memory, now, environment).status,
      context,
      queriedAt: Math.min(now.monotonic, ...context.raft.views.map(({ queriedAt }) => queriedAt)),
    };
  };
  const memory = newMemory(cluster.uid, clock.now().monotonic, 0);
  try {
    const first = await poll(memory);
    const { staleClaims } = first.context.memory;
    const isUndecided = staleClaims.size > 0 && first.context.state.problem?.reason === 'ViewsDisagree';
    // A run that changes the store polls again by itself, with fresh pods.
    if (!isUndecided || query.status) return first;
    // Only a second poll tells a former leader from that of a second cluster.
    await clock.sleep(staleClaimGrace);
    return await poll({ ...memory, staleClaims });
  } finally {
    await http.close();
  }
}

/** A member without a pod may run elsewhere. The operator checks that in its next poll, but the plugin has only one. */
function withSignsOfLife(driver: StoreDriver, { pods }: Snapshot, settings: Settings): StoreDriver {
  const hasNoPod = (member: Member) => {
    const pod = podOfMember(member.name, settings);
    return pod === undefined ? !hasUnknownPod(member) : !pods.has(pod);
  };
  return {
    ...driver,
    read: async (node, withLiveness, withPrimary) => {
      const result = await driver.read(node, withLiveness, withPrimary);
      const isWithoutRecords =
        result.kind === 'view' && result.view.role === 'Leader' && result.view.records.size === 0;
      return isWithoutRecords && result.view.configuration.some(hasNoPod)
        ? driver.read(node, true, withPrimary)
        : result;
    },
  };
}

/** A scan also finds stores that are not meant to use Raft, so check those that are sealed or need a token too. */
function withStorageCheck(driver: StoreDriver): StoreDriver {
  return {
    ...driver,
    read: async (node, withLiveness) => {
      const result = await driver.read(node, withLiveness, true);
      const isUndetermined =
        result.kind === 'failed'
          ? ['sealed', 'unauthorized', 'leaderless'].includes(result.failure)
          : result.kind === 'notClustered' && result.usesRaft === undefined;
      return (isUndetermined ? await driver.checkStorage?.(node) : undefined) ?? result;
    },
  };
}

/** The only way in which the plugin changes a store. Undefined if the pod has no address, or no longer leads. */
export async function withLeader<T>(
  query: StoreQuery,
  leader: string,
  change: (node: AdminNode, driver: StoreDriver) => Promise<T>,
): Promise<T | undefined> {
  // A change is sent once. The response to a second request would hide that the first may still take effect.
  const http = createTunnelClient(query.tunnels, tlsOf(query), false);
  const sending: HttpClient = {
    send: async (request) => http.send(request),
    sendNow: async (request, mayStillSend) => (mayStillSend() ? http.send(request) : { notSent: 'tooLate' }),
    stream: async (request) => http.stream(request),
    close: async () => http.close(),
  };
  const access = adminAccess(query, sending);
  const pod = query.snapshot.pods.get(leader);
  try {
    if (!pod || !isAddressed(pod)) return undefined;
    const node = access.removeNode(pod, new AbortController().signal);
    // The read also signs in, if the store needs that.
    const result = await access.driver.read(node);
    return result.kind === 'view' && result.view.role === 'Leader' ? await change(node, access.driver) : undefined;
  } finally {
    await http.close();
  }
}

/** Runs `use` with the read-only endpoints of these pods. */
export async function withNodes<T>(
  route: Route,
  pods: readonly CachedPod[],
  use: (nodes: readonly AdminNode[]) => Promise<T>,
): Promise<T> {
  const http = createTunnelClient(route.tunnels, tlsOf(route));
  const access = adminAccess(route, http);
  try {
    return await use(pods.filter(isAddressed).map((pod) => access.readNode(pod, new AbortController().signal)));
  } finally {
    await http.close();
  }
}

/**
 * The operator's limits, such as 250 ms for a straggler and 2 s for the age of a response, suit an in-cluster client that
 * is about to act. Over port forwarding they would report healthy members as not live. With this factor only request
 * timeouts end a wait.
 */
const latencyFactor = 100;

function adminAccess(
  { spec, username, credentials, tunnels, clock }: Route,
  http: HttpClient,
  driver: StoreDriver = drivers[spec.store.type],
): AdminAccess {
  const { type } = spec.store;
  const { messaging } = profiles[type];
  const client = drivers[type].readReplicas ? withTimeout(http, parseDuration(spec.admin.requestTimeout)) : http;
  return new AdminAccess({
    store: stores[type],
    driver: withStorageCheck(driver),
    admin: { ...spec.admin, username: username ?? spec.admin.username },
    credentials,
    clients: { reads: client, removals: client },
    clock,
    latencyFactor,
    skipsProbe: true,
    shortOfCpu: 'kubectl raft was short of CPU. Run it again when this machine is less busy',
    connectMessaging: messaging && createTunnelMessaging(tunnels, messaging.readOnlySubjects),
  });
}

/** The operator shortens the timeouts of its reads about replicas. Over a slow tunnel, no member would count as current. */
function withTimeout(http: HttpClient, timeout: number): HttpClient {
  return {
    send: async (request) => http.send({ ...request, timeout }),
    sendNow: async (request, mayStillSend) => http.sendNow(request, mayStillSend),
    stream: async (request) => http.stream(request),
    close: async () => http.close(),
  };
}

function tlsOf({ spec, credentials: { ca, client } }: Access) {
  const { scheme, serverName } = spec.admin;
  const isShared = serverName !== undefined && !isPerPodName(serverName);
  return scheme === 'HTTPS'
    ? { ...(ca !== undefined && { ca }), ...client, ...(isShared && { serverName }) }
    : undefined;
}

function clusterOf(namespace: string, spec: RaftClusterSpec, status: RaftClusterStatus): ReadableCluster {
  const identity = { namespace, name: spec.members[0]?.statefulSet ?? '', uid: 'kubectl-raft', resourceVersion: '1' };
  const metadata = { ...identity, generation: 1, creationTimestamp: '1970-01-01T00:00:00Z' };
  return { ...identity, metadata, spec, status };
}

function cachesOf({ sets, pods }: Snapshot): Caches {
  const [setStore, podStore] = [new ObjectStore<CachedSet>(), new ObjectStore<CachedPod>()];
  const caches = new Caches(new ObjectStore<CachedCluster>(), setStore, podStore);
  for (const set of sets.values()) setStore.set(set);
  for (const pod of pods.values()) for (const event of podStore.set(pod)) caches.indexPod(event);
  return caches;
}
