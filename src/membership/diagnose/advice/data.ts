import { render } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import type { Step } from '../../../api/advice/step.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import { limits } from '../../../api/limits.ts';
import { withPaths } from '../../../api/links.ts';
import { copiesRunbook } from '../../../api/replica-problems.ts';
import { upgradePath } from '../../../api/stores.ts';
import { someOf } from '../../../api/text.ts';
import type { DataInputs } from '../../data/data-policy.ts';
import { nounOf } from '../../data/evacuation-checks.ts';
import type { DataSymptom } from '../../model/symptoms.ts';
import type { UserCommand } from '../../model/user-command.ts';
import { adviceOnFact } from './driver-facts.ts';
import { inWords } from './in-words.ts';
import { scaleTo } from '../pods/scale-command.ts';
import type { AdviceTable } from './table.ts';

/** Characters for what a condition puts in front of a member's message. */
const labelAllowance = 130;
const shortestRisk = 120;

export const dataAdvice: AdviceTable<DataSymptom> = {
  ReplicasHeld: ({ risk }, _, rest) => {
    const room = Math.max(limits.text - labelAllowance - withPaths(render(rest).trimStart()).length, shortestRisk);
    return risk.length > room ? `${risk.slice(0, room - 1)}…` : risk;
  },
  ReplicasOnStoppedPod: ({ isMoving, size }, cluster) => {
    const { context } = cluster;
    const condition = isMoving ? 'If this does not complete' : undefined;
    const lead = `${isMoving ? '' : `To keep the ${nounOf(context)}s, `}bring the pod back with its PVC`;
    if (!size) return inWords('BringBackPods', cluster, lead, condition);
    const scale = scaleTo(size.statefulSet, size.replicas, context);
    return text`${step(scale, { condition, lead, form: 'parentheses', tail: ', then scale down with spec.replicas.' })}`;
  },
  ShardsOnStoppedPod: ({ size }, cluster) => {
    const lead = 'To keep the data, bring the pod back with its PVC and move its replicas before scaling down again';
    if (!size) return inWords('BringBackPods', cluster, lead);
    const { namespace } = cluster.context.settings;
    return text`${step({ kind: 'ScaleStatefulSet', namespace, ...size }, { lead, form: 'parentheses' })}`;
  },
  ShardsOnPod: (_, cluster) => inWords('MoveReplicas', cluster, 'Move its replicas to other members first'),
  FilesUnpublished: (_, cluster) =>
    inWords(
      'BringBackPods',
      cluster,
      'To keep them, run its pod with its PVC until it has published them (docs/stores/arc.md#scaling-down)',
    ),
  LossNotAccepted: ({ departure, deletesOnReturn }, { context: { facts, settings } }) => {
    const [pod] = departure.split(':');
    const isStale = settings.acceptDataLoss.some((entry) => entry.split(':')[0] === pod);
    const site = { namespace: settings.namespace, raftCluster: facts.cluster.name };
    const lead = `To accept the loss instead${deletesOnReturn ? ', copy its volume and run' : ''}:`;
    return sentences(
      isStale && `The entry for ${pod} in spec.removal.acceptDataLoss does not match this departure.`,
      step({ kind: 'AcceptDataLoss', ...site, values: [departure] }, { lead, form: 'bare', tail: '' }),
    );
  },
  GroupsKeepArriving: (_, cluster) =>
    inWords('ConfigureStore', cluster, `Pause the creation of ${nounOf(cluster.context)}s until the pod has stopped`),
  VersionCannotEvacuate: (_, cluster) =>
    inWords(
      'UpgradeStore',
      cluster,
      `${upgradeAdvice(cluster.context)}, or move them yourself (docs/stores/nats.md#scale-down-before-215)`,
    ),
  GroupsTooLarge: ({ members }, cluster) =>
    inWords('ConfigureStore', cluster, `Lower their replicas to ${members} or fewer, and the operator continues`),
  PlacementRestricted: (_, cluster) =>
    inWords('ConfigureStore', cluster, 'Remove the restriction, or make another member satisfy it'),
  NoReceiver: (_, cluster) =>
    inWords('ConfigureStore', cluster, 'Give one more storage, or allow it to take new replicas'),
  NoRoom: ({ setting, limit, members }, cluster) =>
    inWords('ConfigureStore', cluster, `Raise ${setting} to ${limit} on ${someOf(members)}, or free some space`),
  SingleMoveFits: ({ move }, cluster) =>
    sentences(
      inWords('MoveReplicas', cluster, 'Or move replicas one at a time, until the rest fits'),
      move && byHand(move),
    ),
  SingleStepsFit: (_, cluster) =>
    inWords(
      'EditSpec',
      cluster,
      'Or scale down by one pod at a time, which lets you spread the replicas with single moves',
    ),
  GroupNeedsUser: ({ fact, move }, { context: { settings } }) =>
    sentences(fact && adviceOnFact(fact, settings.namespace), move && byHand(move)),
  // A status message has room for one command, so it refers to the plugin for the rest.
  MoreGroupsNeedUser: ({ statefulSet, replicas }, { context: { settings } }) => {
    const names = { namespace: settings.namespace, statefulSet };
    const list =
      replicas === undefined
        ? ({ kind: 'ListMoves', ...names } as const)
        : ({ kind: 'ListMovesForScaleDown', ...names, replicas } as const);
    return text`${step(list, { lead: 'For all the commands, run', isSequel: true })}`;
  },
  CopiesDiffer: ({ pods }, { context: { settings } }) =>
    pods.length === 0
      ? text`${step({ kind: 'CompareData', namespace: settings.namespace }, { lead: `Find out which copy is right first (${copiesRunbook})` })}`
      : text`${step({ kind: 'RepairCopies', pods: [...pods] }, { lead: `Repair the copy on ${someOf(pods)} first (${copiesRunbook})` })}`,
  GroupsOnlyInMemory: (_, cluster) => inWords('ConfigureStore', cluster, 'Raise their replicas to 3 first'),
  ConsumersOnlyInMemory: ({ haveSingleGroups }, cluster) => {
    const groups = haveSingleGroups ? `, and those of their ${nounOf(cluster.context)}s,` : '';
    return inWords('ConfigureStore', cluster, `Raise their replicas${groups} first`);
  },
};

function byHand({ command, user }: UserCommand): Step {
  return step(command, { lead: `As ${user}, run`, isSequel: true });
}

/** A sentence without its full stop. */
export function upgradeAdvice({ raft, settings }: DataInputs): string {
  const running = raft.views.map(({ view }) => view.version).filter((version) => version !== undefined);
  return `Upgrade to ${upgradePath(settings.store, running)}`;
}
