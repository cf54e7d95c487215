import { counted } from '../../api/text.ts';
import { assess } from '../../membership/assess/assess.ts';
import { quorumLimit, safeMargin } from '../../membership/assess/min-safe-replicas.ts';
import { dataPolicyOf } from '../../membership/data/policies.ts';
import { podName } from '../../membership/model/observation.ts';
import { ordinalIn } from '../../membership/views/responses.ts';
import { faultTolerance } from '../../membership/views/quorum.ts';
import { inTermsOfFlags } from '../io/arguments.ts';
import { CommandError } from '../io/outcome.ts';
import type { Inspection } from '../inspect/inspect.ts';
import { domainReport, lossOf } from './failure-domains.ts';
import { dataRisks } from './members.ts';
import { groupsHeldBy, scaleDownAdvice } from './replicas.ts';
import type { Preview, Report } from './report.ts';
import { roomOf } from './room.ts';

/** Previews scaling one StatefulSet down in one step. The operator's `minSafeReplicas` decides whether it is safe. */
export function previewOf(inspection: Inspection, report: Report, statefulSet: string, replicas: number): Preview {
  const { status, snapshot, context } = inspection;
  const set = snapshot.sets.get(statefulSet);
  const row = status.statefulSets?.find(({ name }) => name === statefulSet);
  if (!set || !row) throw new TypeError(`StatefulSet ${statefulSet} was not inspected`);
  if (replicas >= set.replicas)
    throw new CommandError(
      `--replicas=${replicas} is not a scale-down: ${statefulSet} has ${counted(set.replicas, 'replica')}.`,
    );
  const about = { statefulSet, replicas };
  const step = `Scaling ${statefulSet} to ${replicas}`;
  const { voters, liveVoters, quorum, members } = report;
  if (voters === undefined || liveVoters === undefined || quorum === undefined)
    return {
      ...about,
      verdict: 'unknown',
      summary: `${step} cannot be assessed without a verified leader.`,
      notes: [],
    };

  const stopped = members.filter(
    ({ pod = '', state }) => state !== 'dead' && (ordinalIn(statefulSet, pod) ?? -1) >= set.start + replicas,
  );
  const staying = members.filter((member) => member.isVoter && !stopped.includes(member));
  const live = staying.filter(({ state }) => state === 'live').length;
  const unknown = staying.filter(({ state }) => state === 'unknown').length;
  const { minSafeReplicas, minSafeCause, scaleDownWarning } = row;
  const named = dataRisks(stopped, 'scaleDownRisk', assess(context)).map(([, risk]) => risk);
  // A stream may have been created after the placement was read.
  const risks = named.length === 0 && minSafeCause !== undefined && replicas < minSafeReplicas ? [minSafeCause] : named;
  const isSafe = replicas >= (limitForQuorum(inspection, statefulSet) ?? minSafeReplicas);
  const streamsAtRisk = dataPolicyOf(context).evacuation && groupsHeldBy(stopped, context);
  const room = roomOf(stopped, context);
  const isLost = live + unknown < quorum;
  const dead = members.filter(
    (member) => member.isVoter && (member.state === 'dead' || stopped.includes(member)),
  ).length;
  const [before, after] = [faultTolerance(voters, live), faultTolerance(voters - dead, live)];
  const tolerance = `Fault tolerance is ${before}${after > before ? `, and ${after} once the dead voters are removed` : ''}.`;
  const { criticalDomain } = domainReport(staying, voters - dead);
  const notes = [
    `${live} of ${voters} voters stay live (quorum: ${quorum}).${before >= 0 ? ` ${tolerance}` : ''}`,
    ...(criticalDomain && before >= 0 ? [`Afterwards, losing ${lossOf(criticalDomain, unknown === 0)}`] : []),
    ...(isSafe ? [] : [safeStep(row, set.replicas)]),
    ...[...risks, ...(risks.length > 0 ? scaleDownAdvice({ replicas, stopped }, report, context) : [])].map((message) =>
      inTermsOfFlags(message),
    ),
    ...(room ? [room.message] : []),
    ...(set.deletesClaims === true
      ? [`The PVCs of ${podName(statefulSet, set.start + replicas)} and later pods are deleted (whenScaled: Delete).`]
      : []),
    ...(scaleDownWarning === undefined ? [] : [scaleDownWarning]),
  ];
  const outcome = isLost
    ? 'loses quorum'
    : isSafe
      ? 'keeps quorum'
      : unknown > 0
        ? 'may lose quorum'
        : 'is not safe now';
  const isFinding = isLost || risks.length > 0 || (!isSafe && unknown === 0);
  return {
    ...about,
    minSafeReplicas,
    ...(minSafeCause !== undefined && { minSafeCause }),
    ...(streamsAtRisk && { streamsAtRisk }),
    ...(room && { room }),
    verdict: isFinding ? 'findings' : isSafe ? 'healthy' : 'unknown',
    summary: `${step} ${outcome}${risks.length > 0 ? `, ${isSafe ? 'but' : 'and'} puts data at risk` : ''}.`,
    notes,
  };
}

/** `minSafeReplicas` without regard to data. */
function limitForQuorum({ snapshot, context }: Inspection, statefulSet: string): number | undefined {
  const { statefulSets } = context.settings;
  const [set, margin] = [snapshot.sets.get(statefulSet), safeMargin(context)];
  const memberSet = statefulSets.find((each) => each.set === statefulSet);
  return set && memberSet && quorumLimit(set, memberSet, margin, context);
}

function safeStep(
  { minSafeReplicas, minSafeCause }: { readonly minSafeReplicas: number; readonly minSafeCause?: string | undefined },
  replicas: number,
): string {
  if (minSafeReplicas < replicas) return `The lowest safe replica count in one step is ${minSafeReplicas}.`;
  return minSafeCause === undefined
    ? 'No scale-down is safe now. Let the operator remove dead voters, restore the others, and let rollouts and joins finish first.'
    : `No scale-down of the StatefulSet is safe now. ${minSafeCause}`;
}
