import { z } from 'zod';

import type { Member } from '../../membership/model/evidence.ts';
import { InvalidResponse } from './errors.ts';

/**
 * The parts of a store's answer that `schema` names; what else it holds is ignored, but for a key that appears twice: Go
 * writes none, so the whole answer is not the store's. Throws `InvalidResponse`.
 */
export function decodeResponse<Schema extends z.ZodType>(schema: Schema, body: Uint8Array): z.output<Schema> {
  const result = schema.safeParse(parseJson(body));
  if (result.success) return result.data;
  const [first] = result.error.issues.map(({ path, message }) => `${path.join('.') || 'response'}: ${message}`);
  throw new InvalidResponse(first);
}

function parseJson(body: Uint8Array): unknown {
  try {
    return parseStrictJson(body);
  } catch {
    // The cause quotes the body.
    throw new InvalidResponse('the response is not valid UTF-8 JSON, or has a duplicate key');
  }
}

/** An id or a name: nothing that a terminal would act on or that is no text (U+FFFD). May hold spaces. */
export const printableText = z
  .string()
  .max(256)
  .regex(/^[^\p{C}\uFFFD]*$/u, 'contains unprintable characters');

/** Go's uint64 as decimal text. A JSON number is refused: beyond 2^53 it would be another one. */
export const uint64 = z
  .string()
  .regex(/^(0|[1-9]\d{0,19})$/, 'is not a decimal number')
  .transform(BigInt)
  .refine((value) => value < 2n ** 64n, 'exceeds 64 bits');

/** A store's version, without a leading `v`. It is only informative, so one that cannot be shown is left out. */
export const versionSchema = printableText
  .max(64)
  .transform((text) => text.replace(/^v(?=\d)/, '') || undefined)
  .optional()
  .catch(undefined);

/**
 * What hashicorp/raft lets into no configuration (`checkConfiguration`) says that `field` was misread, or is not the
 * store's. Throws `InvalidResponse`.
 */
export function checkMembers(members: readonly Member[], field: string): void {
  const fail = (problem: string): never => {
    throw new InvalidResponse(`${field} ${problem}`);
  };
  if (new Set(members.map(({ id }) => id)).size < members.length) fail('lists an ID twice');
  if (new Set(members.map(({ address }) => address)).size < members.length) fail('lists an address twice');
  if (!members.some(({ suffrage }) => suffrage === 'Voter')) fail('has no voter');
}

/**
 * Milliseconds since a node has heard from its leader, as hashicorp/raft prints it: a Go duration, `never` since it
 * started; only a leader prints `0`, a follower that has just heard `0s` (v1.6.0 and v1.7.2, Stats). Throws
 * `InvalidResponse` that names `field`.
 */
export function parseLastContact(text: string, field: string): number | null {
  if (text === 'never') return null;
  const contact = parseGoDuration(text);
  if (contact === undefined) throw new InvalidResponse(`${field} is not a Go duration`);
  return contact;
}

/** Of a host, a DNS name with or without a port: the pod that it names. An IP address has none. None is longer: a status could not hold what is. */
export function firstLabel(host: string): string {
  return /^(?!\d+\.\d+\.\d+\.\d+(?::|$))[^.:[\]]{1,63}(?=[.:]|$)/.exec(host)?.[0] ?? '';
}

const maxDurationLength = 64;
/** `time.Duration` counts nanoseconds in 63 bits. */
const maxDuration = 2 ** 63;

/** Nanoseconds a unit. Go prints the micro sign (U+00B5); it reads the Greek letter (U+03BC) and `us` as well. */
const durationUnits: Readonly<Record<string, number>> = {
  ns: 1,
  us: 1e3,
  '\u00b5s': 1e3,
  '\u03bcs': 1e3,
  ms: 1e6,
  s: 1e9,
  m: 60e9,
  h: 3_600e9,
};

const durationPart = /(\d+\.?\d*|\.\d+)(ns|us|\u00b5s|\u03bcs|ms|s|m|h)/y;

/**
 * A duration as Go's `time.ParseDuration` reads it (`169.586µs`, `1h2m3.5s`, `0`), in milliseconds. Signs are
 * refused: nothing that a store measures lies in the future. `undefined`: it is none.
 */
export function parseGoDuration(text: string): number | undefined {
  if (text === '0') return 0;
  if (text === '' || text.length > maxDurationLength) return undefined;
  let nanoseconds = 0;
  let at = 0;
  while (at < text.length) {
    durationPart.lastIndex = at;
    const [, amount, unit = ''] = durationPart.exec(text) ?? [];
    const size = durationUnits[unit];
    if (size === undefined) return undefined;
    nanoseconds += Number(amount) * size;
    at = durationPart.lastIndex;
  }
  return nanoseconds <= maxDuration ? Math.round(nanoseconds) / 1e6 : undefined;
}

/**
 * Reads `body` as JSON (RFC 8259) that says one thing only. Throws `SyntaxError` or `TypeError` for what is not UTF-8, not
 * JSON, or names a key of one object twice: parsers differ in which value they take, and no store writes such a thing.
 */
export function parseStrictJson(body: Uint8Array): unknown {
  const text = utf8.decode(body);
  const value: unknown = JSON.parse(text);
  if (countKeysInText(body) !== countParsedKeys(value)) throw new SyntaxError('A key appears twice');
  return value;
}

const utf8 = new TextDecoder('utf-8', { fatal: true });
const [colon, quote, backslash] = [0x3a, 0x22, 0x5c];

/** In JSON, outside of its strings, a colon follows a key and nothing else does. In UTF-8 no other character has these bytes. */
function countKeysInText(body: Uint8Array): number {
  let keys = 0;
  for (let at = 0; at < body.length; at++) {
    if (body[at] === colon) keys++;
    else if (body[at] === quote) at = endOfString(body, at);
  }
  return keys;
}

/** Where the string ends that begins at `start`: at the first quote that no backslash escapes. */
function endOfString(body: Uint8Array, start: number): number {
  let at = start + 1;
  while (at < body.length && body[at] !== quote) at += body[at] === backslash ? 2 : 1;
  return at;
}

/** `JSON.parse` keeps of each key one. Without recursion: how deep an answer is nested is not ours to say. */
function countParsedKeys(value: unknown): number {
  let keys = 0;
  const found = [value];
  const find = (one: unknown): void => {
    if (typeof one === 'object') found.push(one);
  };
  for (const each of found) {
    if (Array.isArray(each)) each.forEach(find);
    else if (isObject(each)) {
      // What JSON.parse makes inherits nothing that would be counted; a list of the keys would be made for each object.
      for (const key in each) {
        keys++;
        find(each[key]);
      }
    }
  }
  return keys;
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
