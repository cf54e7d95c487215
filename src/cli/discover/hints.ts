import type { clientTlsModes } from '../io/arguments.ts';
import type { KeyRef, Source } from '../../controller/observe/container.ts';

/** Admin API settings derived from a container. Each list holds candidates, and the first that exists is used. */
export interface Hints {
  readonly port?: number | undefined;
  readonly isTls?: boolean | undefined;
  readonly ca?: readonly KeyRef[];
  readonly clientCertificates?: readonly { readonly cert: readonly KeyRef[]; readonly key: readonly KeyRef[] }[];
  readonly token?: readonly Source[];
  readonly password?: readonly Source[];
  readonly username?: readonly Source[];
  readonly usersFile?: UsersFile;
  readonly restPort?: number | undefined;
  /** StatefulSets of one namespace with the same value form one Raft cluster. */
  readonly cluster?: string | undefined;
  /** The hosts of the members that the pod template lists. They may contain variables. */
  readonly peerHosts?: readonly string[];
  /** True if the pods join a cluster that another StatefulSet bootstraps. */
  readonly isAuxiliary?: boolean;
  /** A note for the user if a query writes to the store. */
  readonly sideEffect?: string;
  /** For a store that takes logins on a messaging port, and not on its admin port. */
  readonly clientPort?: ClientPort | undefined;
  /** Where the configuration file puts the data, unless a flag overrides it. */
  readonly dataDirectory?: string | undefined;
  /** What the user must know before adding users to this configuration. */
  readonly beforeNewUsers?: string | undefined;
  /** Why the admin API cannot be reached with this configuration, and the remedy. */
  readonly problem?: string | undefined;
}

export interface ClientPort {
  readonly port: number;
  readonly tls: (typeof clientTlsModes)[number];
}

/** A JSON list of users with their passwords. */
export interface UsersFile {
  readonly file: readonly KeyRef[];
  readonly username: string | undefined;
  /** Where a chart keeps that user's password by itself, so that a RaftCluster can refer to it. */
  readonly copyOf: (file: KeyRef) => KeyRef;
}

/** The port of `8000`, `host:8000` or `https://host:8000/`. */
export function portIn(address: string | undefined): number | undefined {
  const port = Number(/(?:^|:)(\d{1,5})\/?$/.exec(address?.trim() ?? '')?.[1]);
  return port >= 1 && port <= 65_535 ? port : undefined;
}
