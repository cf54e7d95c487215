import { createHash, X509Certificate } from 'node:crypto';

import { sha256 } from './digest.ts';

/** The dates and the identity of an X.509 certificate. Times are wall-clock milliseconds. */
export interface Certificate {
  /** The common name, or else the whole subject. It may be empty, and is untrusted text. */
  readonly subject: string;
  /** A digest of the subject and the public key, which a CA keeps when only its dates are extended. */
  readonly identity: string;
  readonly notBefore: number;
  readonly notAfter: number;
}

/** The first instant at which TLS libraries agree that a certificate has expired: `notAfter` includes its own second. */
export function endOf({ notAfter }: Pick<Certificate, 'notAfter'>): number {
  return notAfter + 1000;
}

/** The certificates in `pem`, in order, without those that cannot be parsed. */
export function certificatesIn(pem = ''): readonly Certificate[] {
  const blocks = pem.match(/-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g) ?? [];
  return blocks.flatMap((block) => parseCertificate(block) ?? []);
}

/** The latest results, by a digest of the input. The pods of a store present the same CA, and often the same certificate. */
const recent = new Map<string, Certificate | undefined>();
/** Enough for the stores that are connected to at the same time. */
const maxRecent = 256;

/** Parses PEM or DER. Undefined if that fails. */
export function parseCertificate(encoded: string | Uint8Array): Certificate | undefined {
  const digest = sha256(encoded);
  const certificate = recent.get(digest) ?? parse(encoded);
  recent.delete(digest);
  recent.set(digest, certificate);
  const [oldest = ''] = recent.keys();
  if (recent.size > maxRecent) recent.delete(oldest);
  return certificate;
}

function parse(encoded: string | Uint8Array): Certificate | undefined {
  try {
    const parsed = new X509Certificate(encoded);
    const { publicKey, validFromDate, validToDate } = parsed;
    // A certificate may have only alternative names. Its subject is then undefined, whatever the types say.
    const subject = (parsed.subject as string | undefined) ?? '';
    const key = publicKey.export({ type: 'spki', format: 'der' });
    return {
      subject: /^CN=(.*)$/m.exec(subject)?.[1] ?? subject.replaceAll('\n', ', '),
      identity: createHash('sha256').update(subject).update(key).digest('base64'),
      notBefore: validFromDate.getTime(),
      notAfter: validToDate.getTime(),
    };
  } catch {
    return undefined;
  }
}
