/** Advice for a pod that cannot join because of the way in which it starts. */
import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import { counted } from '../../../api/text.ts';
import { isStarting } from '../../assess/non-members.ts';
import { waitsForPeers } from '../../assess/rejoining.ts';
import { podName } from '../../model/observation.ts';
import type { PodOrdinal, SetFacts } from '../../model/observation.ts';
import type { TemplateCannotJoin, TooFewLivePods } from '../../model/symptoms.ts';
import type { Context } from '../../state/context.ts';
import { failureOf, whyNotRunning } from '../../views/not-running.ts';
import { scaleTo } from './scale-command.ts';
import { replaceStep } from './repair.ts';

const chartPage = 'docs/stores/etcd.md#helm-chart';

/**
 * A rolling update while a pod is down could cost quorum, or move leadership while a volume is lost. A chart's preStop hook also
 * removes the member of each pod that it restarts. A partition cannot protect the pods above the broken one.
 */
export function templateAdvice({ set, pod, setting, peers, chartValues }: TemplateCannotJoin): Message {
  const edit = { kind: 'EditPodTemplate', statefulSet: set.name } as const;
  const [state, value] = peers
    ? [`${pod} can join only if its peer list matches the members.`, ` to exactly ${peers.join(', ')}`]
    : [`With an empty volume, ${pod} would start a second cluster.`, ''];
  const isRolling = set.rolling > 0;
  if (chartValues) {
    const lead = `First set ${inChart(isRolling ? [...chartValues, 'updateStrategy.type=OnDelete'] : chartValues)}`;
    const why = isRolling ? ', in one upgrade so that no live voter restarts' : '';
    return sentences(state, step(edit, { lead, tail: `${why} (${chartPage}).` }));
  }
  const safely = isRolling ? ', with updateStrategy OnDelete so that no live voter restarts' : '';
  const lead = `First set \`${setting}\`${value} in the pod template of StatefulSet ${set.name}${safely}`;
  return sentences(state, step(edit, { lead }));
}

/** An edit with kubectl would make the next upgrade with Helm 4 fail on a field conflict. */
export function inChart(values: readonly string[]): string {
  return `${values.map((value) => `\`${value}\``).join(' and ')} in the Helm values of its chart`;
}

export function fewerPodsAdvice({ set, live, fewerReplicas }: TooFewLivePods, context: Context): Message {
  const state = `The start script adds a member only while half of the ${set.replicas} pods are healthy, and the cluster has ${counted(live, 'live member')}.`;
  if (fewerReplicas === undefined) {
    const lead = 'Restore the other pods from a live member (docs/runbooks/recover-etcd.md)';
    return sentences(state, step({ kind: 'RecoverData', namespace: context.settings.namespace }, { lead }));
  }
  const back = { condition: `Once all ${fewerReplicas} pods are live voters`, lead: 'run', isSequel: true } as const;
  return sentences(
    state,
    live === 1 && secondVoterWarning(set),
    step(scaleTo(set.name, fewerReplicas, context), { lead: 'To let one pod join at a time, run' }),
    step(scaleTo(set.name, set.replicas, context), back),
  );
}

/** A script adds a voter, which a sole voter needs for quorum at once. With its trial start, Bitnami's chart 8 took 134 s. */
export function secondVoterWarning({ startup }: Pick<SetFacts, 'startup'>): string {
  const isSlow = startup?.kind === 'addsItself' && startup.source === 'bitnami';
  return `Writes stop while the second voter joins${isSlow ? ', which can take over 2 minutes' : ''}.`;
}

/** For a member whose pod runs, but not its server. Kubernetes reports no crash until a liveness probe kills the script. */
export function waitingScriptAdvice({ set: name, ordinal }: PodOrdinal, context: Context): Message | undefined {
  const pod = podName(name, ordinal);
  const [set, own] = [context.facts.sets.get(name), context.facts.pods.get(pod)];
  if (!context.state.leader || typeof set !== 'object' || !waitsForPeers(set)) return undefined;
  if (typeof own !== 'object' || own.ready === true) return undefined;
  if (whyNotRunning(pod, context) || failureOf(pod, context) !== 'unreachable' || isStarting(pod, context))
    return undefined;
  const condition = 'If its log shows that the start script cannot add its member';
  return text`${replaceStep(pod, { condition }, context)}`;
}
