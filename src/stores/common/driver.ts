import { stores } from '../../api/stores.ts';
import type { StoreCapabilities, StoreType } from '../../api/stores.ts';
import type { CopyComparison } from '../../membership/model/copies.ts';
import type { Observed } from '../../membership/model/driver-fact.ts';
import type {
  DataComparison,
  DataPlacement,
  ReadResult,
  RemovalResponse,
  ReplicaPlacement,
} from '../../membership/model/evidence.ts';
import type { DataLocation, StoreTraits } from '../../membership/model/store-traits.ts';
import type { HttpClient, HttpRequest, HttpResponse } from '../../ports/http.ts';
import type { MessagingConnection, MessagingUser } from '../../ports/messaging.ts';
import { classifyReadError, describeError, failed } from './errors.ts';
import type { Keep } from './retention.ts';

/**
 * One store's admin API. A driver only reports: `membership/` derives leadership, liveness and commitment from its
 * views, and advice from its facts. It is stateless, so one driver serves every RaftCluster of its store type.
 */
export interface StoreDriver {
  readonly traits: StoreTraits;
  /**
   * Reads one node's view. Set `withLiveness` when a removal may be needed: it spends an extra request on signs of
   * life. Set `withPrimary` when pods may be restarted: it spends one on `View.primaryId`. Never throws.
   */
  read(node: AdminNode, withLiveness?: boolean, withPrimary?: boolean): Promise<ReadResult>;
  /**
   * Queries every member of a healthy cluster, as cheaply as possible, for whether `read` would find anything new.
   * Never throws. Absent if the store has no cheaper way.
   */
  readonly recheck?: (request: RecheckRequest) => Promise<{ readonly kind: 'unchanged' | 'changed' }>;
  /**
   * Reads which members hold shards, from the leader's admin API and client REST API. Never throws. Applies only if
   * `traits.data` is `shards`. Without it, removals that could destroy data need the user's consent.
   */
  readonly readPlacement?: (leader: AdminNode, restApi: AdminNode) => Promise<DataPlacement>;
  /**
   * Reads the replica groups from all pods. A pod that fails or exceeds its `timeout` is left out of the reporters. Never
   * throws. Applies only if `traits.data` is `replicas`. Consumers can far outnumber groups, and only a restart needs them.
   * It includes `compareCopies`, which without `sleep` may take a lag for a difference.
   */
  readonly readReplicas?: (
    nodes: readonly AdminNode[],
    withConsumers?: boolean,
    sleep?: Sleep,
    listsHiddenConsumers?: boolean,
  ) => Promise<ReplicaPlacement>;
  /** Compares the copies of each replica group on these pods. Sleeps for up to 2 s while any seem to differ. Never throws. */
  readonly compareCopies?: (nodes: readonly AdminNode[], sleep: Sleep) => Promise<CopyComparison>;
  /**
   * Requests that the store move every replica off `memberId`, which stays a member. Sent once, like `remove`. Only
   * `readReplicas` shows when it is complete. Never throws.
   */
  readonly evacuate?: (node: AdminNode, memberId: string, mayStillSend: () => boolean) => Promise<TransferResult>;
  /**
   * Why the node cannot be read, if the cause is a storage backend other than Raft. Sends no credentials. Never throws.
   * Absent if the store has no other backend.
   */
  readonly checkStorage?: (node: AdminNode) => Promise<ReadResult | undefined>;
  /** Compares the data of `others` with that of `reference`. Expensive. Never throws. Absent if unsupported. */
  readonly compareData?: (reference: AdminNode, others: readonly AdminNode[]) => Promise<readonly DataMatch[]>;
  /** Checks without side effects whether the credentials may remove members. Never throws. */
  mayRemove(node: AdminNode): Promise<RemovalPermission>;
  /**
   * Sends the removal of `memberId` at most once, over an open connection, and only if `mayStillSend` returns true in
   * the same turn of the event loop. Never throws. An ID that the API cannot carry unchanged is `rejected` without a
   * request.
   */
  remove(node: AdminNode, memberId: string, mayStillSend: () => boolean): Promise<RemovalResponse>;
  /**
   * Requests that the leader `node` transfer leadership to the voter `memberId`. Sent once, like `remove`. Only a later
   * read shows whether leadership moved. Never throws. Absent if the store has no API for it.
   */
  readonly transferLeadership?: (
    node: AdminNode,
    memberId: string,
    mayStillSend: () => boolean,
  ) => Promise<TransferResult>;
  /**
   * Requests that the leader `node` add or promote a learner. Sent once, like `remove`. Absent if the store's members
   * join by themselves (`StoreTraits.addsLearners`).
   */
  readonly changeLearner?: (
    node: AdminNode,
    change: LearnerChange,
    mayStillSend: () => boolean,
  ) => Promise<LearnerChangeResult>;
  /** Clears the corruption alarm of a member that was removed. Sent once, like `remove`. Absent without such alarms. */
  readonly disarmCorruption?: StoreDriver['transferLeadership'];
  /** Only for a store that supports `spec.admin.kubernetesAuth`. */
  readonly login?: LoginApi;
}

