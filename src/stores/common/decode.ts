import { z } from 'zod';

import type { Member } from '../../membership/model/evidence.ts';
import { InvalidResponse } from './errors.ts';

/**
 * Decodes the fields of a JSON response that `schema` names, and ignores the rest. A duplicate key anywhere invalidates
 * the response, because Go never writes one. Throws `InvalidResponse`.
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
    // Drop the cause, because it quotes the body.
    throw new InvalidResponse('the response is not valid UTF-8 JSON, or has a duplicate key');
  }
}

/** An ID or a name, without control characters or U+FFFD (invalid UTF-8). Spaces are allowed. */
export const printableText = z
  .string()
  .max(256)
  .regex(/^[^\p{C}\uFFFD]*$/u, 'contains unprintable characters');

/** Go's uint64 as a decimal string. A JSON number is rejected, because it loses precision above 2^53. */
export const uint64 = z
  .string()
  .regex(/^(0|[1-9]\d{0,19})$/, 'is not a decimal number')
  .transform(BigInt)
  .refine((value) => value < 2n ** 64n, 'exceeds 64 bits');

/** An index or a term as a JSON number. Values above 2^53 lose precision and are rejected. */
export const indexSchema = z.int().min(0).transform(BigInt);

/** hashicorp/raft's node states. */
export const raftStateSchema = z.enum(['Leader', 'Follower', 'Candidate', 'Shutdown']);

/** A store's version, without a leading `v`. It is only informative, so an unprintable one is dropped. */
export const versionSchema = printableText
  .max(64)
  .transform((text) => text.replace(/^v(?=\d)/, '') || undefined)
  .optional()
  .catch(undefined);

/**
 * Throws `InvalidResponse` for a configuration that hashicorp/raft never accepts (`checkConfiguration`). Such a `field`
 * was misparsed, or did not come from the store.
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
 * Parses hashicorp/raft's last contact with the leader into milliseconds. Returns null for `never` (no contact since
 * the node started). Only a leader prints `0`, while a follower prints `0s` (v1.6.0 and v1.7.2, Stats). Throws an
 * `InvalidResponse` that names `field`.
 */
export function parseLastContact(text: string, field: string): number | null {
  if (text === 'never') return null;
  const contact = parseGoDuration(text);
  if (contact === undefined) throw new InvalidResponse(`${field} is not a Go duration`);
  return contact;
}

/**
 * The first label of a DNS name with an optional port, which is the pod name. Empty for an IP address, and for a label
 * over 63 characters, which the status could not hold.
 */
export function firstLabel(host: string): string {
  return /^(?!\d+\.\d+\.\d+\.\d+(?::|$))[^.:[\]]{1,63}(?=[.:]|$)/.exec(host)?.[0] ?? '';
}

const maxDurationLength = 64;
/** `time.Duration` counts nanoseconds in 63 bits. */
const maxDuration = 2 ** 63;

/** Nanoseconds per unit. Go prints the micro sign (U+00B5), and also parses the Greek letter (U+03BC) and `us`. */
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
 * Parses a duration like Go's `time.ParseDuration` (`169.586µs`, `1h2m3.5s`, `0`) into milliseconds. Undefined if it is
 * invalid. Signs are rejected, because stores only report elapsed time.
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
 * Parses JSON (RFC 8259). Throws `SyntaxError` or `TypeError` for invalid UTF-8, invalid JSON or a duplicate key.
 * Parsers disagree on the value of a duplicate key, and no store writes one.
 */
export function parseStrictJson(body: Uint8Array): unknown {
  const text = utf8.decode(body);
  const value: unknown = JSON.parse(text);
  if (countKeysInText(body) !== countParsedKeys(value)) throw new SyntaxError('A key appears twice');
  return value;
}

const utf8 = new TextDecoder('utf-8', { fatal: true });
const [colon, quote, backslash] = [0x3a, 0x22, 0x5c];

/** Outside strings, JSON has exactly one colon per key. No other UTF-8 character contains these bytes. */
function countKeysInText(body: Uint8Array): number {
  let keys = 0;
  for (let at = 0; at < body.length; at++) {
    if (body[at] === colon) keys++;
    else if (body[at] === quote) at = endOfString(body, at);
  }
  return keys;
}

/** The index of the unescaped quote that closes the string at `start`. */
function endOfString(body: Uint8Array, start: number): number {
  let at = start + 1;
  while (at < body.length && body[at] !== quote) at += body[at] === backslash ? 2 : 1;
  return at;
}

/** `JSON.parse` keeps one of each duplicate key. Iterative, because the server controls the nesting depth. */
function countParsedKeys(value: unknown): number {
  let keys = 0;
  const found = [value];
  const find = (one: unknown): void => {
    if (typeof one === 'object') found.push(one);
  };
  for (const each of found) {
    if (Array.isArray(each)) each.forEach(find);
    else if (isObject(each)) {
      // Parsed objects inherit no enumerable keys, and `Object.keys` would allocate an array for each object.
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
