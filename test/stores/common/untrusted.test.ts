import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { HttpError } from '../../../src/ports/http.ts';
import { httpResponse } from '../scripted-http.ts';
import { placements, views } from './reads.ts';
import type { Change } from './reads.ts';

const runs = { numRuns: 60, seed: 1 };
const reads = Object.entries({ ...views, ...placements });
const textOf = (body: Uint8Array): string => Buffer.from(body).toString();

/** Every string and key in a result. A digest is never shown. */
function stringsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  if (value instanceof Map || value instanceof Set) return [...value].flatMap(stringsIn);
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, each]) => (['digest', 'shards'].includes(key) ? [] : stringsIn(each)));
}

function expectSafeText(result: unknown): void {
  expect(result).toMatchObject({ kind: expect.any(String) });
  expect(stringsIn(result).filter((text) => text.length > 1024 || /[\p{Cc}\p{Cf}]/u.test(text))).toEqual([]);
}

/** Applies `edit` to one value of one JSON response. Both are counted from 0 and wrap around. */
function editing(request: number, position: number, edit: (value: unknown) => unknown): Change {
  let count = 0;
  return (response) => {
    const text = textOf(response.body);
    if (count++ !== request || !text.startsWith('{')) return response;
    let values = 0;
    JSON.parse(text, (_, value: unknown) => (values++, value));
    let at = 0;
    const json: unknown = JSON.parse(text, (_, value: unknown) => (at++ === position % values ? edit(value) : value));
    return httpResponse(response.status, json, response.headers);
  };
}

const hostileText = fc.constantFrom('\u001b[31m', '\u009b2J', '\u202e', '\u0015', '\n', 'x'.repeat(5000));
const edits = fc.oneof(
  hostileText.map((text) => (value: unknown) => (typeof value === 'string' ? value + text : text)),
  hostileText.map((key) => (value: unknown) => ({ ...(value as object), [key]: key })),
  fc.constantFrom<unknown>('constructor', 'toString', { toString: 1 }, null, -1, 1e308, [[]]).map((to) => () => to),
);

describe.each(reads)('reading %s', (_, read) => {
  const countRequests = async (): Promise<number> => {
    let count = 0;
    await read((response) => (count++, response));
    return count;
  };

  test('succeeds while the responses are unchanged', async () =>
    expect((await read((response) => response))?.kind).toMatch(/^(view|known)$/));

  test('yields bounded, printable text whatever replaces a value', async () => {
    const request = fc.noBias(fc.nat((await countRequests()) - 1));
    await fc.assert(
      fc.property(request, fc.noBias(fc.nat(9999)), edits, async (nth, position, edit) =>
        expectSafeText(await read(editing(nth, position, edit))),
      ),
      { ...runs, numRuns: 150 },
    );
  });

  test('quotes no key that is added to every object of a response', async () => {
    const entry = JSON.stringify({ [`\u001b[31m${'x'.repeat(5000)}`]: 1 }).slice(0, -1);
    for (let nth = await countRequests(); nth-- > 0;) {
      let count = 0;
      const withKey = (body: Uint8Array) => Buffer.from(textOf(body).replaceAll('{"', () => `${entry},"`));
      expectSafeText(await read((own) => (count++ === nth ? { ...own, body: withKey(own.body) } : own)));
    }
  });

  test('yields bounded, printable text whatever an error says', async () => {
    const request = fc.nat((await countRequests()) - 1);
    const said = fc.oneof(hostileText, fc.constant('constructor'), fc.string({ unit: 'binary' }));
    const body = said.chain((text) =>
      fc.constantFrom<unknown>(text, { error: text, errors: [text], code: 2, message: text }),
    );
    await fc.assert(
      fc.property(request, fc.constantFrom(400, 403, 404, 500, 503), body, async (nth, status, error) => {
        let count = 0;
        const result = await read((response) => (count++ === nth ? httpResponse(status, error) : response));
        expectSafeText(result);
        expect(result).not.toHaveProperty('failure', undefined);
      }),
      runs,
    );
  });

  test.each([
    ['340,000 empty objects', `{"account_details":[${'{},'.repeat(339_999)}{}]}`, 'the limit of 100000 values'],
    ['nested brackets', '['.repeat(500_000) + ']'.repeat(500_000), 'the limit of 32 levels of nesting'],
  ])('names the limit that %s exceed', async (_name, text, limit) => {
    const body = Buffer.from(text);
    expect(JSON.stringify(await read((response) => ({ ...response, body })))).toContain(limit);
  });

  test('is not delayed by an error that makes a regular expression backtrack', async () => {
    const texts = [`1 error occurred:\n\t* ${' '.repeat(900_000)}x`, '"JetStream account '.repeat(45_000)];
    for (const text of texts)
      expectSafeText(await read(() => httpResponse(500, { errors: [text], error: text, code: 2, message: text })));
  });
});

describe('the streams of NATS', () => {
  const listing =
    (body: unknown): Change =>
    (response, { path, origin }) => {
      if (!path.startsWith('/jsz') || !origin.includes('nats-0')) return response;
      if (body instanceof Error) throw body;
      return httpResponse(200, body);
    };

  test.each([
    ['size', new HttpError('tooLarge', 'the response exceeds the size limit (32 MiB)'), '32 MiB'],
    ['depth', '['.repeat(33), '32 levels of nesting'],
  ])('are unknown, with the cause, if one server exceeds the limit of %s', async (_, body, limit) =>
    expect(await placements.streams(listing(body))).toEqual({ kind: 'unknown', cause: expect.stringContaining(limit) }),
  );
});

test('the shards of Weaviate are unknown if they name too many nodes', async () => {
  const shards = Array.from({ length: 1025 }, (_, index) => ({ replicas: [`node-${index}`] }));
  const change: Change = (response, { path }) =>
    path.endsWith('=Article') ? httpResponse(200, { shardingState: { shards } }) : response;
  expect(await placements.shards(change)).toEqual({
    kind: 'unknown',
    cause: 'the shards exceed the limit of 1024 nodes',
  });
});

test.each([
  ['?;echo', true],
  ['?\u0015echo', false],
  ['?`echo`', false],
  [`?${'x'.repeat(400)}`, false],
])('a peer URL of etcd is kept for commands only if quoting protects it (%#)', async (end, isKept) => {
  const result = await views.Etcd((response) =>
    httpResponse(200, textOf(response.body).replaceAll(':2380', `:2380${JSON.stringify(end).slice(1, -1)}`)),
  );
  expect(result?.kind).toBe('view');
  expect(stringsIn(result).some((text) => text.endsWith(end))).toBe(isKept);
});
