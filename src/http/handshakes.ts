import type { DetailedPeerCertificate, TLSSocket } from 'node:tls';

import { parseCertificate } from '../ports/certificates.ts';
import type { Certificate } from '../ports/certificates.ts';
import type { Handshake } from '../ports/http.ts';
import { diagnoseTls } from './errors.ts';

/** By the socket that was verified, or by the error that rejected it. */
const handshakes = new WeakMap<object, Handshake>();

/** The most certificates that are read from one server. */
const longestChain = 8;

/**
 * Notes the certificates of a socket's full handshake, for `handshakeOf`. It takes no part in verifying them. They are read
 * just before that, because Node.js destroys a socket that it rejects.
 */
export function noteHandshake(socket: TLSSocket): void {
  socket.prependOnceListener('secure', () => {
    if (socket.isSessionReused()) return;
    const chain = chainFrom(socket.getPeerCertificate(true));
    const onError = (error: Error): void =>
      void handshakes.set(error, { chain, rejection: diagnoseTls(error)?.problem ?? 'other' });
    socket.prependOnceListener('error', onError);
    socket.prependOnceListener('secureConnect', () => {
      socket.off('error', onError);
      handshakes.set(socket, { chain });
    });
  });
}

/** Undefined without TLS, for a resumed session, and if the server presented no certificate before the error. */
export function handshakeOf(socketOrError: object): Handshake | undefined {
  return handshakes.get(socketOrError);
}

/** Node.js links each certificate to its issuer, from the server or else from the trusted CAs, and a root to itself. */
function chainFrom(leaf: Partial<DetailedPeerCertificate>): readonly Certificate[] {
  const links = new Set<Partial<DetailedPeerCertificate>>([leaf]);
  for (const { issuerCertificate } of links)
    if (issuerCertificate && links.size < longestChain) links.add(issuerCertificate);
  return [...links].flatMap(({ raw }) => (raw && parseCertificate(raw)) ?? []);
}
