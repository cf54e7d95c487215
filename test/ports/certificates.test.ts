import { expect, test } from '@jest/globals';

import { parseCertificate } from '../../src/ports/certificates.ts';
import { selfSigned } from './self-signed.ts';

test('a certificate is parsed once while it recurs, and forgotten after many others', () => {
  const [recurring, once] = [selfSigned().cert, selfSigned().cert];
  const [first, second] = [parseCertificate(recurring), parseCertificate(once)];
  for (let index = 0; index < 300; index++) {
    parseCertificate(selfSigned().cert);
    expect(parseCertificate(recurring)).toBe(first);
  }
  expect(parseCertificate(once)).not.toBe(second);
  expect(parseCertificate(once)).toEqual(second);
});

test('a renewal with the same subject and key has its own dates', () => {
  const old = selfSigned({ until: '300101' });
  const [before, after] = [old, selfSigned({ until: '310101', keyOf: old })].map(({ cert }) => parseCertificate(cert));
  expect(after).toEqual({ ...before, notAfter: Date.parse('2031-01-01T23:59:59Z') });
});