/** Waits for this many milliseconds. Rejects when the read is cancelled. */
export type Sleep = (delay: number) => Promise<void>;

export interface RecheckRequest {
  readonly leader: AdminNode;
  readonly followers: readonly AdminNode[];
  /** The `clusterDigest` of the last full poll. */
  readonly digest: string;
  readonly sleep: Sleep;
}

export type DataMatch = { readonly kind: 'same' | 'different' } | Extract<DataComparison, { kind: 'failed' }>;

/** Adds a learner with this peer URL, or promotes the learner with this ID. */
export type LearnerChange = { readonly peerUrl: string } | { readonly member: string };

/** `refused` means that the request can never take effect. */
export interface LearnerChangeResult {
  readonly kind: 'done' | 'refused' | 'unknown' | 'notSent';
  readonly message: string;
}

export interface TransferResult {
  readonly kind: 'done' | 'failed' | 'notSent';
  readonly message: string;
}

/** One pod's admin endpoint, with its clients and credentials. */
export interface AdminNode {
  readonly http: HttpClient;
  /** An idle second connection to the pod, on which a read may send one of its requests in parallel. */
  readonly secondHttp?: HttpClient;
  /** `http://10.0.0.7:8000` */
  readonly origin: string;
  /** The name of the pod at that address. */
  readonly pod?: string;
  readonly token?: string;
  /** Called with the new TTL, in milliseconds, when a read has renewed `token`. */
  readonly onRenewal?: (ttl: number) => void;
  /** Called by a read with the certificates that the store reports for its other ports. */
  readonly onCertificates?: (certificates: readonly ReportedCertificate[]) => void;
  /** For a store that authenticates with a username and password. Takes precedence over `token`. */
  readonly session?: LoginSession;
  /** For a store that takes changes on a messaging port. */
  readonly messaging?: MessagingEndpoint;
  /** Set by a driver while it collects large responses. */
  readonly keep?: Keep;
  /** Timeout of a read or a removal, in milliseconds. */
  readonly timeout: number;
  /** Cancels the request, which leaves its outcome unknown. */
  readonly signal?: AbortSignal;
}

/** One pod's messaging port. The admin user is in `AdminNode.session`. */
export interface MessagingEndpoint {
  /** Connects as `user`, or anonymously. Rejects with `MessagingError`. */
  readonly connect: (
    user: MessagingUser | undefined,
    limits: Pick<AdminNode, 'timeout' | 'signal'>,
  ) => Promise<MessagingConnection>;
  /** Users that may list the data of one account each. */
  readonly accountUsers: readonly MessagingUser[];
  /** Why their Secret cannot be used, as sentences. */
  readonly accountUsersProblem?: string;
}

export type RemovalPermission =
  | { readonly kind: 'allowed' }
  | { readonly kind: 'forbidden' | 'unauthorized' | 'unsupported' }
  | ({ readonly kind: 'unknown' } & Observed);

/** How a store exchanges a ServiceAccount token for a token of its own. No method throws. */
export interface LoginApi {
  /** Whether the node claims to be the one that issues tokens. Sends no credentials. */
  readonly isActive: (node: AdminNode) => Promise<boolean>;
  /** Logs in at this node, with request forwarding disabled. */
  readonly logIn: (node: AdminNode, request: LoginRequest) => Promise<LoginResult>;
  /** Revokes `node.token`. If that fails, the token expires by itself. */
  readonly revoke: (node: AdminNode) => Promise<void>;
}

export interface LoginRequest {
  readonly mountPath: string;
  readonly role: string;
  readonly jwt: string;
  /** What the role has to be bound to, for messages. */
  readonly identity: string;
}

export type Failure = Extract<ReadResult, { kind: 'failed' }>;

/** When a server loaded a certificate, and when that expires, in wall milliseconds. */
export interface ReportedCertificate {
  readonly loadedAt: number;
  readonly notAfter: number;
}

/** `ttl` is in milliseconds. */
export type LoginResult = { readonly kind: 'loggedIn'; readonly token: string; readonly ttl: number } | Failure;

