import { z } from 'zod';

import { durationPattern, parseDuration } from './duration.ts';

/** A validation rule that both the API server (`cel`) and the operator (`holds`) enforce. */
interface Rule<T> {
  /** What the user should do, worded to follow the field path in the error that kubectl prints. */
  readonly message: string;
  /** A CEL expression over `self`, within the cost limits of the API server. */
  readonly cel: string;
  /**
   * The same rule in TypeScript, for objects stored under another version of the CRD. Omitted for transition rules,
   * which only the API server can evaluate.
   */
  readonly holds?: (value: T) => boolean;
  /** The property of `self` that the error names. Defaults to `self`. */
  readonly field?: string;
}

/**
 * Adds `rules` to the schema and the CRD. Use it where a pattern or bound cannot express a rule, or gives an unclear
 * error.
 */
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

/** A rule that gives a pattern a readable error. The pattern must also be valid in RE2. */
export function matches(pattern: RegExp, message: string): Rule<string> {
  return {
    cel: `self.matches(r'${pattern.source}')`,
    message,
    holds: (text) => pattern.test(text),
  };
}

/** A list of unique values. With server-side apply, each field manager owns only its own entries. */
export function asSet<T extends string | number>(list: z.ZodArray<z.ZodType<T>>) {
  return list.check(uniqueBy((value: T) => value)).meta({ 'x-kubernetes-list-type': 'set' });
}

/** A list of objects with a unique `key`. With server-side apply, each field manager owns only its own entries. */
export function asMap<S extends z.ZodObject>(list: z.ZodArray<S>, key: string & keyof z.output<S>) {
  return list
    .check(uniqueBy((entry: z.output<S>) => String(entry[key])))
    .meta({ 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': [key] });
}

/** Rejects duplicate keys, as the API server does for these list types. */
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

/**
 * Like `durationField`, but without a stored default, so an object that omits it stays as an earlier version wrote it.
 */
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
    // Check the type first, because the field also admits integers, and then the pattern. On any other input,
    // duration() fails with an unhelpful error.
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

/** DNS-1123 names. */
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

/** A DNS name in which `{pod}` may stand for the name of the queried pod. */
const podDomain =
  /^([a-z0-9]|\{pod\})(([-a-z0-9]|\{pod\})*([a-z0-9]|\{pod\}))?(\.([a-z0-9]|\{pod\})(([-a-z0-9]|\{pod\})*([a-z0-9]|\{pod\}))?)*$/;

export const serverName = patternString(
  podDomain,
  253,
  'must be a DNS name in lower case, such as arc.example.com or {pod}.etcd.default.svc, without scheme or port',
);

export const username = patternString(visible, 256, 'must be a username without spaces, such as root');

/** A member ID in a spec. */
export function memberId(maxLength: number): z.ZodString {
  return patternString(visible, maxLength, 'must be a member ID exactly as the store reports it, without spaces');
}
