import { generateKeyPairSync, randomBytes } from 'node:crypto';
import type { RunFolder } from '../run-folder.ts';

const USERS = ['admin', 'node-agent', 'controller-manager', 'scheduler'] as const;

export interface Credentials {
  /** Each user has its own token and full permissions, so that the audit log can tell them apart. */
  readonly tokens: Readonly<Record<(typeof USERS)[number], string>>;
  readonly tokenFile: string;
  /** The PEM files that sign and verify ServiceAccount tokens. */
  readonly serviceAccountKey: string;
  readonly serviceAccountPublicKey: string;
}

/**
 * Uses bearer tokens, because Node.js cannot issue client certificates. The API server creates its own serving
 * certificate.
 */
export function makeCredentials(run: RunFolder): Credentials {
  const tokens = Object.fromEntries(
    USERS.map((user) => [user, randomBytes(24).toString('hex')]),
  ) as Credentials['tokens'];
  const lines = USERS.map((user) => `${tokens[user]},${user},${user},"system:masters"\n`);
  const { privateKey, publicKey } = generateKeyPairSync('rsa', {
    modulusLength: 2048,
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
    publicKeyEncoding: { type: 'spki', format: 'pem' },
  });
  return {
    tokens,
    tokenFile: run.file('tokens.csv', lines.join('')),
    serviceAccountKey: run.file('service-account.key', privateKey),
    serviceAccountPublicKey: run.file('service-account.pub', publicKey),
  };
}
