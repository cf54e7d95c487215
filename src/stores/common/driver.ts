import { stores } from '../../api/stores.ts';
import type { StoreCapabilities, StoreType } from '../../api/stores.ts';
import type { DataComparison, DataPlacement, ReadResult, RemovalResponse } from '../../membership/model/evidence.ts';
import type { DataLocation, StoreTraits } from '../../membership/model/observation.ts';
import type { HttpClient, HttpRequest, HttpResponse } from '../../ports/http.ts';
import { classifyReadError, describeError, failed } from './errors.ts';

/**
 * One store's admin API. A driver reads and removes; it never judges: who leads, who lives and what is committed is
 * decided in `membership/` from views. It keeps no state, so that one driver serves every RaftCluster of its store.
 */
export interface StoreDriver {
  readonly traits: StoreTraits;
  /**
   * Asks one node for its view. `withLiveness`: somebody may have to be removed, so that a sign of life is worth a request more.
   * Never throws: what goes wrong is a `ReadResult`.
   */
  read(node: AdminNode, withLiveness?: boolean): Promise<ReadResult>;
  /**
   * Reads which members hold shards, from the leader's admin API and its REST API for clients. Never throws. Only for a store
   * whose `traits.data` is `shards`; without it, removals that could destroy data need a user's consent.
   */
  readonly readPlacement?: (leader: AdminNode, restApi: AdminNode) => Promise<DataPlacement>;
  /** Compares the data of each of `others` with that of `reference`. Costly. Never throws. Absent: the store has no way to. */
  readonly compareData?: (reference: AdminNode, others: readonly AdminNode[]) => Promise<readonly DataMatch[]>;
  /** Asks, without effect, whether the credentials would be allowed to remove. Never throws. */
  mayRemove(node: AdminNode): Promise<RemovalPermission>;
  /**
   * Hands the removal of `memberId` to `node`, once, over a connection that is already open, if `mayStillSend` agrees in
   * the same turn. Never throws. An id that this store's API cannot carry unchanged is `rejected` unsent.
   */
  remove(node: AdminNode, memberId: string, mayStillSend: () => boolean): Promise<RemovalResponse>;
  /**
   * Asks `node`, which leads, to hand the leadership to the voter `memberId`, in the same way. Whether it did only a look
   * tells. Never throws. Absent: this store moves it in no way that can be asked for.
   */
  readonly transferLeadership?: (
    node: AdminNode,
    memberId: string,
    mayStillSend: () => boolean,
  ) => Promise<TransferResult>;
  /**
   * Asks `node`, which leads, to give a newcomer its place without a vote, or its vote, in the same way. Absent: members of
   * this store come by themselves (`StoreTraits.addsLearners`).
   */
  readonly changeLearner?: (
    node: AdminNode,
    change: LearnerChange,
    mayStillSend: () => boolean,
  ) => Promise<LearnerChangeResult>;
  /** Only for a store that supports `spec.admin.kubernetesAuth`. */
  readonly login?: LoginApi;
}

export type DataMatch = { readonly kind: 'same' | 'different' } | Extract<DataComparison, { kind: 'failed' }>;

/** By the peer URL that it will have, or by its id. */
export type LearnerChange = { readonly peerUrl: string } | { readonly member: string };

/** `refused`: nothing of it can take effect later. */
export interface LearnerChangeResult {
  readonly kind: 'done' | 'refused' | 'unknown' | 'notSent';
  readonly message: string;
}

export interface TransferResult {
  readonly kind: 'done' | 'failed' | 'notSent';
  readonly message: string;
}

/** One pod's admin endpoint and how to speak to it. */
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
  /** A user's, for a store that gives tokens itself; then `token` is not used. */
  readonly session?: Session;
  /** Milliseconds for a read or a removal. */
  readonly timeout: number;
  /** Gives the request up early; whether it had an effect is unknown then. */
  readonly signal?: AbortSignal;
}

export type RemovalPermission =
  | { readonly kind: 'allowed' }
  | { readonly kind: 'forbidden' | 'unauthorized' | 'unsupported' }
  | { readonly kind: 'unknown'; readonly message: string };

