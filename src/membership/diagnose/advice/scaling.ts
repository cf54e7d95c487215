import type { OtherCommand } from '../../../api/advice/command.ts';
import { diagnosed } from '../../../api/advice/message.ts';
import type { Message } from '../../../api/advice/message.ts';
import { step, stoppingStep } from '../../../api/advice/step.ts';
import type { Wording } from '../../../api/advice/step.ts';
import { fromParts, sentences, text } from '../../../api/advice/text.ts';
import type { ClusterAssessment } from '../../assess/assess.ts';
import { guardedAmong } from '../../assess/deletion-guard.ts';
import { oldDataGuide } from '../../assess/storage.ts';
import type { ScalingSymptom, Size } from '../../model/symptoms.ts';
import { stopVerdict } from '../pods/stop-verdict.ts';
import { inWords } from './in-words.ts';
import { inChart } from '../pods/start-script.ts';
import { scaleTo } from '../pods/scale-command.ts';
import type { AdviceTable } from './table.ts';

const sizeWordings = {
  RolloutFinishes: { lead: 'Scale back until the rollout has finished' },
  NonMembersLeave: { condition: 'If they cannot join', lead: 'scale back' },
} as const;

export const scalingAdvice: AdviceTable<ScalingSymptom> = {
  SizeNeeded: ({ need, sizes }, { context }) =>
    fromParts(
      sizes.map(({ statefulSet, replicas }, index) => {
        const words: Wording = index === 0 ? sizeWordings[need] : { lead: ' and', isSequel: true };
        const tail = index < sizes.length - 1 ? '' : '.';
        return step(scaleTo(statefulSet, replicas, context), { ...words, form: 'parentheses', tail });
      }),
    ),
  ScaledToZero: ({ size }, cluster) => {
    const words = { condition: 'If its PVCs still exist', lead: 'resume with:', form: 'bare', tail: '' } as const;
    return text`${step(scaleItself(size, cluster), words)}`;
  },
  ScaledByOther: ({ size: { statefulSet, replicas } }, cluster) => {
    // spec.replicas cannot be 0.
    const keep =
      replicas === 0
        ? ({ kind: 'UnsetReplicas', ...siteOf(cluster) } as const)
        : scaleTo(statefulSet, replicas, cluster.context);
    return sentences(
      step(keep, { lead: 'To keep this size, run' }),
      step({ kind: 'Reconcile', ...siteOf(cluster) }, { lead: 'To return to spec.replicas, run' }),
    );
  },
  SizeContested: (_, cluster) => {
    const lead =
      'Install the scale-down guard and set spec.scaleDownGuard to Enforce, or configure that tool with the value of ' +
      'spec.replicas and run:';
    return text`${step({ kind: 'Reconcile', ...siteOf(cluster) }, { lead, form: 'bare', tail: '' })}`;
  },
  ScaleDownDeadlocked: ({ size }, cluster) =>
    sentences(
      step(scaleItself(size, cluster), { lead: 'Undo the scale-down with', tail: ',' }),
      step({ kind: 'Reconcile', ...siteOf(cluster) }, { lead: 'then let the operator repeat it:', isSequel: true }),
    ),
  LastPodMayJoin: ({ size, isGuarded }, cluster) => {
    const words = isGuarded
      ? { lead: 'set spec.scaleDownGuard to Warn, run', tail: ', and set Enforce again.' }
      : { lead: 'run' };
    return text`${step(scaleItself(size, cluster), { condition: 'If it cannot add itself', ...words }, 'MayLoseQuorum')}`;
  },
  ScalingOverdue: ({ pod }, cluster) => {
    const site = siteOf(cluster);
    const { namespace } = site;
    if (pod === undefined)
      return inspect({ kind: 'DescribeRaftCluster', ...site }, 'Fix the cause above. For the state of each member:');
    if (cluster.context.facts.pods.get(pod) !== 'absent')
      return inspect({ kind: 'DescribePod', namespace, pods: [pod] }, `Find out why pod ${pod} is not a live member:`);
    const statefulSet = pod.slice(0, pod.lastIndexOf('-'));
    return inspect({ kind: 'DescribeStatefulSet', namespace, statefulSet }, `Find out why pod ${pod} is not created:`);
  },
  ScalingObserved: (_, cluster) => inWords('EditSpec', cluster, 'Set it to Automatic to allow scaling'),
  ScalingForbidden: (_, { context: { settings } }) => {
    const lead = 'install config/rbac-scaling, or set rbac.scaleStatefulSets in the chart';
    return text`${step({ kind: 'GrantAccess', namespace: settings.namespace }, { lead, tail: '' })}`;
  },
  SurplusPodStuck: ({ pod }, cluster) => {
    const [{ context }, pods] = [cluster, [pod]];
    const verdict = stopVerdict({ pods }, cluster);
    if (!verdict) return text`${diagnosed('ScalingBlocked', pods, `Pod ${pod} cannot be deleted safely.`)}`;
    const names = { namespace: context.settings.namespace, pods, overrides: guardedAmong({ pods }, context) };
    return text`${stoppingStep({ kind: 'DeletePods', ...names }, { lead: 'To continue, run' }, verdict)}`;
  },
  LastPodHoldsData: (_, cluster) => {
    const { namespace, isGuarded } = cluster.context.settings;
    const override = isGuarded ? 'set spec.scaleDownGuard to Warn, ' : '';
    const lead = `To accept the loss instead, ${override}scale the StatefulSet itself and follow any DataAtRisk message`;
    return sentences(
      inWords('MoveReplicas', cluster, 'Move its replicas to other members first'),
      step({ kind: 'EditSpec', namespace }, { lead }, 'MayLoseData'),
    );
  },
  ScaleDownOneWay: ({ statefulSet, setting, chartValues, isKnown }) => {
    const change = chartValues ? inChart(chartValues) : `\`${setting}\` in the pod template`;
    const lead = isKnown
      ? `its pods join again only after you set ${change}`
      : `Check that an empty pod joins the cluster (\`${setting}\`)`;
    return text`${step({ kind: 'EditPodTemplate', statefulSet }, { lead })}`;
  },
  OldPvcs: ({ pod, pvcs, isOfRemovedMember }, cluster) => {
    const { context } = cluster;
    const verdict = isOfRemovedMember && stopVerdict({ pvcs }, cluster);
    if (!verdict)
      return text`${step({ kind: 'BackUpVolume', pods: [pod] }, { lead: `Back the volume up before you replace it (${oldDataGuide})` })}`;
    const names = {
      namespace: context.settings.namespace,
      pvcs: [...pvcs],
      overrides: guardedAmong({ pvcs }, context),
    };
    return text`${stoppingStep({ kind: 'DeletePvcs', ...names }, { lead: 'Run' }, verdict)}`;
  },
  CannotAddMember: ({ pod, cause }) => {
    const lead = cause === 'SetRecreated' ? `Make pod ${pod} a voter yourself` : 'Add its member manually';
    return text`${step({ kind: 'AddMember', pods: [pod] }, { lead })}`;
  },
  LearnerNeverStarts: ({ pod }, { context: { settings } }) =>
    inspect({ kind: 'DescribePod', namespace: settings.namespace, pods: [pod] }, 'Find out why:'),
  LearnerRefused: (_, cluster) => inWords('ReadLogs', cluster, 'Check the log of the new pod'),
  MembersMayComeBack: ({ by }, cluster) => {
    const { lead, condition } = stayOutWordings[by];
    return inWords('EditSpec', cluster, lead, condition);
  },
};

const stayOut = 'spec.scaling.removedMembersStayOut';

const stayOutWordings = {
  Default: { condition: 'If yours never does', lead: `set ${stayOut} to true` },
  Spec: { condition: undefined, lead: 'Set it to true once no start script adds a removed member again' },
  Observation: {
    condition: undefined,
    lead: `Fix the start script, roll out the StatefulSet, and set ${stayOut} to true`,
  },
} as const;

/** Bypasses `spec.replicas`. */
function scaleItself(size: Size, { context }: ClusterAssessment): OtherCommand {
  return { kind: 'ScaleStatefulSet', namespace: context.settings.namespace, ...size };
}

function inspect(command: OtherCommand, lead: string): Message {
  return text`${step(command, { lead, form: 'bare', tail: '' })}`;
}

function siteOf({ context: { facts, settings } }: ClusterAssessment) {
  return { namespace: settings.namespace, raftCluster: facts.cluster.name };
}
