import { readdirSync, readFileSync } from 'node:fs';

import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { z } from 'zod';

import { atMost, decodeResponse, longList } from '../../../src/stores/common/decode.ts';
import { excerpt, StatusError } from '../../../src/stores/common/errors.ts';
import { parseJson } from '../../../src/stores/common/json.ts';
import { Retention } from '../../../src/stores/common/retention.ts';
import type { Keep } from '../../../src/stores/common/retention.ts';
import { httpResponse } from '../scripted-http.ts';

const runs = { numRuns: 300, seed: 1 };
const bytesOf = (value: unknown): Uint8Array => Buffer.from(JSON.stringify(value));
const childrenOf = (value: unknown): readonly unknown[] | undefined =>
  typeof value === 'object' && value !== null ? Object.values(value) : undefined;

function valuesBelow(value: unknown): number {
  const children = childrenOf(value);
  return children
    ? Math.max(children.length, 1) + children.reduce<number>((sum, each) => sum + valuesBelow(each), 0)
    : 0;
}

function depthOf(value: unknown): number {
  const children = childrenOf(value);
  return children ? 1 + Math.max(0, ...children.map(depthOf)) : 0;
}

describe('JSON', () => {
  const anyValue = fc.jsonValue({ maxDepth: 4 });

  test('is accepted up to exactly the limit of values', () =>
    fc.assert(
      fc.property(anyValue, (value) => {
        const parse = (values: number) => () => parseJson(bytesOf([value]), { bytes: Infinity, values });
        expect(parse(valuesBelow([value]))).not.toThrow();
        expect(parse(valuesBelow([value]) - 1)).toThrow(/exceeds the limit of \d+ values/);
      }),
      runs,
    ));

  test('is accepted up to exactly the limit of depth', () =>
    fc.assert(
      fc.property(anyValue, (value) => {
        const parse = (depth: number) => () => {
          const more = depth - depthOf(value);
          return parseJson(Buffer.from('['.repeat(more) + JSON.stringify(value) + ']'.repeat(more)));
        };
        expect(parse(32)).not.toThrow();
        expect(parse(33)).toThrow('exceeds the limit of 32 levels of nesting');
      }),
      runs,
    ));

  const parseList = (entry: (index: number) => string) => () => {
    const entries = Array.from({ length: 100_001 }, (_, index) => entry(index));
    return parseJson(Buffer.from(`[${entries.join()}]`), { bytes: Infinity, values: Infinity });
  };

  test('may repeat the same fields', () => expect(parseList(() => '{"a":{"b":1},"c":1}')).not.toThrow());

  test.each([
    ['distinct keys', (index: number) => `{"k${index}":1}`],
    ['few keys in distinct orders', (index: number) => `{"a${index % 300}":1,"b${Math.floor(index / 300)}":1}`],
    ['a numeric key', () => '{"34":1}'],
    ['an escaped numeric key', () => String.raw`{"\u00334":1}`],
  ])('is refused if its objects have %s', (_, entry) =>
    expect(parseList(entry)).toThrow('exceeds the limit of 65536 distinct fields'),
  );

  test('is refused if it closes what it never opened', () => expect(parseList(() => '}"key":1')).toThrow('not valid'));
});

describe('a list', () => {
  let decoded = 0;
  const entry = z.object({ name: z.custom((value) => (decoded++, value === 'ok'), 'is wrong') });
  const decode = (schema: z.ZodType, list: unknown) => () => {
    decoded = 0;
    return decodeResponse(z.object({ list: schema }), bytesOf({ list }));
  };
  const [good, bad] = [{ name: 'ok' }, { name: 1 }];

  test.each([
    ['short', atMost(2, z.array(entry)), [good, good, good]],
    ['long', longList(2, entry), [good, good, good]],
    ['keyed', atMost(2, z.record(z.string(), entry)), { a: good, b: good, c: good }],
  ])('that is %s is counted before any entry is decoded', (_, schema, list) => {
    expect(decode(schema, list)).toThrow('list: exceeds the limit of 2 entries');
    expect(decoded).toBe(0);
  });

  test('that is long is decoded up to its first invalid entry', () => {
    expect(decode(longList(2, entry), [good, good])()).toEqual({ list: [good, good] });
    const many = Array.from({ length: 101 }, () => good);
    expect(decode(longList(999, entry), many)()).toEqual({ list: many });
    expect(decode(longList(999, entry), [...many, bad])).toThrow('list.101.name: is wrong');
    expect(decode(longList(9, entry), {})).toThrow('list: is not a list');
    expect(decode(longList(9, entry), [good, bad, bad, bad])).toThrow('list.1.name: is wrong');
    expect(decoded).toBe(2);
  });

  test.each(['\u001b[31m', 'x'.repeat(5000)])('does not put an unusual key in the message (%#)', (key) =>
    expect(decode(z.record(z.string(), entry), { [key]: bad })).toThrow(/^list\.\*\.name: is wrong$/),
  );

  test('has a limit in every driver', () => {
    const files = readdirSync('src/stores', { recursive: true, encoding: 'utf8' }).filter((name) =>
      name.endsWith('.ts'),
    );
    const unbounded = /(?<!atMost\(\s*\w+,\s*)\bz\s*\.(?:array|record|looseObject)\(/;
    expect(files.filter((name) => unbounded.test(readFileSync(`src/stores/${name}`, 'utf8')))).toEqual([]);
  });
});

test('a long error is neither kept nor quoted', () => {
  const text = 'x'.repeat(65_537);
  expect(new StatusError(httpResponse(500, text)).response).toMatchObject({ status: 500, body: { length: 0 } });
  expect(excerpt(text)).toBe('(65537 characters)');
});

describe('decoded responses', () => {
  const MiB = 1_048_576;
  const body = new Uint8Array(MiB);
  const ofSize = (bytes: number) => [{ name: 'x'.repeat(bytes) }, { name: null }];
  const refusal = 'the responses being evaluated exceed their share of the memory limit (2 MiB)';
  const keeping = (bytes: number) => async (keep: Keep) => keep(ofSize(bytes), body);

  test('share one limit until their read ends, and leave room for small ones', async () => {
    const retention = new Retention(2 * MiB);
    await retention.during(async (keep) => {
      keep(ofSize(2.2 * MiB), body);
      await expect(retention.during(keeping(MiB))).rejects.toThrow(refusal);
      await expect(retention.during(keeping(MiB / 5))).resolves.toBeUndefined();
    });
    await expect(retention.during(keeping(2 * MiB))).resolves.toBeUndefined();
  });

  test('are not counted after their read has ended', async () => {
    const retention = new Retention(2 * MiB);
    const late = await retention.during(async (keep) => keep);
    late(ofSize(2 * MiB), body);
    await expect(retention.during(keeping(2 * MiB))).resolves.toBeUndefined();
  });

  test('yield no placement if one did not fit, even if the read ignores that', async () => {
    const read = (keep: Keep) => keeping(3 * MiB)(keep).catch(() => ({ kind: 'known' }));
    expect(await new Retention(2 * MiB).forPlacement(read)).toEqual({ kind: 'unknown', cause: refusal });
  });
});
