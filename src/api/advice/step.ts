import { leastRiskOf } from './command.ts';
import type { Command, OtherCommand, StoppingCommand } from './command.ts';
import type { Risk, Shell } from './commands/builder.ts';
import { lookCommands } from './commands/inspect.ts';

/** One thing that a user can do. Its wording is "`condition`, `lead` COMMAND`tail`". */
export interface Step extends Wording {
  readonly part: 'step';
  readonly command: Command;
  readonly risk: Risk;
  /** How the plugin names this step's store. One screen can be about several stores. */
  readonly via?: Pick<Shell, 'store' | 'target'> | undefined;
}

export interface Wording {
  /** What the user must check first, such as "If it hangs". */
  readonly condition?: string | undefined;
  /** The words before the command, such as "restart it with". Without a command, all the words. */
  readonly lead: string;
  /** The end of the sentence, and the warnings that belong to the step. Defaults to a full stop. */
  readonly tail?: string | undefined;
  /** What a message puts around the command. Defaults to backticks. */
  readonly form?: 'parentheses' | 'bare' | undefined;
  /** It does the same as another step, for a user who lacks the plugin. */
  readonly isWithoutPlugin?: true | undefined;
  /** It is the second half of the step before it. */
  readonly isSequel?: true | undefined;
}

/** `risk` raises that of the kind, if this situation makes it worse. */
export function step(command: OtherCommand, wording: Wording, risk = leastRiskOf(command)): Step {
  return { part: 'step', command, risk, ...wording };
}

/** The step only shows more about a cause for which no remedy is known. */
export function isLook({ command }: Step): boolean {
  return command.kind in lookCommands;
}

/** What the stop rule says about stopping some pods. Only `diagnose/stop-verdict.ts` makes one, and a copy is not one. */
export declare class StopVerdict {
  // oxlint-disable-next-line no-unused-private-class-members -- it exists for the compiler only
  private readonly judged: true;
  /** What is lost, as sentences. Undefined if the rule holds no pod for its data. */
  readonly loss: string | undefined;
}

/** The only way to a step that stops a pod or deletes a volume. It names what it loses. */
export function stoppingStep(command: StoppingCommand, wording: Wording, { loss }: StopVerdict): Step {
  if (loss === undefined) return { part: 'step', command, risk: leastRiskOf(command), ...wording };
  return { part: 'step', command, risk: 'MayLoseData', ...wording, tail: `${wording.tail ?? '.'} ${loss}` };
}
