import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import { sentences } from '../../../api/advice/text.ts';
import { someOf } from '../../../api/text.ts';
import { podOrdinalOf } from '../../model/identity.ts';
import type { PodFacts } from '../../model/observation.ts';
import { quorumSince, wasUnserved } from '../../model/stored-conditions.ts';
import type { Context } from '../../state/context.ts';
import { ordinalIn } from '../../views/responses.ts';
import { setNameOf } from '../pods/not-running.ts';
import type { Reported } from './results.ts';
import { storeAlarm } from './store-alarm.ts';

/** Longer than probes take to notice a new leader or a restored quorum. Milliseconds. */
const grace = 30_000;

/** Present if a store with quorum has lastingly had no Ready pod. No action and no guard depends on it. */
export function noPodReady(context: Context): Reported<Message> | undefined {
  const { state, settings, traits, now } = context;
  // An alarm fails the probes too, and is the better cause.
  if (!state.leader || now.wall < unservedAt(context) || storeAlarm(context) !== undefined) return undefined;
  const { pod } = state.leader;
  const describe = step(
    { kind: 'DescribePod', namespace: settings.namespace, pods: [pod] },
    { lead: `To see why ${pod} is not Ready, run` },
  );
  const correct = step(
    { kind: 'EditPodTemplate', statefulSet: setNameOf(pod) },
    {
      condition: 'If it shows a failing probe',
      lead: 'correct the readiness probe, which should check only its own pod',
      isSequel: true,
    },
  );
  const message = sentences(
    `The store has quorum, but no pod of StatefulSet ${someOf(votingSets(context))} is Ready, so a Service sends no client there.`,
    traits.client === 'etcdctl' && 'A probe that logs in fails if the PVCs are older than its password.',
    describe,
    correct,
  );
  return { status: 'False', reason: 'NoPodReady', message };
}

/** From when `noPodReady` reports, unless something changes. Wall milliseconds, or Infinity. */
export function unservedAt(context: Context): number {
  const { facts, state, now } = context;
  // Nearly always the leader is Ready, and nothing more has to be looked at.
  const leader = state.leader && facts.pods.get(state.leader.pod);
  if (typeof leader !== 'object' || leader.readyDueAt === undefined) return Infinity;
  const pods = podsOf(votingSets(context), context);
  // One is enough: the standbys of some stores are never Ready.
  if (pods.some(({ ready }) => ready === true)) return Infinity;
  if (wasUnserved(facts)) return -Infinity;
  const due = pods.map(({ readyDueAt, createdAt }) => readyDueAt ?? createdAt ?? -Infinity);
  return Math.max(quorumSince(facts, now), ...due) + grace;
}

/** A Ready pod of another StatefulSet, such as Arc's compactor, takes no writes. */
function votingSets({ raft, settings }: Context): readonly string[] {
  const voters = raft.configuration.filter(({ suffrage }) => suffrage === 'Voter');
  return [...new Set(voters.flatMap(({ name }) => podOrdinalOf(name, settings)?.set ?? []))];
}

function podsOf(sets: readonly string[], { facts }: Context): readonly PodFacts[] {
  return [...facts.pods.values()]
    .filter((pod) => pod !== 'absent')
    .filter(({ name }) => sets.some((set) => ordinalIn(set, name) !== undefined));
}
