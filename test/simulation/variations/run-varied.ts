import { runScenario } from '../scenarios/run-scenario.ts';
import type { Scenario } from '../scenarios/scenario.ts';
import type { Stage } from '../scenarios/stage.ts';
import type { StoreType } from '../world/world.ts';
import { differences, type Ending, endingOf } from './ending.ts';

/** Long enough for a five-minute backoff and the retry. Milliseconds. */
const convergenceTimeout = 15 * 60_000;
/** Long enough for the hourly removal limit to reset. Milliseconds. */
const hourlyLimitTimeout = 75 * 60_000;
/** The final state must then hold for this long. Milliseconds. */
const quietPeriod = 30_000;

export interface Varied {
  readonly stage: Stage;
  readonly ending: Ending;
  /** Empty if the run passed. */
  readonly failures: readonly string[];
}

export interface VariedOptions {
  readonly seed: number;
  /** Default: Arc. */
  readonly store?: StoreType;
  /** Injects the fault before the run starts. */
  readonly prepare?: (stage: Stage) => void;
  /** Whether the fault has happened. It may be due after the scenario's last step. Default: true. */
  readonly isInjected?: () => boolean;
  /** The baseline's final state. If undefined, this run is the baseline, and all the scenario's assertions apply. */
  readonly expected?: Ending | undefined;
}

/**
 * Runs a scenario with an injected fault. No invariant may be violated, and the final state must match the baseline's.
 */
export async function runVaried(
  scenario: Scenario,
  { seed, store, prepare, isInjected = () => true, expected }: VariedOptions,
): Promise<Varied> {
  const { stage, failures } = await runScenario(scenario, {
    seed,
    ...(store && { store }),
    isStrict: expected === undefined,
    ...(prepare && { prepare }),
  });
  const { world, oracles } = stage;
  const known = oracles.violations.length;
  const differing = (): readonly string[] =>
    expected ? differences(scenario, expected, endingOf(scenario, stage)) : [];
  if (expected !== undefined) {
    await world.until(() => oracles.isBroken || isInjected(), convergenceTimeout);
    const isOver = (): boolean => oracles.isBroken || differing().length === 0;
    const isSpent = (): boolean => (stage.status.members ?? []).some(({ reason }) => reason === 'BudgetSpent');
    if (!(await world.until(isOver, convergenceTimeout)) && isSpent()) await world.until(isOver, hourlyLimitTimeout);
    await world.timeline.run(world.now + quietPeriod, () => oracles.isBroken);
  }
  const late = oracles.violations.slice(known).map(({ rule, at, message }) => `${rule} at ${seconds(at)}: ${message}`);
  for (const operator of world.operators) operator.crash();
  return { stage, ending: endingOf(scenario, stage), failures: [...failures, ...late, ...differing()] };
}

function seconds(at: number): string {
  return `${(at / 1000).toFixed(3)} s`;
}
