import type { OtherCommand } from '../../../api/advice/command.ts';
import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import type { Wording } from '../../../api/advice/step.ts';
import { text } from '../../../api/advice/text.ts';
import type { GuardSymptom } from '../../model/symptoms.ts';
import { electionAdvice, secondSeedAdvice } from './seeds.ts';
import type { AdviceTable } from './table.ts';

export const addVoters =
  'A cluster needs three voters to spare one. Add them as in docs/guides/scaling.md, and not in the same release as another ' +
  'change: empty pods that are not set up to join can start a second cluster.';

export const guardAdvice: AdviceTable<GuardSymptom> = {
  PodFailing: ({ pod }) =>
    only(
      { kind: 'FixPodOrTemplate', pods: [pod] },
      { condition: 'If this lasts', lead: 'fix that pod or revert the template' },
    ),
  PodSealed: (_, { context: { settings } }) =>
    only({ kind: 'UnsealPods', namespace: settings.namespace }, { lead: 'Unseal it' }),
  PodInSecondCluster: ({ pod }) =>
    only({ kind: 'FollowSplitBrainRunbook', pods: [pod] }, { lead: 'Follow docs/runbooks/split-brain.md' }),
  OnlySeedFollows: ({ pod, leader }, cluster) => electionAdvice(pod, leader, cluster),
  OnlySeedLeft: ({ statefulSet, seeds }, cluster) => secondSeedAdvice(statefulSet, seeds, cluster),
  RecreateStrategy: ({ statefulSet }) => only({ kind: 'EditPodTemplate', statefulSet }, { lead: 'Use RollingUpdate' }),
  ProbeTooStrict: ({ statefulSet }) =>
    only(
      { kind: 'EditPodTemplate', statefulSet },
      { lead: 'That pod is a live member, so give the template a readiness probe that it passes' },
    ),
  PodsPredatePvc: ({ statefulSet }, { context: { settings } }) =>
    only({ kind: 'RestartAll', namespace: settings.namespace, statefulSet }, { lead: 'Restart every pod:' }),
  RolloutInProgress: ({ statefulSet }, { context: { settings } }) =>
    only({ kind: 'FollowRollout', namespace: settings.namespace, statefulSet }, { lead: 'Wait for it with' }),
  FewerThanThreeVoters: (_, { context: { settings } }) =>
    only({ kind: 'AddVoters', namespace: settings.namespace }, { lead: addVoters, tail: '' }),
  LearnerTakesSpareVoter: ({ member }) =>
    only({ kind: 'PromoteEtcdLearner', member }, { lead: 'Remove it, or promote it first:' }),
  BudgetFrozen: ({ raftCluster }, { context: { settings } }) =>
    only({ kind: 'Resume', namespace: settings.namespace, raftCluster }, { lead: 'Run' }),
  BudgetLags: ({ raftCluster }, { context: { settings } }) =>
    only(
      { kind: 'ShowStatus', namespace: settings.namespace, raftCluster },
      { condition: 'If this lasts', lead: 'see' },
    ),
};

function only(command: OtherCommand, wording: Wording): Message {
  return text`${step(command, wording)}`;
}
