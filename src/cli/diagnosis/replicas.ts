/** What a report says about a store whose members hold replicas of streams. For other stores, nothing. */
import { trimmed } from '../../api/advice/finding.ts';
import type { Finding } from '../../api/advice/finding.ts';
import { stepsIn } from '../../api/advice/message.ts';
import type { Message, MessagePart } from '../../api/advice/message.ts';
import { hasCommand } from '../../api/advice/ranking.ts';
import { step } from '../../api/advice/step.ts';
import { fromParts, partsOf, sentences, text } from '../../api/advice/text.ts';
import { describeUnavailable, mayBeUnavailable } from '../../api/replica-problems.ts';
import { counted, labelOf, someOf } from '../../api/text.ts';
import { assess } from '../../membership/assess/assess.ts';
import { dataPolicyOf } from '../../membership/data/policies.ts';
import { adviceOnFact, withAdvice } from '../../membership/diagnose/advice/driver-facts.ts';
import { writeErrorAdvice } from '../../membership/diagnose/pods/repair.ts';
import { firstFailure } from '../../membership/model/check.ts';
import { evacuationChecks, manualSteps, nounOf } from '../../membership/data/evacuation-checks.ts';
import { explain } from '../../membership/diagnose/advice/explain.ts';
import { refuseScaleDown } from '../../membership/data/room-checks.ts';
import type { ReplicaGroup } from '../../membership/model/evidence.ts';
import { describeLagging } from '../../membership/assess/impaired-voters.ts';
import type { Context } from '../../membership/state/context.ts';
import type { Target } from '../../membership/state/target.ts';
import { quorumOf } from '../../membership/views/quorum.ts';
import { cannotRemoveIn, holdingsOf, unsupportedIn } from '../../membership/views/replicas.ts';
import type { Inspection } from '../inspect/inspect.ts';
import { readErrorFindings } from './access-advice.ts';
import { found } from './findings.ts';
import type { ReportFinding } from './findings.ts';
import type { MemberReport } from './members.ts';
import type { DraftReport } from './report.ts';
import { inStopOrder } from './room.ts';

/** The names of the streams that these members hold, or may hold. Undefined if that is unknown. */
export function groupsHeldBy(members: readonly MemberReport[], { facts }: Context): readonly string[] | undefined {
  const names = new Set<string>();
  for (const { id } of members) {
    const holdings = holdingsOf(id, facts);
    if (holdings.kind === 'unknown') return undefined;
    for (const name of [...holdings.groups.map((group) => group.name), ...holdings.hidden]) names.add(name);
  }
  return [...names].toSorted();
}

/** The live members whose streams may be down. */
export function streamFindings(members: readonly MemberReport[], source: 'Pod' | 'Data'): readonly Finding[] {
  const message = describeUnavailable(members);
  const names = members.flatMap(({ name, replicaProblem }) => (mayBeUnavailable(replicaProblem) ? name : []));
  return message === undefined ? [] : [found(source, 'StreamsUnhealthy', message, ...names)];
}

/** Follows the findings that name the streams of the dead members. */
export function replicaFindings(inspection: Inspection, members: readonly MemberReport[]): readonly Finding[] {
  const { context } = inspection;
  if (!dataPolicyOf(context).evacuation) return [];
  const dead = members.filter(({ state }) => state === 'dead');
  const names = dead.map(({ name }) => name);
  const held = groupsHeldBy(dead, context);
  const warning = sentences(
    `Do not remove a dead member by hand while it may hold ${nounOf(context)}s: that drops its replicas.`,
    step(
      { kind: 'ReturnDeadPods', pods: dead.flatMap(({ pod }) => pod ?? []) },
      { lead: 'Bring its pod back with its PVC, and scale down with spec.replicas of a RaftCluster' },
    ),
  );
  const movable = unsupportedIn(context.raft) === undefined ? inStopOrder(dead, context) : [];
  const commands = movable.map((target) => commandList(target, context)).find((list) => list.length > 0) ?? [];
  const unhealthy = streamFindings(members, 'Data');
  // A health check that timed out does not change the verdict, but is mentioned.
  const lagging = unhealthy.length === 0 ? describeLagging(assess(context)) : undefined;
  return [
    ...(held ? [] : readErrorFindings(inspection, 'Data')),
    ...[...(held?.length === 0 ? [] : [warning]), ...commands].map((each) =>
      found('Data', 'DataAtRisk', each, ...names),
    ),
    ...unhealthy,
    ...stoppedReplicas(members, context),
    ...(lagging ? [found('Data', 'StreamsUnhealthy', lagging)] : []),
  ];
}

/** One query cannot tell how long a replica has lagged, so only one that reports a failed write gets a repair. */
function stoppedReplicas(members: readonly MemberReport[], context: Context): readonly ReportFinding[] {
  return members.flatMap(({ id, pod, state }) => {
    const advice = pod !== undefined && state === 'live' ? writeErrorAdvice(id, pod, context) : undefined;
    return advice === undefined ? [] : { ...found('Data', 'ReplicaNotCurrent', advice), label: pod };
  });
}

