import type { Command } from '../../../api/advice/command.ts';
import type { Message } from '../../../api/advice/message.ts';
import { step, stoppingStep } from '../../../api/advice/step.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import type { ClusterAssessment } from '../../assess/assess.ts';
import { guardedAmong } from '../../assess/deletion-guard.ts';
import { namingAdvice } from '../../model/identity.ts';
import type { RemovalSymptom } from '../../model/symptoms.ts';
import type { Context } from '../../state/context.ts';
import { keepsVolumes } from '../../views/volumes.ts';
import { unheardOutsiders } from '../pods/outside.ts';
import { stopVerdict } from '../pods/stop-verdict.ts';
import { inWords } from './in-words.ts';
import type { AdviceTable } from './table.ts';

export const removalAdvice: AdviceTable<RemovalSymptom> = {
  MayBeGone: ({ member }, cluster) =>
    text`${step(decommission([member], cluster), { condition: 'If it is permanently gone', lead: 'run' })}`,
  OutlivedPod: ({ member, isDesired }, cluster) => {
    const lead = isDesired ? 'scale its pod away and run' : 'run';
    return text`${step(decommission([member], cluster), { condition: 'Once it is permanently gone', lead })}`;
  },
  MemberWithoutStatefulSet: ({ member, statefulSet }, cluster) => {
    const { state, settings } = cluster.context;
    // One patch for all of them, because a second would replace the list of the first.
    const members = cluster.assessments
      .filter(({ target }) => target.podOrdinal?.set === statefulSet && !settings.decommission.includes(target.id))
      .map(({ target }) => target.id);
    // Without a leader no member can be removed, so only the StatefulSet helps.
    if (!state.leader || !members.includes(member))
      return inWords(
        'EditSpec',
        cluster,
        `Create it, or add ${member} to spec.decommission if the member is permanently gone`,
      );
    const words = {
      condition: 'If its members are permanently gone',
      lead: 'add them to spec.decommission with',
      tail: '. Otherwise, create it again.',
    };
    return text`${step(decommission(members, cluster), words)}`;
  },
  NameShared: ({ member }, cluster) =>
    member === undefined
      ? inWords('EditSpec', cluster, 'Add the ID of the dead one to spec.decommission')
      : inWords('EditSpec', cluster, `add ${member} to spec.decommission`, 'If this one is permanently gone'),
  MayRunInOtherPod: (_, cluster) => inWords('BringBackPods', cluster, 'Make every pod live'),
  OutsideSpec: ({ member }, cluster) => {
    const members = unheardOutsiders(cluster.context);
    if (!members.includes(member))
      return inWords(
        'EditMemberSets',
        cluster,
        'Add its StatefulSet to spec.members, or its ID to spec.decommission if it is permanently gone',
      );
    const words = {
      condition: 'If the members without a StatefulSet are permanently gone',
      lead: 'decommission them with',
      tail: '. Otherwise, add their StatefulSet to spec.members.',
    };
    return text`${step(decommission(members, cluster), words)}`;
  },
  DecommissionSpent: (_, cluster) =>
    inWords('EditSpec', cluster, 'Remove the entry, and add it again only if the member is gone again'),
  TemplatesOverlap: (_, cluster) =>
    inWords('EditMemberSets', cluster, 'Make the spec.members[].memberId templates unique'),
  TemplateUnconfirmed: (_, cluster) => inWords('EditSpec', cluster, 'use spec.decommission', 'If none will'),
  PodMisnamed: ({ pod, name }, cluster) => {
    const { namespace } = cluster.context.settings;
    const endsInNumber = name.startsWith(`${pod}-`) && /^\d+$/.test(name.slice(pod.length + 1));
    return sentences(
      step({ kind: 'EditMemberSets', namespace }, { lead: namingAdvice(pod, name), tail: '' }),
      endsInNumber &&
        inWords(
          'ConfigureStore',
          cluster,
          'no template can match: set the node ID of the store to the pod name (metadata.name, through the downward API)',
          'If the trailing number changes on every start',
        ),
    );
  },
  StatefulSetShared: (_, { context }) => adviceOnRival(context),
  OrdinalProtected: ({ hasLostDisk }, cluster) =>
    hasLostDisk
      ? inWords(
          'EditSpec',
          cluster,
          'set spec.members[].protectedOrdinals to []',
          'If the pod joins the existing cluster when it starts empty',
        )
      : inWords('EditSpec', cluster, 'add it to spec.decommission', 'If the member is permanently gone'),
  RecordsUnreadable: (_, cluster) =>
    inWords('GrantAccess', cluster, 'Check that the operator can read this path on spec.admin.port'),
  RemovalForbidden: (_, cluster) => {
    const { settings, traits } = cluster.context;
    const lead =
      settings.store.auth.readsAnonymously === true
        ? `Check the username and password in spec.admin.passwordSecretRef, and grant ${traits.removalRight}`
        : `Grant them ${traits.removalRight}, or use other credentials`;
    return inWords('GrantAccess', cluster, lead);
  },
  // No request can be recalled, but it ends with the pod that received it.
  RemovalMayBeLate: ({ receiver }, cluster) => {
    const { context } = cluster;
    const pods = receiver === undefined || keepsVolumes(receiver, context.facts) === false ? [] : [receiver];
    const verdict = pods.length > 0 && stopVerdict({ pods }, cluster);
    if (!verdict) return 'Do not scale up until then.';
    const { namespace } = context.settings;
    const deletion = { kind: 'DeletePods', namespace, pods, overrides: guardedAmong({ pods }, context) } as const;
    const tail = context.state.leader ? ' and wait until this message clears.' : '.';
    return text`${stoppingStep(deletion, { condition: 'Before you scale up', lead: 'run', tail }, verdict)}`;
  },
};

/** The guard gives it too, even without a poll. */
export function adviceOnRival(context: Pick<Context, 'settings'>): Message {
  return inWords(
    'EditMemberSets',
    { context },
    'Delete one of the two RaftClusters, or remove the StatefulSet from one',
  );
}

function decommission(members: readonly string[], { context }: ClusterAssessment): Command<'Decommission'> {
  const { namespace, decommission: listed } = context.settings;
  const values = [...listed, ...members];
  return { kind: 'Decommission', namespace, raftCluster: context.facts.cluster.name, values };
}
