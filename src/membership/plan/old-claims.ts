import { podName } from '../model/observation.ts';
import type { ScalingContext } from './scaling-context.ts';
import type { OldClaims } from '../model/action.ts';

/** Of the pod that comes next. Nothing is lost with the data of a member that the operator has removed itself. */
export function oldClaims({ set, context: { facts, traits } }: ScalingContext): OldClaims | undefined {
  if (traits.rejoins || set.claims.length === 0) return undefined;
  const pod = podName(set.name, set.start + set.replicas);
  const claims = set.claims.map((template) => `${template}-${pod}`);
  const isProven = facts.cluster.status.removals?.some((removal) => removal.pod === pod) ?? false;
  const cure = `${isProven ? 'delete' : 'keep a copy, then delete'} PersistentVolumeClaim ${claims.join(' and ')}`;
  return { claims, message: `${pod} would find the data of a removed member, and could not start on it: ${cure}.` };
}
