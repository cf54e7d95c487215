import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { HttpError } from '../../../src/ports/http.ts';
import type { HttpErrorCode } from '../../../src/ports/http.ts';
import { classifyReadError, excerpt } from '../../../src/stores/common/errors.ts';
import { advised } from '../advised.ts';

describe('no response', () => {
  test.each<[HttpErrorCode, string]>([
    ['unresolved', 'unreachable'],
    ['refused', 'unreachable'],
    ['closed', 'unreachable'],
    ['aborted', 'unreachable'],
    ['timeout', 'timeout'],
    ['tls', 'tls'],
    ['tooLarge', 'invalid'],
  ])('%s: %s', (code, failure) =>
    expect(classifyReadError(new HttpError(code, 'why'))).toEqual({
      kind: 'failed',
      failure,
      message: 'why',
      isOwnMessage: true,
    }),
  );

  test('a response that is not HTTP is invalid', () =>
    expect(classifyReadError(new HttpError('protocol', 'why'))).toMatchObject({
      failure: 'invalid',
      fact: { kind: 'NotHttp' },
    }));

  test('a reset connection mentions a service mesh as a possible cause', () => {
    const result = classifyReadError(new HttpError('reset', 'The connection broke'));
    expect(advised(result)).toMatchObject({
      failure: 'unreachable',
      message: expect.stringMatching(/^The connection broke\. .* service mesh .* mTLS$/),
    });
  });

  test.each([new TypeError('Bearer secret'), 'Bearer secret', undefined])('%p is not quoted in the message', (error) =>
    expect(JSON.stringify(classifyReadError(error))).not.toContain('secret'),
  );
});

test.each([
  ['leaves a short line alone', 'not the leader', 'not the leader'],
  ['makes one line', ' <html>\r\n\t<body>\n', '<html> <body>'],
  ['drops terminal control characters', 'a\u001b[31mb\u0000c', 'a [31mb c'],
  ['drops non-ASCII characters', 'cluster \u2014 use', 'cluster use'],
  ['cuts at 100 characters', 'x'.repeat(101), `${'x'.repeat(97)}...`],
  ['does not cut 100 characters', 'x'.repeat(100), 'x'.repeat(100)],
])('%s', (_, text, expected) => expect(excerpt(text)).toBe(expected));

test('redacts the secret at any position, before truncating', () => {
  const secret = 's3cret-0123456789';
  const filler = 'x'.repeat(92);
  expect(excerpt(`${secret} ${filler}${secret}${secret}`, secret)).toBe(`*** ${filler}*...`);
});

test('is short, printable and without the secret, whatever the text', async () => {
  const secret = fc.string({ unit: fc.constantFrom(...'abcXYZ019-_'.split('')), minLength: 16, maxLength: 40 });
  const around = fc.string({ unit: 'binary', maxLength: 120 });
  await fc.assert(
    fc.property(secret, fc.array(around), (token, texts) => {
      const result = excerpt(texts.join(token), token);
      expect(result).toMatch(/^[\x20-\x7e]{0,100}$/);
      expect(result).not.toContain(token);
      expect(result).not.toContain(token.slice(0, 12));
    }),
    { numRuns: 1_000 },
  );
});

test('redacts a secret in every encoding that servers echo', () => {
  const secret = 'canary/with+odd=characters&more?';
  const forms = [
    secret,
    btoa(secret),
    btoa(secret).replace(/=+$/, ''),
    Buffer.from(secret).toString('base64url'),
    encodeURIComponent(secret),
    new URLSearchParams({ q: secret }).toString().slice(2),
  ];
  for (const form of forms) expect(excerpt(`no: "${form}"`, secret)).toBe('no: "***"');
});

test('redacts a secret even if the server changed its whitespace', () => {
  expect(excerpt('no: one\ttwo', 'one  two')).toBe('no: ***');
});

test('redacts all secrets, even if one is a prefix of another', () => {
  expect(excerpt('no: secret-and-more, secret', 'secret', undefined, 'secret-and-more')).toBe('no: ***, ***');
});

describe('a secret is masked when the server echoes it escaped', () => {
  const unit = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  const json = (text: string) => JSON.stringify(text).slice(1, -1);
  const goJson = (text: string) => json(text).replaceAll(/[<>&\u2028\u2029]/g, unit);
  const html = (text: string) =>
    text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&#34;').replaceAll("'", '&#x27;');
  const encodings: Readonly<Record<string, (text: string) => string>> = {
    'as JSON': json,
    'as Go’s JSON': goJson,
    'as ASCII-only JSON': (text) =>
      json(text)
        .replaceAll('/', '\\/')
        .replaceAll(/[^ -~]/g, unit),
    'as JSON within JSON': (text) => goJson(goJson(text)),
    'as HTML': html,
    'as HTML within JSON': (text) => goJson(html(text)),
    'as a URL with lower-case hex digits': (text) =>
      encodeURIComponent(text).replaceAll(/%../g, (escape) => escape.toLowerCase()),
  };
  const character = fc.constantFrom(...'an41"\'\\/<>&%;ä€\t'.split(''), '😀');

  test.each(Object.entries(encodings))('%s', async (_, encode) => {
    for (const secret of ['p&ss"w<o>rd\\', 'пароль']) expect(excerpt(`(${encode(secret)})`, secret)).toBe('(***)');
    await fc.assert(
      fc.property(fc.string({ unit: character, maxLength: 12 }), (middle) => {
        const secret = `K${middle}Z`;
        expect(excerpt(`(${encode(secret)})`, secret)).toBe('(***)');
      }),
      { numRuns: 300, seed: 1 },
    );
  });

  test('and a text without a secret keeps its escapes', () =>
    expect(excerpt('a\\u003cb &amp; 100%25 &#99999999; \\q', 'canary')).toBe('a\\u003cb &amp; 100%25 &#99999999; \\q'));
});
