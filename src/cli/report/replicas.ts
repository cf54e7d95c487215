/** What a report says about a store whose members hold replicas of streams. For other stores, nothing. */
import { commandLine } from '../../api/advice/command.ts';
import { plainShell } from '../../api/advice/commands/builder.ts';
import { render, stepsIn } from '../../api/advice/message.ts';
import type { MessagePart } from '../../api/advice/message.ts';
import { fromParts, partsOf } from '../../api/advice/text.ts';
import { patchCommand } from '../../api/manual-change.ts';
import { describeReplicaProblems } from '../../api/replica-problems.ts';
import { sh } from '../../api/shell.ts';
import { counted, labelOf, someOf } from '../../api/text.ts';
import { assess } from '../../membership/assess/assess.ts';
import { describeLagging } from '../../membership/assess/impaired-voters.ts';
import { evacuationChecks, manualSteps, nounOf } from '../../membership/data/evacuation-checks.ts';
import { dataPolicyOf } from '../../membership/data/policies.ts';
import { refuseScaleDown } from '../../membership/data/room-checks.ts';
import { explain } from '../../membership/diagnose/explain.ts';
import { firstFailure } from '../../membership/model/check.ts';
import type { ReplicaGroup } from '../../membership/model/evidence.ts';
import type { Context } from '../../membership/state/context.ts';
import type { Target } from '../../membership/state/target.ts';
import { quorumOf } from '../../membership/views/quorum.ts';
import { cannotRemoveIn, holdingsOf, unsupportedIn } from '../../membership/views/replicas.ts';
import type { Inspection } from '../inspect/inspect.ts';
import type { MemberReport } from './members.ts';
import type { Report } from './report.ts';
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

/** Follows the lines that name the streams of the dead members. */
export function replicaNotes({ context, readErrors }: Inspection, members: readonly MemberReport[]): readonly string[] {
  if (!dataPolicyOf(context).evacuation) return [];
  const dead = members.filter(({ state }) => state === 'dead');
  const held = groupsHeldBy(dead, context);
  // A health check that timed out is no finding, but is mentioned.
  const lagging = describeReplicaProblems(members) ?? describeLagging(assess(context));
  const warning =
    `Do not remove a dead member by hand while it may hold ${nounOf(context)}s: that drops its replicas. ` +
    'Bring its pod back with its PVC, and scale down with spec.replicas of a RaftCluster.';
  const movable = unsupportedIn(context.raft) === undefined ? inStopOrder(dead, context) : [];
  const commands = movable.map((target) => commandList(target, context)).find((list) => list.length > 0) ?? [];
  return [
    ...(held ? [] : readErrors),
    ...(held?.length === 0 ? [] : [warning]),
    ...commands,
    ...(lagging ? [lagging] : []),
  ];
}

/** One note for each remedy and login. The commands of another member depend on where these streams land. */
function commandList(target: Target, context: Context): readonly string[] {
  const batches = Map.groupBy(manualSteps(target, context), ({ remedy, user }) =>
    [`To empty ${labelOf(target)}:`, remedy, `As ${user}, run`].filter(Boolean).join(' '),
  );
  return [...batches].map(([lead, steps]) =>
    [lead, ...steps.map(({ command }) => `\`${commandLine(command, plainShell)}\``)].join(' '),
  );
}

interface Step {
  readonly replicas: number;
  /** The members whose pods it stops. */
  readonly stopped: readonly MemberReport[];
}

/** What a plain scale-down does to the streams, and how to scale down safely. */
export function scaleDownAdvice(step: Step, report: Report, context: Context): readonly string[] {
  if (!dataPolicyOf(context).evacuation) return [];
  const staying = report.members.filter((member) => member.state !== 'dead' && !step.stopped.includes(member));
  const kept = ({ members }: ReplicaGroup) => staying.filter(({ id }) => members.includes(id)).length;
  const { replicaPlacement: placement } = context.facts;
  const affected = (placement?.kind === 'known' ? placement.groups : []).filter(({ members }) =>
    step.stopped.some(({ id }) => members.includes(id)),
  );
  const sentence = (groups: readonly ReplicaGroup[], text: string) =>
    groups.length > 0
      ? `${counted(groups.length, nounOf(context))} ${text}: ${someOf(groups.map(({ name }) => name))}.`
      : [];
  const stranded = affected.filter((group) => kept(group) === 0);
  const stalled = affected.filter((group) => kept(group) > 0 && kept(group) < quorumOf(group.members.length));
  const large = affected.filter(({ replicas }) => replicas > staying.length);
  return [
    sentence(stranded, 'would have no running replica'),
    sentence(stalled, 'would lose quorum'),
    safeWay(step, report),
    obstaclesTo(step, context) ?? sentence(large, `must first be lowered to ${counted(staying.length, 'replica')}`),
  ].flat();
}

function safeWay({ replicas }: Step, { operation, namespace, name }: Report): string {
  const how =
    'To scale down safely, set spec.replicas of a RaftCluster in Automatic mode (docs/guides/scaling.md). ' +
    'The operator then evacuates each member before its pod stops.';
  const init = sh`\`kubectl raft init sts/${name} -n ${namespace}\``;
  if (!operation) return `${how} Start with ${init}.`;
  const patch = patchCommand(operation.raftCluster, namespace, { spec: { replicas } });
  const run = operation.mode === 'Automatic' ? 'Run' : `Follow ${init} to that mode, and run`;
  return `${how} ${run}: ${patch}`;
}

/** `roomOf` reports room for all steps together. */
const checksBesideRoom = evacuationChecks.filter(([name]) => name !== 'receiverAvailable' && name !== 'roomKept');

/** Why the operator could not evacuate one of these members now, and the commands that end that. */
function obstaclesTo({ stopped }: Step, context: Context): readonly string[] | undefined {
  const unsupported = unsupportedIn(context.raft);
  const [refusal, ...commands] = unsupported === undefined ? firstRefusal(inStopOrder(stopped, context), context) : [];
  const causes = [unsupported, refusal, cannotRemoveIn(context.raft)].filter((each) => each !== undefined);
  return causes.length === 0 ? undefined : [`That is blocked now. ${causes.join(' ')}`, ...commands];
}

/** The message of the first member that is blocked, followed by the list to which it refers. */
function firstRefusal(stopping: readonly Target[], context: Context): readonly string[] {
  const hasRoom = refuseScaleDown(stopping, context) === undefined;
  // The advice of `allMovable` starts a move, which needs room.
  const checks = checksBesideRoom.filter(([name]) => hasRoom || name !== 'allMovable');
  for (const target of stopping) {
    const refusal = firstFailure(checks, target, context);
    if (refusal?.verdict !== 'Blocked') continue;
    const message = explain(refusal.message, assess(context));
    const steps = stepsIn(message);
    const isListed = steps.some(({ command: { kind } }) => kind === 'ListMoves' || kind === 'ListMovesForScaleDown');
    if (!isListed) return [render(message)];
    // The list replaces the first command and the reference to the others.
    const commands = new Set<unknown>(steps.filter(({ isSequel }) => isSequel));
    const rest = fromParts(partsOf<MessagePart>(message).filter((part) => !commands.has(part)));
    return [render(rest).trimEnd(), ...commandList(target, context)];
  }
  return [];
}
