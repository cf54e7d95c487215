import { ageOf, oldDataGuide, removalIn } from '../assess/rejoin/pvcs.ts';
import { memberNameOf, templateProblem, unknownStartup } from '../assess/rejoin/template.ts';
import type { Refusal } from '../checks/refusal.ts';
import type { OldClaims } from '../model/action.ts';
import { blocked } from './check.ts';
import type { Step } from './check.ts';
import { nextPodOf } from './scaling-context.ts';
import { pvcsOf } from '../views/volumes.ts';
import type { ScalingContext } from './scaling-context.ts';

/** The PVCs that must be gone before the next pod is created. They are named for deletion only if that loses nothing. */
export function oldClaims({ set, context: { facts, settings, traits } }: ScalingContext): OldClaims | undefined {
  if (traits.rejoins || set.claims.length === 0 || set.startup?.kind === 'repairsItself') return undefined;
  const pod = nextPodOf(set);
  const claims = pvcsOf(set, pod);
  const removal = removalIn(pod, facts);
  const message =
    removal && ageOf(claims, removal, facts) === 'older'
      ? `Pod ${pod} cannot start on the data of its removed member. Run \`kubectl delete pvc ${claims.join(' ')} -n ${settings.namespace}\`.`
      : `Pod ${pod} would start on an existing PVC, which may hold writes that the cluster does not have. Back the volume up before you replace it (${oldDataGuide}).`;
  return { claims, message: [unknownStartup(set, { traits }), message].filter(Boolean).join(' ') };
}

/** The next pod must be able to join with an empty volume, unless it is still a member and returns on its data. */
export function templateCanJoin(_: Step, { set, context }: ScalingContext): Refusal | undefined {
  const ordinal = set.start + set.replicas;
  const name = memberNameOf(set, ordinal, context);
  if (context.judgement.configuration.some((member) => member.name === name && member.neverRan !== true))
    return undefined;
  const message = templateProblem(set, ordinal, context);
  return message === undefined ? undefined : blocked(message);
}
