import { diagnosed } from '../../../api/advice/message.ts';
import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import type { Wording } from '../../../api/advice/step.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import type { ClusterAssessment } from '../../assess/assess.ts';
import { namingAdvice } from '../../model/identity.ts';
import type { ProblemSymptom } from '../../model/symptoms.ts';
import { setNameOf } from '../pods/not-running.ts';
import type { AdviceTable } from './table.ts';

const runbook = 'docs/runbooks/split-brain.md';

export const problemAdvice: AdviceTable<ProblemSymptom> = {
  StatefulSetMissing: described('EditMemberSets', { lead: 'Create it, or correct spec.members[].statefulSet' }),
  LeaderOutside: described('EditMemberSets', {
    lead: 'Add its StatefulSet, or transfer leadership to one of those pods',
  }),
  // A pod stays Ready for a while after its server has stopped, so this is no evidence for a change.
  ReadyPodsUnreachable: () => 'Every pod is Ready, so check that the store listens on spec.admin.port.',
  NameMismatch: ({ pod, name }, cluster) =>
    described('EditMemberSets', { lead: namingAdvice(pod, name), tail: '' })(undefined, cluster),
  // A renamed server erases its replicas, so a revert is safe only while the others still have theirs.
  VoterRenamed: ({ pod }, { context }) =>
    context.traits.data.kind === 'replicas' && (context.raft.misnamed.length > 1 || context.raft.views.length < 2)
      ? 'If a new pod template renamed it, restart no other pod, and follow docs/runbooks/recover-identity.md.'
      : text`${step({ kind: 'RevertTemplate', statefulSet: setNameOf(pod) }, { condition: 'If a new pod template renamed it', lead: 'revert that' })}`,
  TooFewPods: ({ size }, { context: { settings } }) =>
    text`${diagnosed('TooFewPods', [size.statefulSet])}${step(
      { kind: 'ScaleStatefulSet', namespace: settings.namespace, ...size },
      { lead: 'Turn clustering off, or run', tail: ' and set the same replicas in your chart.' },
    )}`,
  TwoClusters: described('CompareData', {
    lead: `Find out which cluster has your data before you stop the pods of the other (${runbook})`,
    tail: '. No member is removed until then.',
  }),
  DataDiffers: described('CompareData', {
    lead: `Do not delete any PVC: either side may hold the only copy (${runbook})`,
  }),
  VotersUncompared: described('BringBackPods', {
    lead: `Keep their PVCs, and start them so that their data can be compared (${runbook})`,
  }),
  VotersOmitted: (
    { members },
    {
      context: {
        settings: { namespace, decommission },
      },
    },
  ) =>
    sentences(
      step(
        { kind: 'BringBackPods', namespace },
        { lead: `Keep their PVCs, and bring them back to find out which cluster has your data (${runbook})` },
      ),
      step(
        { kind: 'EditSpec', namespace },
        {
          condition: 'If you recovered the store on this node',
          lead: members.some((name) => decommission.includes(name))
            ? 'delete the used entries of spec.decommission, and then list these voters there'
            : 'list them in spec.decommission',
        },
      ),
    ),
  StoreSlow: described('CheckLatency', {
    lead: 'Check the load on the store, the network latency, and whether the operator is CPU-throttled',
  }),
};

function described(
  kind: 'EditMemberSets' | 'CompareData' | 'BringBackPods' | 'CheckLatency',
  wording: Wording,
): (symptom: unknown, cluster: ClusterAssessment) => Message {
  return (_, { context }) => text`${step({ kind, namespace: context.settings.namespace }, wording)}`;
}
