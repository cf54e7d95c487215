import type { ServerOptions } from 'node:https';
import { expect, test } from '@jest/globals';

import { createHttpClient } from '../../../src/http/client.ts';
import type { TlsOptions } from '../../../src/ports/http.ts';
import { classifyReadError } from '../../../src/stores/common/errors.ts';
import { HttpServer } from '../../ports/http-server.ts';
import { certificate, selfSigned } from '../../ports/self-signed.ts';
import { advised } from '../advised.ts';

const ca = selfSigned({ commonName: 'ca' });
const name = 'etcd.example.test';
const serving = certificate({ name, issuer: ca });
const mutualTls = { key: serving.key, cert: serving.cert, ca: ca.cert, requestCert: true };
const trusting = { ca: ca.cert, serverName: name };
const { cert } = certificate({ issuer: ca });

async function messageOf(scheme: string, tls: TlsOptions, serverTls: ServerOptions | undefined): Promise<string> {
  const server = await HttpServer.start(serverTls);
  const client = createHttpClient({ connections: 1, connectTimeout: 20_000, forPolls: true, tls });
  const origin = server.origin.replace(/^https?/, scheme);
  const result = await client
    .send({ method: 'POST', origin, path: '/', body: '{}', timeout: 30_000, maxBytes: 1000 })
    .catch(classifyReadError);
  await client.close();
  await server.stop();
  return 'message' in result ? advised(result).message : 'no error';
}

test.each<[string, string, string, TlsOptions, ServerOptions | undefined]>([
  ['plain HTTP to a TLS server', 'scheme', 'http', {}, mutualTls],
  ['TLS to a plain server', 'scheme', 'https', trusting, undefined],
  ['no CA', 'caSecretRef', 'https', { serverName: name }, mutualTls],
  ['another CA', 'caSecretRef', 'https', { ...trusting, ca: selfSigned().cert }, mutualTls],
  ['no server name', 'serverName', 'https', { ca: ca.cert }, mutualTls],
  ['a wrong server name', 'serverName', 'https', { ...trusting, serverName: 'other.test' }, mutualTls],
  ['no client certificate', 'clientCertificateSecretRef', 'https', trusting, mutualTls],
  [
    'no client certificate, TLS 1.2',
    'clientCertificateSecretRef',
    'https',
    trusting,
    { ...mutualTls, maxVersion: 'TLSv1.2' },
  ],
  [
    'a key of another certificate',
    'clientCertificateSecretRef',
    'https',
    { ...trusting, cert, key: ca.key },
    mutualTls,
  ],
  ['a key that is not PEM', 'clientCertificateSecretRef', 'https', { ...trusting, cert, key: 'text' }, mutualTls],
  [
    'a certificate that is not PEM',
    'clientCertificateSecretRef',
    'https',
    { ...trusting, cert: 'text', key: ca.key },
    mutualTls,
  ],
])('%s: the message names spec.admin.%s and no other field', async (_, field, scheme, tls, serverTls) => {
  const message = await messageOf(scheme, tls, serverTls);
  expect({ message, fields: message.match(/spec\.admin\.\w+/g) }).toEqual({ message, fields: [`spec.admin.${field}`] });
});

test('an expired server certificate is not blamed on a field', async () => {
  const expired = certificate({ name, issuer: ca, until: '210101' });
  const message = await messageOf('https', trusting, { key: expired.key, cert: expired.cert });
  expect(message).toMatch(/has expired.*\(CERT_HAS_EXPIRED\)\. Renew the store's certificate$/);
});
