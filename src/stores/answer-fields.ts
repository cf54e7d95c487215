import { z } from 'zod';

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
