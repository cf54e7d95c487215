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
