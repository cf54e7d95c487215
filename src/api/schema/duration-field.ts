import { z } from 'zod';

import { durationPattern, parseDuration } from '../duration.ts';
import { withRules } from './rule.ts';

interface Range {
  readonly from: string;
  readonly to: string;
}

/** A duration within a range, both ends included, with its default. */
export function durationField(description: string, defaultValue: string, range: Range) {
  return duration(defaultValue, range).default(defaultValue).meta(durationMeta(description, range));
}

/** The same, but the API server stores no default, so an object that omits it stays as an earlier version wrote it. */
export function optionalDurationField(description: string, defaultValue: string, range: Range) {
  return duration(defaultValue, range)
    .optional()
    .meta(durationMeta(`${description} Default: ${defaultValue}.`, range));
}

function durationMeta(description: string, { from, to }: Range) {
  return { 'x-kubernetes-int-or-string': true, description: `${description} Range: ${from} to ${to}.` };
}

function duration(example: string, { from, to }: Range) {
  return withRules(z.string().max(18).regex(durationPattern), {
    // Its type first, since a number of seconds comes here too, then its pattern: of anything else duration() makes an error
    // that tells a person nothing.
    cel:
      `type(self) == string && self.matches('${durationPattern.source}') && ` +
      `duration(self) >= duration('${from}') && duration(self) <= duration('${to}')`,
    message: `must be a duration from ${from} to ${to} in whole hours, minutes and seconds, such as ${example}`,
    holds: (text) =>
      durationPattern.test(text) &&
      parseDuration(text) >= parseDuration(from) &&
      parseDuration(text) <= parseDuration(to),
  });
}
