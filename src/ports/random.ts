import { randomUUID } from 'node:crypto';

/** The source of randomness for jitter and identities. Never use it for secrets. */
export interface Random {
  /** A number in [0, 1). */
  fraction(): number;
  /** A fresh UUID, such as the identity of a process. */
  uuid(): string;
}

export function createRandom(): Random {
  return { fraction: () => Math.random(), uuid: () => randomUUID() };
}
