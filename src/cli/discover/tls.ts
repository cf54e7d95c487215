import { X509Certificate } from 'node:crypto';
import type { Duplex } from 'node:stream';
import { connect } from 'node:tls';

import type { CachedPod } from '../../controller/cache/projections.ts';
import type { Clock } from '../../ports/clock.ts';

/** Milliseconds. */
const handshakeTimeout = 5000;

/** The certificates that a server presents, its own first. Empty if the handshake fails. No data is sent. */
export async function presentedChain(socket: Duplex, clock: Clock): Promise<readonly X509Certificate[]> {
  const { promise, resolve } = Promise.withResolvers<readonly X509Certificate[]>();
  const timer = clock.after(handshakeTimeout, () => resolve([]));
  const client = connect({ socket, rejectUnauthorized: false }, () => {
    const chain: X509Certificate[] = [];
    for (let each = client.getPeerX509Certificate(); each && chain.length < 8; each = each.issuerCertificate)
      chain.push(each);
    resolve(chain);
  });
  client.on('error', () => resolve([])).on('close', () => resolve([]));
  try {
    return await promise;
  } finally {
    timer.cancel();
    client.destroy();
  }
}

/** Consumes the line with which a NATS server greets before the handshake. False if none arrives, or it offers no TLS. */
export async function offersTls(socket: Duplex, clock: Clock): Promise<boolean> {
  const { promise, resolve } = Promise.withResolvers<boolean>();
  const timer = clock.after(handshakeTimeout, () => resolve(false));
  let greeting = '';
  const onData = (chunk: Buffer): void => {
    greeting += chunk.toString('latin1');
    if (chunk.includes('\n')) resolve(/"tls_(required|available)":true/.test(greeting));
  };
  socket.on('data', onData).once('close', () => resolve(false));
  try {
    return await promise;
  } finally {
    timer.cancel();
    socket.off('data', onData).pause();
  }
}

/** Whether a PEM bundle contains a certificate of the chain, or an issuer of one. */
export function isTrustAnchor(bundle: string, chain: readonly X509Certificate[]): boolean {
  return chainIn(bundle).some((ca) => {
    try {
      return chain.some((each) => each.fingerprint256 === ca.fingerprint256 || each.verify(ca.publicKey));
    } catch {
      return false;
    }
  });
}

/** The certificates of a PEM bundle that can be parsed. */
export function chainIn(bundle: string): readonly X509Certificate[] {
  return (bundle.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []).flatMap((pem) => {
    try {
      return new X509Certificate(pem);
    } catch {
      return [];
    }
  });
}

/** A name in the pod's certificate that should also be valid for its peers. Undefined means the pod IP is verified. */
export function serverNameIn(
  certificate: X509Certificate,
  { name, subdomain, namespace }: Pick<CachedPod, 'name' | 'subdomain' | 'namespace'>,
): string | undefined {
  const names = (certificate.subjectAltName ?? '')
    .split(', ')
    .flatMap((entry) => /^DNS:([-.*\w]+)$/.exec(entry)?.[1] ?? [])
    .map((each) => each.toLowerCase().replace(/^\*\./, `${name}.`))
    // Clients reject some wildcards, such as one with a single label after it.
    .filter((each) => certificate.checkHost(each) !== undefined);
  const own = names.filter((each) => each === name || each.startsWith(`${name}.`));
  const [best] = [
    ...own.filter((each) => each.startsWith(`${name}.${subdomain}.${namespace}.`)),
    ...own,
    ...names.filter((each) => each !== 'localhost'),
    ...names,
  ];
  return best !== undefined && own.includes(best) ? `{pod}${best.slice(name.length)}` : best;
}
