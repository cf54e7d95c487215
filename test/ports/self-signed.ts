import { createPublicKey, generateKeyPairSync, type KeyObject, sign } from 'node:crypto';

export interface CertificateOptions {
  /** The DNS name. Without one, the certificate is for 127.0.0.1. */
  readonly name?: string;
  /** An IPv4 address to use instead. */
  readonly address?: string;
  /** The last valid day, as YYMMDD. */
  readonly until?: string;
  /** The last valid second, instead of a day. */
  readonly notAfter?: Date;
  /** Defaults to the start of 2020. */
  readonly notBefore?: Date;
  /** The certificate whose key this one keeps, as when a CA is only extended. */
  readonly keyOf?: Certificate;
  /** Defaults to `test`. With `''`, the subject has no common name. */
  readonly commonName?: string;
  /** Extended key usages. By default any usage is allowed. */
  readonly usages?: readonly (keyof typeof usages)[];
  /** By default the certificate is self-signed. */
  readonly issuer?: Certificate;
}

export interface Certificate {
  /** `key` and `cert` are PEM. */
  readonly key: string;
  readonly cert: string;
  readonly signer: { readonly key: KeyObject; readonly subject: Buffer };
}

const usages = { serverAuth: '2b06010505070301', clientAuth: '2b06010505070302' };

export function selfSigned(options: Omit<CertificateOptions, 'issuer'> = {}): Certificate {
  return certificate(options);
}

let serial = 0;

/** Creates a CA certificate, with just enough DER (RFC 5280) for a TLS handshake. */
export function certificate(options: CertificateOptions = {}): Certificate {
  const {
    until = '491231',
    notBefore = new Date('2020-01-01'),
    notAfter,
    keyOf,
    commonName = 'test',
    issuer,
  } = options;
  const privateKey = keyOf?.signer.key ?? generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey;
  const publicKey = createPublicKey(privateKey);
  const algorithm = sequence(oid('2a8648ce3d040302'));
  // Without a common name, the subject has an organization.
  const [kind, value] = commonName === '' ? ['55040a', 'test'] : ['550403', commonName];
  const subject = sequence(tlv(0x31, sequence(oid(kind), tlv(0x0c, Buffer.from(value)))));
  const signer = issuer?.signer ?? { key: privateKey, subject };
  const end = notAfter ? digitsOf(notAfter) : `${until}235959`;
  const validity = sequence(tlv(0x17, Buffer.from(`${digitsOf(notBefore)}Z`)), tlv(0x17, Buffer.from(`${end}Z`)));
  const body = sequence(
    tlv(0xa0, tlv(0x02, Buffer.from([2]))),
    tlv(0x02, Buffer.from([1 + (serial++ % 127)])),
    algorithm,
    signer.subject,
    validity,
    subject,
    publicKey.export({ type: 'spki', format: 'der' }),
    tlv(0xa3, sequence(...extensions(options))),
  );
  const signature = tlv(0x03, Buffer.concat([Buffer.from([0]), sign('sha256', body, signer.key)]));
  const pem = sequence(body, algorithm, signature)
    .toString('base64')
    .replace(/.{64}(?=.)/g, '$&\n');
  return {
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
    cert: `-----BEGIN CERTIFICATE-----\n${pem}\n-----END CERTIFICATE-----\n`,
    signer: { key: privateKey, subject },
  };
}

function digitsOf(time: Date): string {
  return time.toISOString().replaceAll(/\D/g, '').slice(2, 14);
}

function extensions({ name, address = '127.0.0.1', usages: allowed = [] }: CertificateOptions): readonly Buffer[] {
  const subjectAltName =
    name === undefined ? tlv(0x87, Buffer.from(address.split('.').map(Number))) : tlv(0x82, Buffer.from(name));
  const isCa = sequence(tlv(0x01, Buffer.from([0xff])));
  const purposes = sequence(...allowed.map((usage) => oid(usages[usage])));
  return [
    sequence(oid('551d11'), tlv(0x04, sequence(subjectAltName))),
    sequence(oid('551d13'), tlv(0x01, Buffer.from([0xff])), tlv(0x04, isCa)),
    ...(allowed.length > 0 ? [sequence(oid('551d25'), tlv(0x04, purposes))] : []),
  ];
}

function tlv(tag: number, content: Buffer): Buffer {
  const { length } = content;
  const size = length < 128 ? [length] : length < 256 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.from([tag, ...size]), content]);
}

function sequence(...parts: Buffer[]): Buffer {
  return tlv(0x30, Buffer.concat(parts));
}

function oid(hex: string): Buffer {
  return tlv(0x06, Buffer.from(hex, 'hex'));
}
