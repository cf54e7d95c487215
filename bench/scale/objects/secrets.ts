import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { certificate, selfSigned } from '../../../test/ports/self-signed.ts';
import { serverName } from '../stores.ts';
import { nameOf, namespaceOf, uidOf } from './numbering.ts';

interface KeyPair {
  readonly cert: string;
  readonly key: string;
}

/** PEM, ECDSA P-256. Each RaftCluster has its own client certificate, so no two share a TLS configuration. */
export interface Certificates {
  readonly ca: string;
  readonly server: KeyPair;
  readonly clients: readonly KeyPair[];
}

const file = 'certificates.json';

export function writeCertificates(folder: string, clusters: number): void {
  const issuer = selfSigned({ commonName: 'ca' });
  const pairOf = ({ cert, key }: KeyPair): KeyPair => ({ cert, key });
  const certificates: Certificates = {
    ca: issuer.cert,
    server: pairOf(certificate({ name: serverName, issuer })),
    clients: Array.from({ length: clusters }, (_, cluster) =>
      pairOf(certificate({ commonName: nameOf(cluster), issuer })),
    ),
  };
  writeFileSync(join(folder, file), JSON.stringify(certificates));
}

export function readCertificates(folder: string): Certificates {
  return JSON.parse(readFileSync(join(folder, file), 'utf8')) as Certificates;
}

/** The Secret of a RaftCluster, as cert-manager writes it. It has the RaftCluster's name. */
export function secret(cluster: number, ca: string, { cert, key }: KeyPair): object {
  const encoded = (text: string): string => Buffer.from(text).toString('base64');
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: nameOf(cluster), namespace: namespaceOf(cluster), uid: uidOf(4, cluster) },
    type: 'kubernetes.io/tls',
    data: { 'ca.crt': encoded(ca), 'tls.crt': encoded(cert), 'tls.key': encoded(key) },
  };
}
