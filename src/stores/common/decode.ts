import { z } from 'zod';

import type { Member } from '../../membership/model/evidence.ts';
import { InvalidResponse } from './errors.ts';
import { isObject, parseJson } from './json.ts';
import type { ResponseLimits } from './json.ts';

/**
 * Decodes the fields of a JSON response that `schema` names, and ignores the rest. Every list and map in `schema` must
 * use `atMost` or `longList`, because zod builds an error for each invalid entry. Throws `InvalidResponse`.
 */
export function decodeResponse<Schema extends z.ZodType>(
  schema: Schema,
  body: Uint8Array,
  limits?: ResponseLimits,
): z.output<Schema> {
  const result = schema.safeParse(parseJson(body, limits));
  if (result.success) return result.data;
  throw new InvalidResponse(result.error.issues.slice(0, 1).map(describeIssue).join());
}

/** The keys of a map are the store's text. One that does not look like a field name or an ID is left out. */
function describeIssue({ path, message }: z.core.$ZodIssue): string {
  const keys = path.map(String).map((key) => (/^[\w$-]{1,24}$/.test(key) ? key : '*'));
  return `${keys.join('.') || 'response'}: ${message}`;
}

/** A list or a map whose entries are counted before any is decoded. For more than about 1,000, use `longList`. */
export function atMost<Output>(max: number, schema: z.ZodType<Output>): z.ZodType<Output> {
  const fits = (value: unknown): boolean =>
    !isObject(value) || (Array.isArray(value) ? value : Object.keys(value)).length <= max;
  return z.custom(fits, `exceeds the limit of ${max} entries`).pipe(schema);
}

/** A list that is decoded only up to its first invalid entry. */
export function longList<Entry extends z.ZodType>(max: number, entry: Entry) {
  let compiled: Entry | undefined;
  return atMost(max, z.custom<readonly unknown[]>(Array.isArray, 'is not a list')).transform((list, context) => {
    // Compiling takes memory, and pays off only for many entries.
    const schema = list.length > 100 ? (compiled ??= z.compile(entry)) : entry;
    const entries: z.output<Entry>[] = [];
    for (const input of list) {
      const result = schema.safeParse(input);
      if (!result.success) {
        for (const { path, message } of result.error.issues.slice(0, 1))
          context.issues.push({ code: 'custom', input, path: [entries.length, ...path], message });
        return z.NEVER;
      }
      entries.push(result.data);
    }
    return entries;
  });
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

/** A server's data directory. A relative path is dropped, because the working directory is unknown. */
export const directorySchema = printableText.startsWith('/').optional().catch(undefined);

/**
 * Throws `InvalidResponse` for a configuration that hashicorp/raft never accepts (`checkConfiguration`). Such a `field`
 * was misparsed, or did not come from the store.
 */
export function validateMembers(members: readonly Member[], field: string): void {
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