/** How a store exchanges a ServiceAccount token for a token of its own. No method throws. */
export interface LoginApi {
  /** Whether the node claims to be the one that issues tokens. Sends no credentials. */
  readonly isActive: (node: AdminNode) => Promise<boolean>;
  /** Logs in at this node, which is told not to forward the request. */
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

/** `ttl` is in milliseconds. */
export type LoginResult = { readonly kind: 'loggedIn'; readonly token: string; readonly ttl: number } | Failure;

/** A user's name and password, and the token that one node gave for them (etcd). */
export interface Session {
  readonly username: string;
  readonly password: string;
  /** The last one, though it may have ended; `undefined`: there is none, or none is needed. */
  readonly token: string | undefined;
  /** Whether it is time to ask for another one, so that none ends while it is used. */
  readonly needsRefresh: boolean;
  /** Takes note of what the node gave. */
  setToken(token: string | undefined): void;
  /** Keeps the current token for a while, because the node could not issue a new one. */
  postponeRefresh(): void;
  /** Takes the last token that any other node of the cluster gave, for one that gives none but knows those of the others. */
  borrowToken(): void;
}

/** What a pod template shows of a container's process. References to variables with literal values are expanded. */
export interface ContainerSpec {
  /** `command` followed by `args`. Empty: the image's entry point runs. */
  readonly argv: readonly string[];
  /** A variable whose value comes from elsewhere has the value `$(NAME)`. */
  readonly env: ReadonlyMap<string, string>;
  /** A ConfigMap or Secret may set more variables. */
  readonly hasEnvFrom: boolean;
}

/** What differs between stores. Unlike a driver's, `read` and `mayRemove` may throw. */
interface AdminApi extends Omit<StoreDriver, 'traits' | 'remove'> {
  /** What the store's row in `api/stores.ts` does not say. */
  readonly traits: Omit<StoreDriver['traits'], keyof StoreCapabilities | 'removalRight' | 'data'> & {
    readonly data?: DataLocation;
  };
  /** The request that removes a member; `undefined` if the API cannot carry this ID unchanged. */
  readonly removal: (node: AdminNode, memberId: string) => HttpRequest | undefined;
  readonly classifyRemoval: (response: HttpResponse, memberId: string, node: AdminNode) => RemovalResponse;
}

/** A store whose row puts data outside the Raft log must say what a removal does to it. */
type DataTraits<Kind> = Kind extends 'raftLog' ? unknown : { readonly data: DataLocation & { readonly kind: Kind } };

export const invalidId = 'not sent: the API of the store cannot address this member ID';

const invalidToken =
  'the token contains a line break or another character that is not allowed in an HTTP header. Check its Secret';

/** Adds what every driver guarantees: no method throws, and a removal is sent at most once. */
export function createDriver<Type extends StoreType>(
  type: Type,
  api: AdminApi & { readonly traits: DataTraits<(typeof stores)[Type]['data']> },
): StoreDriver {
  const { removal, classifyRemoval, ...shared }: AdminApi = api;
  const { capabilities, auth } = stores[type];
  return {
    ...shared,
    traits: { data: { kind: 'raftLog' }, ...shared.traits, ...capabilities, removalRight: auth.removalRight },
    read: async (node, withLiveness) =>
      isSendable(node) ? api.read(node, withLiveness).catch(classifyReadError) : failed('unauthorized', invalidToken),
    mayRemove: async (node) =>
      isSendable(node) ? api.mayRemove(node).catch(unknownOutcome) : { kind: 'unauthorized' },
    remove: async (node, memberId, mayStillSend) => {
      // Go decodes a lone surrogate as U+FFFD, which would name another member.
      const request = memberId !== '' && memberId.isWellFormed() ? removal(node, memberId) : undefined;
      if (request === undefined) return { kind: 'rejected', message: invalidId };
      if (!isSendable(node)) return { kind: 'unauthorized' };
      return sendOnce(node, request, mayStillSend, (response) => classifyRemoval(response, memberId, node));
    },
  };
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
