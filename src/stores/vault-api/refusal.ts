import type { HttpResponse } from '../../ports/http.ts';
import { decodeResponse } from '../decode-answer.ts';
import { describeStatus } from '../describe-failure.ts';
import type { AdminNode } from '../driver.ts';
import { errorSchema, sealedHealthSchema } from './answers.ts';

/** The server's reason for refusing; `undefined` if the response is not one of its errors. */
export function apiErrorOf({ body }: HttpResponse): string | undefined {
  try {
    const { errors } = decodeResponse(errorSchema, body);
    // Those that come from a backend stand in a list: "1 error occurred:\n\t* permission denied\n\n".
    return errors.map((error) => /^1 error occurred:\n\t\* ([\s\S]*?)\s*$/.exec(error)?.[1] ?? error).join('; ');
  } catch {
    return undefined;
  }
}

/** A refusal in words, without the token. */
export function describeResponse(response: HttpResponse, { token }: AdminNode): string {
  return describeStatus(response.status, apiErrorOf(response) ?? new TextDecoder().decode(response.body), token);
}

/**
 * The token is missing, expired or revoked. A token that only lacks a permission gets "permission denied" inside a list,
 * without Vault's "invalid token".
 */
export function isUnknownToken({ status, body }: HttpResponse): boolean {
  return status === 403 && /"permission denied"|\* invalid token/.test(new TextDecoder().decode(body));
}

/** The auth method refuses to renew the token, for example because its role was deleted. The status is 500 all the same. */
export function isRenewalDenied(response: HttpResponse): boolean {
  return response.status === 500 && apiErrorOf(response)?.startsWith('failed to renew entry') === true;
}

/** Only the health of a node says so for certain: the error of another request may have been forwarded. */
export function isSealed(response: HttpResponse): boolean {
  try {
    return decodeResponse(sealedHealthSchema, response.body).sealed;
  } catch {
    return false;
  }
}

/** The error of a node that is not active and knows no node that is. */
export const noActiveNode = 'local node not active but active cluster node not found';
