import { z } from 'zod';

import { disruptionGuardKey, liftedValue } from './disruption-guard.ts';

/** With the value `true` on a suspended RaftCluster, its StatefulSets may be scaled to 0. */
export const hibernationAnnotation = 'raftcluster.dev/allow-hibernation';

/** Changing this annotation requests an immediate reconcile. The value itself has no meaning. */
export const requestAnnotation = 'raftcluster.dev/requestedAt';
/** The equivalent annotation of Flux. */
export const fluxAnnotation = 'reconcile.fluxcd.io/requestedAt';

/** The only annotations that decoding keeps. */
export const requestAnnotations = z
  .object({
    [requestAnnotation]: z.string().optional(),
    [fluxAnnotation]: z.string().optional(),
    [disruptionGuardKey]: z.string().optional(),
  })
  .optional();

export type RequestAnnotations = z.output<typeof requestAnnotations>;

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
