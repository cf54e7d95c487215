import type { HttpResponse } from '../../ports/http.ts';
import type { RemovalPermission } from '../driver.ts';
import { describeResponse } from './refusal.ts';

/** What an answer to `GET /api/v1/cluster/files` says: apart from the DELETE, the one route that wants permission `admin`. */
export function classifyPermission(response: HttpResponse, token?: string): RemovalPermission {
  switch (response.status) {
    case 200:
      return { kind: 'allowed' };
    case 401:
      return { kind: 'unauthorized' };
    case 403:
      return { kind: 'forbidden' };
    default:
      return { kind: 'unknown', message: describeResponse(response, token) };
  }
}
