import { someOf } from '../../api/text.ts';
import type { ReplicaGroup } from '../model/evidence.ts';
import { knownMembers, memberOfPod } from '../model/identity.ts';
import type { PodFacts } from '../model/observation.ts';
import { holdingsOf, notReadYet } from '../views/replicas.ts';
import type { DataInputs, StopInputs, StopRisk } from './data-policy.ts';
import { nounOf } from './evacuation-checks.ts';
import { fullerCopyRisks } from './fuller-copies.ts';
import { memoryRisks, riskTo } from './memory-risk.ts';
import type { Holder } from './memory-risk.ts';

/** Whatever has one replica is lost with the pod's memory, or with its data directory. A consumer may have fewer than its group. */
export function groupStopRisks({ name }: PodFacts, isVolatile: boolean, context: StopInputs): readonly StopRisk[] {
  const { facts, settings, raft } = context;
  const id = String(memberOfPod(name, knownMembers(facts, raft.configuration), settings)?.id);
  const holder = { pod: name, id, noun: nounOf(context) };
  const { replicaPlacement: placement = notReadYet } = facts;
  const held = placement.kind === 'known' ? placement.groups.filter(({ members }) => members.includes(id)) : [];
  const known = [...(isVolatile ? directoryRisks(held, holder) : []), ...memoryRisks(held, holder)];
  const hasListed = placement.kind === 'known' && placement.reporters.includes(id);
  if (!hasListed) return [...known, ...unlistedRisks(holder, isVolatile, context)];
  const listed = [...fullerCopyRisks(held, holder, isVolatile, context), ...known];
  if (placement.omitsConsumers !== true || held.length === 0) return listed;
  return [...listed, { message: `Pod ${name} has not listed its consumers.`, isLasting: false }];
}

/** A member that returns empty has to copy each of its groups from the others. */
function directoryRisks(held: readonly ReplicaGroup[], { id, noun }: Holder): readonly StopRisk[] {
  const exposed = held.filter(({ copies }) => copies === undefined).toSorted((a, b) => a.replicas - b.replicas);
  const scarce = held.filter(({ copies }) => copies !== undefined && copies.filter((each) => each !== id).length < 2);
  const risk = (groups: readonly ReplicaGroup[], text: string, isLasting: boolean) =>
    groups.length > 0
      ? [
          {
            of: riskTo(isLasting ? 'directory' : 'copies', groups),
            message: `${text}: ${someOf(groups.map(({ name }) => name))}.`,
            isLasting,
          },
        ]
      : [];
  return [
    ...risk(exposed, `An empty pod may not get back all of these ${noun}s, or their consumers`, true),
    ...risk(scarce, `Fewer than two other pods list a copy of these ${noun}s`, false),
  ];
}

function unlistedRisks(
  { pod, id, noun }: Holder,
  isVolatile: boolean,
  { facts, raft }: DataInputs,
): readonly StopRisk[] {
  const { replicaPlacement: placement = notReadYet } = facts;
  const message = `Pod ${pod} has not listed its ${noun}s${placement.kind === 'unknown' ? `: ${placement.cause}` : ''}.`;
  const isAboutTo = placement === notReadYet && raft.views.some((each) => each.pod === pod);
  if (raft.live.has(id) || isAboutTo) return [{ message, isLasting: false }];
  // A broken pod cannot list its groups, and may need the restart to recover. Its files must survive, or it must have none.
  if (!isVolatile) return [];
  const holdings = holdingsOf(id, facts);
  if (holdings.kind !== 'known' || holdings.hidden.length > 0)
    return [{ of: ['unlisted groups', placement.kind], message, isLasting: placement.kind === 'known' }];
  if (holdings.groups.every(({ hiddenConsumers }) => hiddenConsumers?.length === 0)) return [];
  const consumers = `Pod ${pod} cannot list its consumers, and may hold the only copy of one.`;
  return [{ of: ['unlisted consumers'], message: consumers, isLasting: true, onlyIfOnceLive: true }];
}
