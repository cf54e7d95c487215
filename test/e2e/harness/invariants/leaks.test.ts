import { expect, test } from '@jest/globals';

import { leaksIn } from './leaks.ts';

const secret = 'canary/"with"+odd=characters & <more>?';

test.each([
  ['as it is', secret],
  ['in JSON', JSON.stringify({ message: secret })],
  ['in Base64', btoa(secret)],
  ['in URL-safe Base64', Buffer.from(secret).toString('base64url')],
  ['in hexadecimal', Buffer.from(secret).toString('hex')],
  ['in a URL', `https://arc/?q=${encodeURIComponent(secret)}`],
  ['in a form', new URLSearchParams({ q: secret }).toString()],
  ['in HTML', 'canary/"with"+odd=characters &amp; &lt;more>?'],
])('finds a secret %s', (form, text) => {
  expect(leaksIn(`before ${text} after`, ['another', secret])).toContain(`${secret}, ${form}`);
});

const pem = '-----BEGIN PRIVATE KEY-----\nfirst+line/of\nsecond+line/of==\n-----END PRIVATE KEY-----\n';

test.each([
  ['in doubly encoded JSON', JSON.stringify(JSON.stringify({ key: pem }))],
  ['in the encoding of a Secret', btoa(pem)],
  ['in part', 'error: bad base64 in "second+line/of=="'],
])('finds a private key %s', (_, text) => {
  expect(leaksIn(text, [pem])).not.toEqual([]);
});

test('does not treat a PEM header as a secret', () => {
  expect(leaksIn('expected: -----BEGIN PRIVATE KEY-----', [pem])).toEqual([]);
});

test('finds nothing in text without a secret', () => {
  expect(leaksIn('canary', [secret])).toEqual([]);
});
