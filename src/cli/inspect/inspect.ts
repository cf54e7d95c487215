import { statefulSets } from '../../kube/resource.ts';
import { ordinalIn } from '../../membership/views/responses.ts';
import { findAccountUsers } from '../discover/account-users.ts';
import { derivedCa, namedCa } from '../discover/certificates.ts';
import { findCredentials, withheldFrom } from '../discover/credentials.ts';
import type { Credential, StoreCredentials } from '../discover/credentials.ts';
import { endpointsOf, tlsPortOf } from '../discover/endpoints.ts';
import type { TlsPort } from '../discover/endpoints.ts';
import { deriveMemberId, validSpecOf } from '../discover/manifest.ts';
import type { DiscoveredStore } from '../discover/manifest.ts';
import { raftClustersIfAny } from '../discover/raft-clusters.ts';
import { offersTls, presentedChain, serverNameIn } from '../discover/tls.ts';
import { describeSource, ValueReader } from '../discover/values.ts';
import { groupOf, withConfigMaps } from '../discover/workloads.ts';
import type { Group } from '../discover/workloads.ts';
import type { StoreFlags } from '../io/arguments.ts';
import { CommandError } from '../io/outcome.ts';
import type { StoreArguments } from '../io/repeated-flags.ts';
import type { Session } from '../kube/session.ts';
import { listPods, snapshotOf } from '../kube/snapshot.ts';
import type { Pod, Snapshot } from '../kube/snapshot.ts';
import { observe } from './observe.ts';
import type { Access, ObservedStore, StoreQuery } from './observe.ts';
import { Tunnels } from './tunnels.ts';

interface InspectOptions {
  readonly group: Group;
  /** The StatefulSets that the user named. */
  readonly named: readonly string[];
  readonly pods: Snapshot['pods'];
  readonly flags: StoreFlags;
  readonly mayUseSecrets: boolean;
  readonly isForManifest?: boolean;
  readonly scaling?: StoreQuery['scaling'];
}

export interface Inspection extends ObservedStore {
  /** For printed commands. */
  readonly given: StoreArguments;
  readonly discovered: DiscoveredStore;
  /** The sibling StatefulSets that were left out, because they must not receive the credentials. */
  readonly skipped: readonly string[];
  readonly snapshot: Snapshot;
  /** For further queries. It holds credentials. */
  readonly access: Access;
  /** By pod name, why a pod was not reached, if the store is not the cause. */
  readonly unreached: ReadonlyMap<string, string>;
  /** Why credentials or certificates of the pod template were not used. */
  readonly readErrors: readonly string[];
}

/** Derives how to reach a store from its pod template, and queries its pods through port forwarding. */
export async function inspect(session: Session, options: InspectOptions): Promise<Inspection> {
  const { namespace, name } = options.group[0].set;
  const noted = new Set<string>();
  const note = (text: string): void => {
    if (!noted.has(text)) session.terminal.note(`${namespace}/${name}: ${text}`);
    noted.add(text);
  };
  const first = await inspectOnce(session, options, note);
  if (options.flags.scheme !== undefined || !(await hidesTls(session, first))) return first;
  const second = await inspectOnce(session, { ...options, flags: { ...options.flags, scheme: 'HTTPS' } }, note);
  return { ...second, given: first.given };
}

/** Whether the pods serve TLS although their template does not say so, as when a script in the image sets the flags. */
async function hidesTls(session: Session, { discovered, context, snapshot, given }: Inspection): Promise<boolean> {
  const { group, port, isTls, clientPort, credentials } = discovered;
  if (isTls || clientPort || group[0].hints.isTls !== undefined || context.raft.views.length > 0) return false;
  const pods = eligiblePods(snapshot, given.named, credentials).eligible.filter(({ name }) => {
    const result = context.raft.newest.get(name)?.result;
    // A TLS server closes a plain connection, or responds with an error page.
    return result?.kind === 'failed' && ['unreachable', 'tls', 'invalid'].includes(result.failure);
  });
  const tunnels = new Tunnels(session.forward);
  try {
    await tunnels.prepare(pods, port);
    return (await firstCertificate(session, tunnels, pods, { port, isFirst: true })) !== undefined;
  } finally {
    tunnels.close();
  }
}

