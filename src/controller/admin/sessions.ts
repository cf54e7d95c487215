import type { Clock } from '../../ports/clock.ts';
import type { Session } from '../../stores/common/driver.ts';

/**
 * Milliseconds until a token is replaced. etcd's end after 5 minutes: a simple one without use, a signed one (JWT) in any
 * case.
 */
const renewAfter = 240_000;
/** Milliseconds until a failed renewal is retried. Each attempt can cost the store a bcrypt hash. */
const retryAfter = 5000;

export interface User {
  readonly username: string;
  readonly password: string;
}

/** The sessions of one user with the pods of one RaftCluster. */
export class Sessions {
  readonly #clock: Clock;
  readonly #user: User;
  /** By name: a successor has its own. */
  readonly #byPod = new Map<string, { readonly uid: string; readonly session: Session }>();
  /** The last token that any pod gave. */
  #latest: string | undefined;
  /** Whoever gave one until then is to give another one. Monotonic milliseconds. */
  #renewUntil = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock, user: User) {
    this.#clock = clock;
    this.#user = user;
  }

  isOf({ username, password }: User): boolean {
    return this.#user.username === username && this.#user.password === password;
  }

  of({ name, uid }: { readonly name: string; readonly uid: string }): Session {
    const known = this.#byPod.get(name);
    if (known?.uid === uid) return known.session;
    const session = this.#begin();
    this.#byPod.set(name, { uid, session });
    return session;
  }

  #begin(): Session {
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
        // One that started after a token was given does not know it, but knows the next.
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
