import type { RunningPod } from '../../testbed/node-agent/agent.ts';
import type { Store } from '../../twins/stores/store.ts';
import type { Certificates } from './certificates.ts';

export const STORE_NAMES = ['etcd', 'vault', 'nats', 'arc'] as const;
export type StoreName = (typeof STORE_NAMES)[number];

/** What a cell needs beyond the default installation. */
export interface StoreOptions {
  /** Clients connect with TLS. */
  readonly tls?: boolean;
  /** etcd requires a password. The other stores always have credentials. */
  readonly password?: boolean;
  /** etcd and NATS may store only a few megabytes. */
  readonly isSmall?: boolean;
}

/** A store of the twin runs whose every write opens a new connection, and verifies the certificate. */
export interface MatrixStore extends Store {
  /** The pods that should vote. */
  readonly voters: readonly [string, string, string];
  /** The files of its database, as a glob below the volume. */
  readonly database: string;
  readonly certificates: Certificates;
  /** Whether SIGHUP makes a server read its certificate and settings again. */
  readonly reloads: boolean;
  /** Members are named after their pods. */
  nodeOf(pod: RunningPod): { leader(): Promise<string>; voters(): Promise<readonly string[]> };
  /** Removes a member with the store's own API. */
  remove(leader: RunningPod, member: string): Promise<void>;
}
