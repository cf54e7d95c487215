import { z } from 'zod';

import { durationPattern, parseDuration } from './api/duration.ts';

/** What the flags take: whatever can mean only one thing, as people and other programs write it. */

/** `:8081` (every address, IPv6 or not), `127.0.0.1:8081`, `[::1]:8081` */
export const hostAndPort = /^\[?([^[\]]*)\]?:([0-9]{1,5})$/;

/** A port alone is one on every address. */
export const address = z
  .string()
  .transform((text) => (/^[1-9][0-9]*$/.test(text) ? `:${text}` : text))
  .pipe(
    z
      .string()
      .regex(hostAndPort, 'must be [HOST]:PORT, such as :8081')
      .refine((text) => Number(hostAndPort.exec(text)?.[2]) <= 65_535, 'the port must be at most 65535'),
  );

/** An address, or `0`, as in controller-runtime. */
export function nowhereOr(somewhere: typeof address) {
  return z.union([z.literal(['', '0']), somewhere], { error: 'must be [HOST]:PORT, such as :8080, or 0' });
}

/** Milliseconds. */
export const duration = z
  .string()
  .regex(durationPattern, 'must be a duration such as 15s or 1m')
  .transform(parseDuration);

const quantityPattern = /^(\d+(?:\.\d+)?) ?(?:([KMGT])(i?))?B?$/i;

/** Bytes, from a Kubernetes quantity (`512Mi`, `1G`) or as GOMEMLIMIT has it (`512MiB`). */
export const bytes = z
  .string()
  .regex(quantityPattern, 'must be an amount of memory such as 512Mi or 1Gi')
  .transform((text) => {
    const [, amount, prefix = ' ', binary] = quantityPattern.exec(text) ?? [];
    return Number(amount) * (binary ? 1024 : 1000) ** ' KMGT'.indexOf(prefix.toUpperCase());
  })
  .refine((amount) => amount >= 2 ** 20, 'must be at least 1Mi. Add a unit, as in 512Mi');

/** As Go reads it, which other operators are written in, and as YAML does. */
export const yesOrNo = z
  .string()
  .toLowerCase()
  .pipe(z.enum(['true', 't', '1', 'yes', 'on', 'false', 'f', '0', 'no', 'off'], { error: 'must be true or false' }))
  .transform((text) => ['true', 't', '1', 'yes', 'on'].includes(text));

export const logLevel = z
  .string()
  .toLowerCase()
  .transform((text) => (text === 'warning' ? 'warn' : text))
  .pipe(z.enum(['debug', 'info', 'warn', 'error']));