/** One message for each remedy and login. The commands of another member depend on where these streams land. */
function commandList(target: Target, context: Context): readonly Message[] {
  const batches = Map.groupBy(manualSteps(target, context), ({ fact, user }) => JSON.stringify([fact, user]));
  const purpose = `To empty ${labelOf(target)}:`;
  return [...batches.values()].map((batch) =>
    sentences(
      ...batch.map(({ command, fact, user }, index) => {
        if (index > 0) return step(command, { lead: '', tail: '' });
        if (!fact) return step(command, { lead: `${purpose} As ${user}, run`, tail: '' });
        return sentences(
          purpose,
          adviceOnFact(fact, context.settings.namespace),
          step(command, { lead: `As ${user}, run`, tail: '' }),
        );
      }),
    ),
  );
}

interface ScaleDown {
  readonly replicas: number;
  /** The members whose pods it stops. */
  readonly stopped: readonly MemberReport[];
}

/** What a plain scale-down does to the streams, and how to scale down safely. */
export function scaleDownAdvice(scaleDown: ScaleDown, diagnosis: DraftReport, context: Context): readonly Message[] {
  if (!dataPolicyOf(context).evacuation) return [];
  const staying = diagnosis.members.filter((member) => member.state !== 'dead' && !scaleDown.stopped.includes(member));
  const kept = ({ members }: ReplicaGroup) => staying.filter(({ id }) => members.includes(id)).length;
  const { replicaPlacement: placement } = context.facts;
  const affected = (placement?.kind === 'known' ? placement.groups : []).filter(({ members }) =>
    scaleDown.stopped.some(({ id }) => members.includes(id)),
  );
  const sentence = (groups: readonly ReplicaGroup[], effect: string) =>
    groups.length > 0
      ? `${counted(groups.length, nounOf(context))} ${effect}: ${someOf(groups.map(({ name }) => name))}.`
      : [];
  const stranded = affected.filter((group) => kept(group) === 0);
  const stalled = affected.filter((group) => kept(group) > 0 && kept(group) < quorumOf(group.members.length));
  const large = affected.filter(({ replicas }) => replicas > staying.length);
  return [
    sentence(stranded, 'would have no running replica'),
    sentence(stalled, 'would lose quorum'),
    safeWay(scaleDown, diagnosis),
    obstaclesTo(scaleDown, context) ??
      sentence(large, `must first be lowered to ${counted(staying.length, 'replica')}`),
  ].flat();
}

function safeWay({ replicas }: ScaleDown, { operation, namespace, name }: DraftReport): Message {
  const how =
    'To scale down safely, set spec.replicas of a RaftCluster in Automatic mode (docs/guides/scaling.md). ' +
    'The operator then evacuates each member before its pod stops.';
  const init = { kind: 'PrintManifest', namespace, store: [`sts/${name}`] } as const;
  if (!operation) return sentences(how, step(init, { lead: 'Start with' }));
  const patch = { kind: 'PlanScaleDown', namespace, raftCluster: operation.raftCluster, replicas } as const;
  const bare = { form: 'bare', tail: '' } as const;
  if (operation.mode === 'Automatic') return sentences(how, step(patch, { lead: 'Run:', ...bare }));
  return sentences(
    how,
    step(init, { lead: 'Follow', tail: ' to that mode,' }),
    step(patch, { lead: 'and run:', ...bare, isSequel: true }),
  );
}

/** `roomOf` reports room for all steps together. */
const checksBesideRoom = evacuationChecks.filter(([name]) => name !== 'receiverAvailable' && name !== 'roomKept');

/** Why the operator could not evacuate one of these members now, and the commands that end that. */
function obstaclesTo({ stopped }: ScaleDown, context: Context): readonly Message[] | undefined {
  const unsupported = unsupportedIn(context.raft);
  const [refusal, ...commands] = unsupported === undefined ? firstRefusal(inStopOrder(stopped, context), context) : [];
  const old = cannotRemoveIn(context.raft);
  const upgrade = old && withAdvice(old.message, old.fact, context.settings.namespace);
  const causes = [unsupported, refusal, upgrade].filter((each) => each !== undefined);
  return causes.length === 0 ? undefined : [text`That is blocked now. ${sentences(...causes)}`, ...commands];
}

/** The message of the first member that is blocked, followed by the list to which it refers. */
function firstRefusal(stopping: readonly Target[], context: Context): readonly Message[] {
  const hasRoom = refuseScaleDown(stopping, context) === undefined;
  // The advice of `allMovable` starts a move, which needs room.
  const checks = checksBesideRoom.filter(([name]) => hasRoom || name !== 'allMovable');
  for (const target of stopping) {
    const refusal = firstFailure(checks, target, context);
    if (refusal?.verdict !== 'Blocked') continue;
    const message = explain(refusal.message, assess(context));
    const steps = stepsIn(message);
    if (!steps.some(({ command: { kind } }) => kind === 'ListMoves' || kind === 'ListMovesForScaleDown'))
      return [message];
    // The list replaces the first command and the reference to the others.
    const commands = new Set<unknown>(steps.filter(hasCommand));
    const rest = fromParts(partsOf<MessagePart>(message).filter((part) => !commands.has(part)));
    return [trimmed(rest), ...commandList(target, context)];
  }
  return [];
}
