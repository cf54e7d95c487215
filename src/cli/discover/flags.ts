import type { StoreType } from '../../api/stores.ts';
import type { SecretFlag } from '../arguments.ts';

/** What the user says about a store. Each flag overrides what the pod template shows. */
export interface StoreFlags {
  readonly store?: StoreType;
  readonly port?: number;
  readonly scheme?: 'HTTP' | 'HTTPS';
  readonly serverName?: string;
  readonly memberId?: string;
  readonly caSecret?: SecretFlag;
  readonly clientCertSecret?: SecretFlag;
  readonly tokenSecret?: SecretFlag;
  readonly tokenFile?: string;
  readonly passwordSecret?: SecretFlag;
  readonly username?: string;
  readonly apiKeySecret?: SecretFlag;
}

const flagsByField: Readonly<Record<string, string>> = {
  'store.type': '--store',
  'admin.port': '--port',
  'admin.scheme': '--scheme',
  'admin.serverName': '--server-name',
  'admin.caSecretRef': '--ca-secret',
  'admin.clientCertificateSecretRef': '--client-cert-secret',
  'admin.tokenSecretRef': '--token-secret',
  'admin.passwordSecretRef': '--password-secret',
  'admin.username': '--username',
  'admin.restApi.apiKeySecretRef': '--api-key-secret',
  'admin.restApi': '--api-key-secret',
  'members[].memberId': '--member-id',
};

/** The operator's messages name fields of a RaftCluster. Without one, the user sets flags. */
export function inTermsOfFlags(message: string): string {
  return message.replaceAll(
    /\bspec\.((?:store|admin|members\[\d*\])(?:\.\w+)+)/g,
    (field, path: string) => flagsByField[path.replace(/\[\d+\]/, '[]')] ?? field,
  );
}
