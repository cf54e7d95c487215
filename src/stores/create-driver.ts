import { stores, type StoreCapabilities, type StoreType } from '../api/stores.ts';
import type { RemovalResponse } from '../membership/model/evidence.ts';
import type { DataLocation } from '../membership/model/observation.ts';
import type { HttpRequest, HttpResponse } from '../ports/http.ts';
import { describeError } from './describe-failure.ts';
import type { AdminNode, StoreDriver } from './driver.ts';
import { classifyReadError, failed } from './read-failure.ts';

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
