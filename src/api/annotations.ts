import { z } from 'zod';

import { clipped } from './limits.ts';
import { disruptionGuardKey, liftedValue } from './disruption-guard.ts';
import { sh } from './shell.ts';
import { printable } from './text.ts';

/** Changing this annotation requests an immediate reconcile. The value itself has no meaning. */
export const requestAnnotation = 'raftcluster.dev/requestedAt';
/** The equivalent annotation of Flux. */
const fluxAnnotation = 'reconcile.fluxcd.io/requestedAt';

/** The command that requests a reconcile. */
export function requestCommand({ name }: { readonly name: string }, namespace: string): string {
  return sh`kubectl raft reconcile ${name} -n ${namespace}`;
}

/** The only annotations that decoding keeps. */
export const requestAnnotations = z
  .object({
    [requestAnnotation]: z.string().optional(),
    [fluxAnnotation]: z.string().optional(),
    [disruptionGuardKey]: z.string().optional(),
  })
  .optional();

export type RequestAnnotations = z.output<typeof requestAnnotations>;

/**
 * The value for `status.lastHandledReconcileAt`, as it will be stored. Compare that field with this, not with the raw
 * annotation. The operator's own annotation takes precedence over Flux's.
 */
export function requestedAt(annotations: RequestAnnotations): string | undefined {
  const value = annotations?.[requestAnnotation] ?? annotations?.[fluxAnnotation];
  return value === undefined ? undefined : clipped(printable(value));
}

export function isGuardLifted(annotations: RequestAnnotations): boolean {
  return annotations?.[disruptionGuardKey] === liftedValue;
}

/** Whether both request annotations and the guard annotation are unchanged. */
export function isSameRequest(before: RequestAnnotations, after: RequestAnnotations): boolean {
  return (
    before?.[requestAnnotation] === after?.[requestAnnotation] &&
    before?.[fluxAnnotation] === after?.[fluxAnnotation] &&
    isGuardLifted(before) === isGuardLifted(after)
  );
}
