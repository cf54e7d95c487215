import { z } from 'zod';

import { limits } from './limits.ts';
import { reasonTexts } from './reasons.ts';
import type { Reason } from './reasons.ts';
import { intern } from './recent-cache.ts';

export const count = z.int32().min(0);

/** A Raft term or log index. It is a decimal string, because it may exceed the range of a JSON number. */
export const counter = z
  .string()
  .max(20)
  .regex(/^[0-9]+$/);

/** A member ID as the store reports it. */
export const memberId = z.string().min(1).max(limits.memberId);

/** Wall time, RFC 3339. */
export const time = z.iso.datetime({ offset: true }).overwrite(intern);

export const message = z.string().max(limits.text).overwrite(intern);

/** A newer version may have stored a reason that this one does not know. Such a reason permits nothing. */
export type StoredReason = Reason | (string & {});

export function isKnownReason(stored: StoredReason): stored is Reason {
  return Object.hasOwn(reasonTexts, stored);
}

/** Only its format is validated, so that the CRD and a reader accept the reasons of a newer operator. */
export const reason: z.ZodType<StoredReason, string> = z
  .string()
  .max(64)
  .regex(/^[A-Z][A-Za-z]*$/)
  .overwrite(intern);