async function inspectOnce(
  session: Session,
  options: InspectOptions,
  note: (text: string) => void,
): Promise<Inspection> {
  const { flags, named } = options;
  const [template, ...siblings] = options.group;
  const values = new ValueReader(session.api, template.set.namespace, options.mayUseSecrets);
  const workload = await withConfigMaps(template, values);
  const { set, hints } = workload;
  const endpoints = endpointsOf(workload, flags);
  const { port } = endpoints;
  const credentials = {
    ...(await findCredentials({
      workload,
      flags,
      values,
      isTls: tlsPortOf(endpoints) !== undefined,
      isForManifest: options.isForManifest === true,
    })),
    accountUsers: await findAccountUsers(session.api, { ...options, values }),
  };
  // The key may depend on the server's certificate, but a missing Secret is reported before anything is sent.
  if (flags.caSecret) await values.keysOf(flags.caSecret);
  for (const line of values.unreadSettings) note(line);

  const group = eligibleSets({ ...options, group: [workload, ...siblings] }, credentials, note);
  const snapshot = snapshotOf(
    set.namespace,
    group.map((each) => each.set),
    options.pods,
  );
  const { eligible, unreached } = eligiblePods(snapshot, named, credentials);
  const { memberId } = flags;
  const memberIds = new Map(memberId === undefined ? [] : named.map((name) => [name, memberId]));
  const given = { group, ...endpoints, serverName: flags.serverName, ca: undefined, credentials, memberIds };
  // Validate the settings before anything is sent.
  validSpecOf({ ...given, ca: flags.caSecret && { kind: 'Secret', key: 'ca.crt', ...flags.caSecret } });
  for (const line of describeUse(credentials, hints.sideEffect)) note(line);

  const tunnels = new Tunnels(session.forward);
  try {
    await tunnels.prepare(eligible, port);
    const tlsPort = tlsPortOf(endpoints);
    const server = tlsPort && (await firstCertificate(session, tunnels, eligible, tlsPort));
    const ca = flags.caSecret
      ? await namedCa(flags.caSecret, values, server?.chain ?? [])
      : server && (await derivedCa(workload, values, server.chain));
    if (ca) note(`using the CA in ${describeSource(ca.source)}.`);
    const serverName = flags.serverName ?? (server && serverNameIn(server.certificate, server.pod));
    const accessTo = (discovered: DiscoveredStore): Access => ({
      spec: validSpecOf(discovered),
      credentials: valuesOf(credentials, ca?.value),
      username: credentials.username?.value,
    });
    const query = async (discovered: DiscoveredStore): Promise<ObservedStore> =>
      observe({
        ...accessTo(discovered),
        snapshot,
        api: session.api,
        tunnels,
        clock: session.clock,
        scaling: options.scaling,
      });

    const assumed = { ...given, ca: ca?.source, serverName };
    const first = await query(assumed);
    const inferred = memberIdsIn(first).filter(([name]) => !memberIds.has(name));
    const discovered = { ...assumed, memberIds: new Map([...memberIds, ...inferred]) };
    const observed = inferred.length > 0 ? await query(discovered) : first;
    for (const { name, uid } of eligible) {
      const failure = tunnels.failureOf(uid);
      if (failure !== undefined) unreached.set(name, failure);
    }
    return {
      ...observed,
      given: { named: named.length > 0 ? named : [set.name], flags },
      discovered,
      skipped: options.group.map((each) => each.set.name).filter((name) => !snapshot.sets.has(name)),
      snapshot,
      access: accessTo(discovered),
      unreached,
      readErrors: [...values.readErrors],
    };
  } finally {
    tunnels.close();
  }
}

/**
 * The operator sends a RaftCluster's credentials to all its StatefulSets, so skip siblings that must not receive them.
 */
