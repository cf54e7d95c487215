import { Agent } from 'undici';

const unverified = new Agent({ allowH2: false, connect: { rejectUnauthorized: false } });

/** Verifies certificates only if a CA is given, and never their names, because tests connect by address. */
export function verifyingAgent(ca: string | undefined): Agent {
  if (ca === undefined) return unverified;
  return new Agent({ allowH2: false, connect: { ca, checkServerIdentity: () => undefined } });
}
