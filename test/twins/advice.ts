/** Chooses what a user runs. Steps are data, so no sentence is read. */
import { commandLine, leastRiskOf } from '../../src/api/advice/command.ts';
import type { Command, CommandKind } from '../../src/api/advice/command.ts';
import { plainShell } from '../../src/api/advice/commands/builder.ts';
import type { Step } from '../../src/api/advice/step.ts';
import type { StepData } from '../../src/cli/report/data.ts';

/** A step, as in the plugin's JSON. */
export type Offer = Pick<StepData, 'kind' | 'risk' | 'isSequel' | 'command'>;

export interface Advice {
  readonly kind: string;
  /** For a shell, with the steps that complete it. */
  readonly line: string;
  readonly losesData: boolean;
}

export function offerOf({ command, risk, isSequel }: Pick<Step, 'command' | 'risk' | 'isSequel'>): Offer {
  const line = commandLine(command, plainShell);
  return { kind: command.kind, risk, isSequel, ...(line !== undefined && { command: line }) };
}

/** Every user confirms the plans of these. */
const planned: readonly CommandKind[] = [
  'ReplaceMember',
  'RestartAll',
  'RestartOutdated',
  'RestartPods',
  'RestartProtectedPod',
];

interface Habits {
  /** The other kinds whose prompt this user confirms. */
  readonly confirms?: readonly CommandKind[];
}

/** The first step that changes something with kubectl. `findings` has the steps of each. */
export function firstAdvice(
  findings: readonly (readonly Offer[])[],
  { confirms = [] }: Habits = {},
): Advice | undefined {
  for (const offers of findings) {
    // The status offers to restore the guard as soon as it is lifted. That would cancel the previous step.
    const first = offers.find(
      (offer) => usesKubectl(offer) && !isOf(['RestoreGuard'], offer) && offer.risk !== 'Reads',
    );
    if (!first) continue;
    const later = offers.slice(offers.indexOf(first) + 1);
    const end = later.findIndex(({ isSequel }) => isSequel !== true);
    const sequels = later
      .slice(0, end === -1 ? undefined : end)
      .filter((each) => usesKubectl(each) && each.risk !== 'Reads');
    const steps = [first, ...sequels];
    const lines = steps.map((step) => `${step.command}${isOf([...planned, ...confirms], step) ? ' --yes' : ''}`);
    return { kind: first.kind, line: lines.join(' && '), losesData: steps.some(({ risk }) => risk === 'MayLoseData') };
  }
  return undefined;
}

/** A refusal is only text. The user knows the commands that it could offer, and finds those that it shows, in its order. */
export function offersIn(refusal: string, known: readonly Command[]): readonly Offer[] {
  const positionOf = ({ command }: Offer) => refusal.indexOf(`\`${command}\``);
  return known
    .map((command) => offerOf({ command, risk: leastRiskOf(command) }))
    .filter((offer) => positionOf(offer) >= 0)
    .toSorted((a, b) => positionOf(a) - positionOf(b));
}

export function isOf(kinds: readonly CommandKind[], { kind }: Pick<Offer, 'kind'>): boolean {
  return kinds.some((each) => each === kind);
}

/** The users have no client of a store. */
function usesKubectl(offer: Offer): boolean {
  return offer.command?.startsWith('kubectl ') === true || isOf(['CreateHeadlessService', 'AllowPeers'], offer);
}