function eligibleSets(options: InspectOptions, credentials: StoreCredentials, note: (text: string) => void): Group {
  const { group, named, isForManifest = false } = options;
  const [first = group[0], ...rest] = group.filter(({ set, podSpec }) => {
    const isNamed = named.includes(set.name);
    const withheld = withheldFrom(podSpec, isNamed, credentials);
    if (!withheld || (isNamed && !isForManifest)) return true;
    const cause = `StatefulSet ${set.name} does not reference ${describeSource(withheld.source)}`;
    if (isNamed) throw new CommandError(`${cause}. To let the operator send it there, name it with a flag.`);
    note(`${cause}, and is skipped. To include it, name both with a flag and sts/${set.name}.`);
    return false;
  });
  return [first, ...rest];
}

export function eligiblePods({ sets, pods }: Snapshot, named: readonly string[], credentials: StoreCredentials) {
  const eligible: Pod[] = [];
  const unreached = new Map<string, string>();
  for (const pod of pods.values()) {
    const owner = sets.get(pod.ownerName ?? '');
    if (owner?.uid !== pod.ownerUid || pod.ip === null) continue;
    const withheld = withheldFrom(pod.spec, named.includes(owner.name), credentials);
    if (withheld)
      unreached.set(pod.name, `Not queried: the pod does not reference ${describeSource(withheld.source)}.`);
    else eligible.push(pod);
  }
  return { eligible, unreached };
}

function describeUse(
  { token, password, apiKey, certificate, accountUsers }: StoreCredentials,
  sideEffect?: string,
): readonly string[] {
  const used: Readonly<Record<string, Credential | undefined>> = {
    token,
    password,
    'API key': apiKey,
    'client certificate': certificate,
  };
  const lines = Object.entries(used).flatMap(([what, credential]) => {
    if (!credential) return [];
    const effect = credential === token && sideEffect !== undefined ? ` ${sideEffect}` : '';
    return `using the ${what} in ${describeSource(credential.source)}.${effect}`;
  });
  return accountUsers ? [...lines, `using the account users in Secret ${accountUsers.secret}.`] : lines;
}

function valuesOf(credentials: StoreCredentials, ca: string | undefined): StoreQuery['credentials'] {
  const { token, password, apiKey, certificate, privateKey, accountUsers } = credentials;
  return {
    kind: 'read',
    ...(token && { token: token.value }),
    ...(password && { password: password.value }),
    ...(apiKey && { apiKey: apiKey.value }),
    ...(accountUsers && { accountUsers: accountUsers.users }),
    ...(ca !== undefined && { ca }),
    ...(certificate && privateKey && { client: { cert: certificate.value, key: privateKey.value } }),
  };
}

async function firstCertificate(
  { clock }: Session,
  tunnels: Tunnels,
  pods: readonly Pod[],
  { port, isFirst }: TlsPort,
) {
  for (const pod of pods.toSorted((a, b) => Number(b.ready) - Number(a.ready))) {
    const tunnel = await tunnels.take(pod.uid, port).catch(() => undefined);
    const chain = tunnel && (isFirst || (await offersTls(tunnel, clock))) ? await presentedChain(tunnel, clock) : [];
    if (chain[0]) return { pod, chain, certificate: chain[0] };
  }
  return undefined;
}

/** A template for each StatefulSet whose pods do not name their members after themselves. */
function memberIdsIn({ context: { raft, settings } }: ObservedStore): readonly (readonly [string, string])[] {
  return settings.statefulSets.flatMap(({ set }) => {
    const pods = [...raft.views, ...raft.misnamed].flatMap(({ pod, view }) => {
      const ordinal = ordinalIn(set, pod);
      return ordinal === undefined ? [] : { ordinal, member: view.name };
    });
    const template = deriveMemberId(set, settings.namespace, pods);
    return template === undefined || template === '{pod}' ? [] : [[set, template] as const];
  });
}

/** Inspects the store of the StatefulSets that the user named. */
export async function inspectNamed(
  session: Session,
  options: Omit<InspectOptions, 'group' | 'pods' | 'mayUseSecrets'>,
): Promise<Inspection> {
  const { api, namespace } = session;
  const objects = await api.list(statefulSets, { namespace });
  const raftClusters = objects.length > 1 ? await raftClustersIfAny(api, namespace) : [];
  const group = groupOf(objects, { namespace, names: options.named }, options.flags.store, raftClusters);
  return inspect(session, { ...options, group, pods: await listPods(api, namespace), mayUseSecrets: true });
}
