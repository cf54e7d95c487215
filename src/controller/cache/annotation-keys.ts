import { fluxAnnotation, requestAnnotation } from '../../api/annotations.ts';
import type { RequestAnnotations } from '../../api/annotations.ts';
import { limits } from '../../api/limits.ts';
import { printable } from '../../api/text.ts';
import { sha256 } from '../../ports/digest.ts';

// The status records which value of an annotation was handled. Every string of a status is cleaned and shortened for display,
// so a value is compared in a form that neither changes.

/** The value for `status.lastHandledReconcileAt`. The operator's own annotation takes precedence over Flux's. */
export function requestedAt(annotations: RequestAnnotations): string | undefined {
  const value = annotations?.[requestAnnotation] ?? annotations?.[fluxAnnotation];
  return value === undefined ? undefined : keyOf(value);
}

/** How people and charts write that something is off. */
const off: ReadonlySet<string> = new Set(['', 'false', 'no', 'off', '0']);

/** The value for `status.disruptionGuard.bypasses[].request`. Undefined if the annotation requests nothing. */
export function bypassRequestOf(annotation: string | undefined): string | undefined {
  const value = (annotation ?? '').trim();
  return off.has(value.toLowerCase()) ? undefined : keyOf(value);
}

/** The value, or its digest if a status cannot hold it. The line break that ends a YAML block scalar counts as a space. */
function keyOf(value: string): string {
  const line = value.replace(/\n$/, ' ');
  return line.length <= limits.text && printable(line) === line ? line : `sha256:${sha256(value)}`;
}
