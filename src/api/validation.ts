import { z } from 'zod';

import { durationPattern, parseDuration } from './duration.ts';

/** A condition on a field, in the two places that hold it: the API server (CEL) and the operator (`holds`). */
interface Rule<T> {
  /** What a person does about it, worded to follow the path of the field, as in `kubectl`'s answer. */
  readonly message: string;
  /** A CEL expression over `self`, within the cost limits of the API server. */
  readonly cel: string;
  /**
   * The same in TypeScript, for objects that were stored under another version of the CRD. Left out for a rule about
   * a change, which only the API server sees.
   */
  readonly holds?: (value: T) => boolean;
  /** The property of `self` to blame; without it `self`. */
  readonly field?: string;
}

/** `schema` with `rules`, in both places. For what a pattern or a bound cannot say, or cannot say in words. */
export function withRules<S extends z.ZodType>(schema: S, ...rules: readonly Rule<z.output<S>>[]): S {
  let refined = schema;
  for (const { holds, message, field } of rules) {
    if (holds) refined = refined.refine(holds, { message, path: field === undefined ? [] : [field] });
  }
  return refined.meta({
    'x-kubernetes-validations': rules.map(({ cel: rule, message, field }) =>
      field === undefined ? { rule, message } : { rule, message, fieldPath: `.${field}` },
    ),
  });
}

/** The rule that a text matches `pattern`, told in words. The pattern must be one for RE2, too. */
export function matches(pattern: RegExp, message: string): Rule<string> {
  return {
    cel: `self.matches(r'${pattern.source}')`,
    message,
    holds: (text) => pattern.test(text),
  };
}

/** A list of different values: two who apply it own their entries, not the whole list. */
export function asSet<T extends string | number>(list: z.ZodArray<z.ZodType<T>>) {
  return list.check(uniqueBy((value: T) => value)).meta({ 'x-kubernetes-list-type': 'set' });
}

/** A list of objects that differ in `key`: two who apply it own their entries, not the whole list. */
export function asMap<S extends z.ZodObject>(list: z.ZodArray<S>, key: string & keyof z.output<S>) {
  return list
    .check(uniqueBy((entry: z.output<S>) => String(entry[key])))
    .meta({ 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': [key] });
}

/** What the API server makes of these list types: it refuses an entry whose key came before. */
function uniqueBy<T>(keyOf: (entry: T) => string | number) {
  return z.superRefine<T[]>((entries, context) => {
    const seen = new Set<string | number>();
    entries.forEach((entry, index) => {
      const key = keyOf(entry);
      if (seen.has(key)) context.addIssue({ code: 'custom', message: `Duplicate value: ${key}`, path: [index] });
      seen.add(key);
    });
  });
}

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

/** DNS-1123, the alphabet of Kubernetes names. */
const label = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/;
const subdomain = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;
const secretKey = /^[-._a-zA-Z0-9]+$/;
const visible = /^[!-~]+$/;

function patternString(pattern: RegExp, maxLength: number, message: string): z.ZodString {
  return withRules(z.string().max(maxLength).regex(pattern), matches(pattern, message));
}

/** 52: the longest name whose pods still get their `controller-revision-hash` label. */
export const statefulSetName = patternString(
  label,
  52,
  "must be the name of a StatefulSet in this namespace: lower-case letters, digits and '-', such as arc-writer",
);

export const secretName = patternString(
  subdomain,
  253,
  "must be the name of a Secret in this namespace: lower-case letters, digits, '-' and '.'",
);

export const configMapName = patternString(
  subdomain,
  253,
  "must be the name of a ConfigMap in this namespace: lower-case letters, digits, '-' and '.'",
);

export const serviceAccountName = patternString(
  subdomain,
  253,
  "must be the name of a ServiceAccount in this namespace: lower-case letters, digits, '-' and '.'",
);

export const authRoleName = patternString(
  /^\w[-.\w]*$/,
  128,
  "must be the name of a role of the auth method: letters, digits, '-', '_' and '.'",
);

/** Becomes part of a URL, so no segment is empty or starts with a dot. */
const mountPath = /^\w[-.\w]*(\/\w[-.\w]*)*$/;
const apiPrefix = /^(v1\/)?auth\//;

export const authMountPath = withRules(
  z.string().max(128).regex(mountPath),
  matches(mountPath, "must be a plain path such as kubernetes or clusters/prod, without '/' at either end"),
  {
    cel: `!self.matches(r'${apiPrefix.source}')`,
    message: 'must not start with auth/ or v1/auth/: use the rest of the path, such as kubernetes',
    holds: (path) => !apiPrefix.test(path),
  },
);

export const secretKeyName = patternString(
  secretKey,
  253,
  "must be a key of the Secret or ConfigMap: letters, digits, '-', '_' and '.'",
);

/** A DNS name in which `{pod}` may stand for the name of the pod that is asked. */
const podDomain =
  /^([a-z0-9]|\{pod\})(([-a-z0-9]|\{pod\})*([a-z0-9]|\{pod\}))?(\.([a-z0-9]|\{pod\})(([-a-z0-9]|\{pod\})*([a-z0-9]|\{pod\}))?)*$/;

export const serverName = patternString(
  podDomain,
  253,
  'must be a DNS name in lower case, such as arc.example.com or {pod}.etcd.default.svc, without scheme or port',
);

export const username = patternString(visible, 256, 'must be a username without spaces, such as root');

/** An id as a person writes it down. */
export function memberId(maxLength: number): z.ZodString {
  return patternString(visible, maxLength, 'must be a member ID exactly as the store reports it, without spaces');
}
