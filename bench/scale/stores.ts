/** What the RaftClusters of a run point at: etcd's API over mutual TLS, or Arc's over plain HTTP. */
export const stores = ['etcd-tls', 'arc-http'] as const;
export type Store = (typeof stores)[number];

/** The name in the fake etcd's certificate. */
export const serverName = 'etcd.bench.test';

export function toStore(name: string | undefined): Store {
  const store = stores.find((each) => each === name);
  if (store === undefined) throw new Error(`The store must be one of ${stores.join(', ')}`);
  return store;
}
