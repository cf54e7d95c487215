import type { RemovalRequest } from '../store/oracle/removal-request.ts';
import type { StoreType } from '../world/world.ts';

export type ExpectedDelete = Pick<RemovalRequest, 'member'> & Partial<RemovalRequest>;

/** The stories tell with which status Arc refuses; by which another store does is its own affair. */
export function isAsExpected(expected: ExpectedDelete, shown: RemovalRequest | undefined, store: StoreType): boolean {
  return Object.entries(expected).every(([key, wanted]) => {
    const is: unknown = Reflect.get(shown ?? {}, key);
    // Vault's success is 204.
    return (
      is === wanted ||
      (key === 'status' && is === 204 && wanted === 200) ||
      (store !== 'Arc' && key === 'status' && Number(is) >= 400 && Number(wanted) >= 400)
    );
  });
}
