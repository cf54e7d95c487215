/** Finds certificates and private keys in Secrets by their content, because charts name those keys freely. */
import { createPrivateKey } from 'node:crypto';
import type { X509Certificate } from 'node:crypto';

import type { KeyRef } from '../../controller/observe/container.ts';
import type { SecretFlag } from '../io/arguments.ts';
import { CommandError } from '../io/outcome.ts';
import { chainIn, isTrustAnchor } from './tls.ts';
import type { ResolvedValue, ValueReader } from './values.ts';
import type { Workload } from './workloads.ts';

type Entry = ResolvedValue<KeyRef>;

/** Two keys of one Secret. */
export interface KeyPair {
  readonly certificate: Entry;
  readonly privateKey: Entry;
}

/** The certificate that a flag names, else `tls.crt`, else the only one with a private key. Throws `CommandError`. */
export async function namedKeyPair(secret: SecretFlag, values: ValueReader): Promise<KeyPair> {
  const { flag, name } = secret;
  const keys = await values.keysOf(secret);
  const pairs = pairsIn(await values.entriesOf({ kind: 'Secret', name }));
  const choices = pairs.map(({ certificate }) => certificate.source.key);
  const [only = 'tls.crt', ...others] = keys.includes('tls.crt') ? [] : choices;
  if (secret.key === undefined && others.length > 0)
    throw new CommandError(
      `Secret ${name} has several certificates with a private key: ${choices.join(', ')}. Pass ${flag}=${name}:KEY.`,
    );
  const key = secret.key ?? only;
  const certificate = await values.named({ flag, name, key }, key);
  const pair = pairs.find((each) => each.certificate.source.key === key);
  if (pair) return pair;
  // The handshake reports what is wrong with the usual key.
  if (keys.includes('tls.key')) return { certificate, privateKey: await values.named({ flag, name }, 'tls.key') };
  throw new CommandError(
    `Secret ${name} has no unencrypted private key for a certificate in its key ${key}. Its keys: ${keys.join(', ')}.`,
  );
}

/** The certificate of the pod's own clients, or else that of its server, as far as the pod template shows them. */
export async function derivedKeyPair(workload: Workload, values: ValueReader): Promise<KeyPair | undefined> {
  const { clientCertificates = [], isTls } = workload.hints;
  for (const { cert, key } of clientCertificates) {
    const privateKey = await values.first(key.filter(({ kind }) => kind === 'Secret'));
    // A RaftCluster takes both from one Secret.
    const sameSecret = cert.filter(({ kind, name }) => kind === 'Secret' && name === privateKey?.source.name);
    const certificate = await values.first(sameSecret);
    if (certificate && privateKey) return { certificate, privateKey };
  }
  if (isTls !== undefined) return undefined;
  // The settings are in a script or a file. Only the name tells a client's certificate from a peer's or a CA's.
  return pairsIn(await mountedEntries(workload, values)).find(({ certificate: { source } }) =>
    /client(?![-_.]?ca\b)/i.test(source.key === 'tls.crt' ? source.name : source.key),
  );
}

/** The CA of the server's `chain`: where the pod template puts it, or else in any key that the pod mounts. */
export async function derivedCa(
  workload: Workload,
  values: ValueReader,
  chain: readonly X509Certificate[],
): Promise<Entry | undefined> {
  const candidates = [...workload.container.filesNamed('ca.crt'), ...(workload.hints.ca ?? [])];
  const found = await values.first(candidates, (pem) => isTrustAnchor(pem, chain));
  if (found) return found;
  const entries = await mountedEntries(workload, values);
  return issuerIn(entries, chain) ?? issuerOfReplacement(entries, chain);
}

/**
 * The CA of a mounted certificate that replaces the server's, and that the server has not loaded. New clients trust only that
 * CA, so they fail. Without it, a NATS server would look healthy on its plain monitor port.
 */
function issuerOfReplacement(entries: readonly Entry[], [served]: readonly X509Certificate[]): Entry | undefined {
  if (served?.subjectAltName === undefined) return undefined;
  const sameNames = entries
    .map(({ value }) => chainIn(value))
    .filter(([leaf]) => leaf?.subjectAltName === served.subjectAltName);
  const isLoaded = sameNames.some(([leaf]) => leaf?.fingerprint256 === served.fingerprint256);
  const [replacement] = sameNames;
  return replacement && !isLoaded ? issuerIn(entries, replacement) : undefined;
}

/** The CA that a flag names. Without a key or `ca.crt`, the one that issued the server's `chain`. Throws `CommandError`. */
export async function namedCa(
  secret: SecretFlag,
  values: ValueReader,
  chain: readonly X509Certificate[],
): Promise<Entry> {
  const isOpen = secret.key === undefined && !(await values.keysOf(secret)).includes('ca.crt');
  const entries = isOpen ? await values.entriesOf({ kind: 'Secret', name: secret.name }) : [];
  return issuerIn(entries, chain) ?? values.named(secret, 'ca.crt');
}

async function mountedEntries({ container }: Workload, values: ValueReader): Promise<readonly Entry[]> {
  const entries = await Promise.all(container.mountedObjects.map(async (object) => values.entriesOf(object)));
  return entries.flat().filter(({ source }) => container.references(source));
}

/** Skips the server's own certificate, which would stop being valid as a CA when it is renewed. */
function issuerIn(entries: readonly Entry[], chain: readonly X509Certificate[]): Entry | undefined {
  const isOwn = (pem: string) => chainIn(pem)[0]?.fingerprint256 === chain[0]?.fingerprint256;
  return entries.find(({ value }) => !isOwn(value) && isTrustAnchor(value, chain));
}

function pairsIn(entries: readonly Entry[]): readonly KeyPair[] {
  // The usual key comes first, because cert-manager can repeat it in other formats.
  const keys = entries
    .filter(({ source }) => source.kind === 'Secret')
    .toSorted((a, b) => Number(b.source.key === 'tls.key') - Number(a.source.key === 'tls.key'));
  return entries.flatMap((certificate) => {
    const { kind, name } = certificate.source;
    const parsed = kind === 'Secret' ? chainIn(certificate.value)[0] : undefined;
    const privateKey = parsed && keys.find(({ source, value }) => source.name === name && isKeyOf(parsed, value));
    return privateKey ? { certificate, privateKey } : [];
  });
}

function isKeyOf(certificate: X509Certificate, pem: string): boolean {
  try {
    return certificate.checkPrivateKey(createPrivateKey(pem));
  } catch {
    return false;
  }
}
