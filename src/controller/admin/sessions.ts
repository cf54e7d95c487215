import type { Clock } from '../../ports/clock.ts';
import type { LoginSession } from '../../stores/common/driver.ts';

/** Milliseconds until a token is replaced. etcd's expire after 5 minutes: simple tokens if unused, JWTs regardless. */
const renewAfter = 240_000;
/** Milliseconds until a failed renewal is retried. Each attempt can cost the store a bcrypt hash. */
const retryAfter = 5000;

export interface StoreUser {
  readonly username: string;
  readonly password: string;
}

/** The sessions of one user with the pods of one RaftCluster. */
export class Sessions {
  readonly #clock: Clock;
  readonly #user: StoreUser;
  /** By pod name. A recreated pod gets a new session. */
  readonly #byPod = new Map<string, { readonly uid: string; readonly session: LoginSession }>();
  /** The last token that any pod issued. */
  #latest: string | undefined;
  /** Tokens issued up to this time must be renewed. Monotonic milliseconds. */
  #renewUntil = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock, user: StoreUser) {
    this.#clock = clock;
    this.#user = user;
  }

  isOf({ username, password }: StoreUser): boolean {
    return this.#user.username === username && this.#user.password === password;
  }

  of({ name, uid }: { readonly name: string; readonly uid: string }): LoginSession {
    const known = this.#byPod.get(name);
    if (known?.uid === uid) return known.session;
    const session = this.#begin();
    this.#byPod.set(name, { uid, session });
    return session;
  }

  #begin(): LoginSession {
    const now = (): number => this.#clock.now().monotonic;
    let token: string | undefined;
    let refused: string | undefined;
    let since = now();
    let dueAt = since;
    const needsRenewal = (): boolean => now() >= dueAt || since <= this.#renewUntil;
    return {
      ...this.#user,
      get token() {
        return token;
      },
      get needsRefresh() {
        return needsRenewal();
      },
      setToken: (given) => {
        refused = given === undefined ? token : undefined;
        token = given;
        this.#latest = given ?? this.#latest;
        since = now();
        dueAt = since + renewAfter;
      },
      postponeRefresh: () => {
        since = now();
        dueAt = since + retryAfter;
      },
      borrowToken: () => {
        since = now();
        // A member that started after a token was issued rejects it, but accepts the next one.
        if (refused !== undefined && refused === this.#latest) {
          this.#latest = undefined;
          this.#renewUntil = since;
        }
        token = this.#latest;
        dueAt = since + (token === undefined ? 0 : renewAfter);
      },
    };
  }
}
