import { requestCommand } from '../../api/request.ts';
import { quorumLostAdvice } from '../assess/advice.ts';
import type { Finding } from '../model/finding.ts';
import type { ScalingContext } from './scaling-context.ts';

/** Every StatefulSet is scaled to 0. Waking up with too few pods would leave members without theirs. */
export function hibernating({ set, desired, assessments, context: { settings } }: ScalingContext): Finding {
  const sizes = assessments.flatMap(({ target: { place } }) =>
    place?.set === set.name ? place.ordinal - set.start + 1 : [],
  );
  const replicas = sizes.length > 0 ? Math.max(...sizes) : desired;
  const message =
    `StatefulSet ${set.name} is scaled to 0, so spec.replicas (${desired}) is not applied. If its PVCs still exist, resume with: ` +
    `kubectl scale statefulset/${set.name} -n ${settings.namespace} --replicas=${replicas}`;
  return { status: 'Unknown', reason: 'Hibernating', message };
}

/** Another client has scaled the StatefulSet. The operator does not fight it. */
export function overruled(scaling: ScalingContext): Finding {
  const { set, desired } = scaling;
  const message =
    `Another client scaled StatefulSet ${set.name} to ${set.replicas} replicas, but spec.replicas is ${desired}. ` +
    `The operator does not revert this. ${remedyFor(scaling)}`;
  return { status: 'False', reason: 'ScalingOverruled', message };
}

function remedyFor({ set, context: { facts, settings, state, judgement } }: ScalingContext): string {
  if (state.problem?.reason === 'QuorumLost')
    return `${state.problem.message} ${quorumLostAdvice(facts, settings, judgement)}`;
  const raft = `raft/${facts.cluster.name} -n ${settings.namespace}`;
  // spec.replicas cannot be 0.
  const keep =
    set.replicas === 0
      ? `kubectl patch ${raft} --type=merge -p '{"spec":{"replicas":null}}'`
      : `kubectl scale ${raft} --replicas=${set.replicas}`;
  return `To keep this size, run \`${keep}\`. To return to spec.replicas, run \`${requestCommand(facts.cluster, settings.namespace)}\`.`;
}
