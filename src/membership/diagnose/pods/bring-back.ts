/** How to bring back the voters whose pods are gone. Empty pods can start a second cluster, so each step rests on the volumes. */
import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import type { Facts } from '../../model/observation.ts';
import type { Settings } from '../../model/settings.ts';
import type { Opening } from './repair.ts';
import { opening } from './repair.ts';
import type { Voter } from './voters.ts';

const runbook = 'docs/runbooks/quorum-lost.md';

/** For volumes that predate the loss, or on that condition. `purpose` opens the step if they are known to. */
export function bringBackAdvice(
  candidates: readonly Voter[],
  all: readonly Voter[],
  { needed, purpose }: { readonly needed: number; readonly purpose: string },
  settings: Settings,
): Message {
  const kept = candidates.filter(({ data }) => data === 'kept');
  if (kept.length >= needed) return restore(kept, all, needed, { purpose }, settings);
  const unknown = candidates.filter(({ data }) => data === 'unknown');
  const check = step(
    { kind: 'ListPvcs', namespace: settings.namespace },
    {
      lead: `Check that the volumes of ${labels(unknown)} predate the loss`,
      form: 'parentheses',
      tail: `. If not, do not start their pods, and follow ${runbook}.`,
    },
  );
  return sentences(check, restore(candidates, all, needed, { condition: 'Only if they do' }, settings));
}

/** The scaled-away voters that a scale-up starts without also starting a pod whose data is less certain. */
export function safeToScaleTo(
  voters: readonly Voter[],
  data: readonly Voter['data'][],
  { sets }: Facts,
): readonly Voter[] {
  const usable = voters.filter((voter) => data.includes(voter.data));
  return usable.filter(({ size }) => {
    const set = size && sets.get(size.set);
    if (!size || typeof set !== 'object') return false;
    const started = usable.filter((other) => other.size?.set === size.set && other.size.replicas <= size.replicas);
    return started.length === size.replicas - set.replicas;
  });
}

function restore(
  missing: readonly Voter[],
  all: readonly Voter[],
  needed: number,
  when: Opening,
  { namespace }: Settings,
): Message {
  // A condition refers to the check before it, so a screen shows both or neither.
  const wording = (lead: string) =>
    'purpose' in when ? opening(when, `so ${lead}`) : ({ ...opening(when, lead), isSequel: true } as const);
  const restoring = missing.flatMap(({ size }) => size ?? []);
  if (restoring.length === 0)
    return text`${step({ kind: 'BringBackPods', namespace }, wording(`bring back the pods of ${labels(missing)}`))}`;
  const sizes = [...Map.groupBy(restoring, ({ set }) => set)].map(([set, own]) => ({
    set,
    replicas: Math.max(...own.map(({ replicas }) => replicas)),
  }));
  const others = all.filter(
    (voter) =>
      !missing.includes(voter) &&
      sizes.some(({ set, replicas }) => voter.size?.set === set && voter.size.replicas < replicas),
  );
  const first =
    others.length > 0
      ? `first make sure that ${labels(others)} cannot start a new cluster on an empty volume. Then `
      : '';
  const steps = sizes.map(({ set, replicas }, index) =>
    step(
      { kind: 'ScaleStatefulSet', namespace, statefulSet: set, replicas },
      index === 0 ? wording(`${first}run`) : { lead: 'Also run', isSequel: true },
      // A pod on an empty volume can start a second cluster.
      'condition' in when || others.length > 0 ? 'MayLoseData' : 'Changes',
    ),
  );
  const lead = `Also bring back ${needed - restoring.length} of ${labels(missing.filter(({ size }) => !size))}`;
  return sentences(
    ...steps,
    restoring.length < needed && step({ kind: 'BringBackPods', namespace }, { lead, isSequel: true }),
  );
}

export function labels(voters: readonly Voter[]): string {
  return voters
    .map(({ label }) => label)
    .toSorted()
    .join(', ');
}