/** A username and password, and the token that one node issued for them (etcd). */
export interface LoginSession {
  readonly username: string;
  readonly password: string;
  /** The latest token, which may have expired. Undefined if there is none or none is needed. */
  readonly token: string | undefined;
  /** True if the token should be replaced now, so that it does not expire while in use. */
  readonly needsRefresh: boolean;
  setToken(token: string | undefined): void;
  /** Keeps the current token for a while, because the node could not issue a new one. */
  postponeRefresh(): void;
  /** Uses the latest token of any other node, for a node that issues no tokens but accepts those of its peers. */
  borrowToken(): void;
}

/** The store-specific part of a driver. Here `read` and `mayRemove` may throw. */
interface AdminApi extends Omit<StoreDriver, 'traits' | 'remove'> {
  /** The traits that are not in the store's row in `api/stores.ts`. */
  readonly traits: Omit<StoreDriver['traits'], keyof StoreCapabilities | 'removalRight' | 'data'> & {
    readonly data?: DataLocation;
  };
}

/** A store that does not remove over HTTP implements `remove` itself, with the same guarantees. */
type Removal = HttpRemoval | Pick<StoreDriver, 'remove'>;

interface HttpRemoval {
  /** Builds the request that removes a member. Undefined if the API cannot carry this ID unchanged. */
  readonly removal: (node: AdminNode, memberId: string) => HttpRequest | undefined;
  readonly classifyRemoval: (response: HttpResponse, memberId: string, node: AdminNode) => RemovalResponse;
}

/** A store whose row puts data outside the Raft log must say what a removal does to it. */
type DataTraits<Kind> = Kind extends 'raftLog' ? unknown : { readonly data: DataLocation & { readonly kind: Kind } };

export const invalidId = 'not sent: the API of the store cannot address this member ID';

const invalidToken = 'the token contains a line break or another character that is not allowed in an HTTP header';

/** Adds what every driver guarantees: no method throws, and a removal is sent at most once. */
export function createDriver<Type extends StoreType>(
  type: Type,
  api: AdminApi & Removal & { readonly traits: DataTraits<(typeof stores)[Type]['data']> },
): StoreDriver {
  const { capabilities, auth } = stores[type];
  const shared: AdminApi = api;
  const removal: Removal = api;
  const remove = 'remove' in removal ? removal.remove : removeOverHttp(removal);
  return {
    ...shared,
    traits: { data: { kind: 'raftLog' }, ...shared.traits, ...capabilities, removalRight: auth.removalRight },
    read: async (node, ...extras) =>
      isSendable(node)
        ? readNode(api, node, ...extras)
        : failed('unauthorized', invalidToken, { kind: 'TokenUnsendable' }),
    mayRemove: async (node) =>
      isSendable(node) ? api.mayRemove(node).catch(unknownOutcome) : { kind: 'unauthorized' },
    // Go decodes a lone surrogate as U+FFFD, which would name another member.
    remove: async (node, memberId, mayStillSend) =>
      memberId !== '' && memberId.isWellFormed() ? remove(node, memberId, mayStillSend) : unaddressable,
  };
}

const unaddressable: RemovalResponse = { kind: 'rejected', message: invalidId };

function removeOverHttp({ removal, classifyRemoval }: HttpRemoval): StoreDriver['remove'] {
  return async (node, memberId, mayStillSend) => {
    const request = removal(node, memberId);
    if (request === undefined) return unaddressable;
    if (!isSendable(node)) return { kind: 'unauthorized' };
    return sendOnce(node, request, mayStillSend, (response) => classifyRemoval(response, memberId, node));
  };
}

/** A node with another storage backend lacks the endpoints and fields of Raft, or rejects requests for them. */
async function readNode(api: AdminApi, ...request: Parameters<AdminApi['read']>): Promise<ReadResult> {
  const [node] = request;
  const result = await api.read(...request).catch(classifyReadError);
  const isUnexpected = result.kind === 'failed' && ['invalid', 'forbidden'].includes(result.failure);
  return (isUnexpected ? await api.checkStorage?.(node) : undefined) ?? result;
}

/** Sends a change over an open connection, without a retry. After any error, part of the request may have arrived. */
export async function sendOnce<Outcome>(
  node: AdminNode,
  request: HttpRequest,
  mayStillSend: () => boolean,
  classify: (response: HttpResponse) => Outcome,
): Promise<Outcome | Extract<RemovalResponse, { kind: 'notSent' | 'unknown' }>> {
  try {
    const response = await node.http.sendNow(request, mayStillSend);
    return 'notSent' in response ? { kind: 'notSent', why: response.notSent } : classify(response);
  } catch (error) {
    return unknownOutcome(error);
  }
}

function unknownOutcome(error: unknown) {
  return { kind: 'unknown', message: describeError(error) } as const;
}

function isSendable({ token }: AdminNode): boolean {
  return token === undefined || /^[\x20-\x7e]+$/.test(token);
}
