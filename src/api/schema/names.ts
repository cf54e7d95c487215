import { z } from 'zod';

import { matches, withRules } from './rule.ts';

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
