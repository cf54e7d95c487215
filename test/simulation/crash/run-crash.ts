import { scenarios } from '../scenarios/all.ts';
import { disruptionScenarios } from '../scenarios/disruptions/all.ts';
import { etcdScenarios } from '../scenarios/etcd/all.ts';
import { runsOn, type Scenario } from '../scenarios/scenario.ts';
import type { Ending } from '../variations/ending.ts';
import { runVaried, type Varied } from '../variations/run-varied.ts';
import type { StoreType } from '../world/world.ts';
import { type CrashPoint, Crashes } from './crashes.ts';
import { type Crash, printPlan } from './plan.ts';

/** One run with crashes. An empty plan is the baseline. */
export interface CrashTask {
  /** The scenario's number. */
  readonly number: string;
  readonly store: StoreType;
  readonly seed: number;
  readonly plan: readonly Crash[];
  readonly expected?: Ending | undefined;
}

/** `17a 7.sending+9.responded` */
export function printTask({ number, plan }: CrashTask): string {
  return plan.length === 0 ? number : `${number} ${printPlan(plan)}`;
}

export interface CrashReport {
  readonly ending: Ending;
  readonly failures: readonly string[];
  /** The points at which the run could crash again. */
  readonly points: readonly CrashPoint[];
}

export async function runCrash(task: CrashTask): Promise<CrashReport & Varied> {
  const { number, store, seed, plan, expected } = task;
  let crashes: Crashes | undefined;
  const isInjected = (): boolean => crashes?.isDone === true;
  const varied = await runVaried(scenarioOf(number), {
    seed,
    store,
    expected,
    isInjected,
    prepare: (stage) => {
      crashes = new Crashes(stage, plan);
    },
  });
  const missed = isInjected() ? [] : ['the run did not reach its crash point'];
  return { ...varied, failures: [...varied.failures, ...missed], points: crashes?.points ?? [] };
}

/**
 * Scenarios that cannot be compared with a baseline:
 * - Row 19 has its own crashes.
 * - In 1c, either of two equivalent dead voters may be removed.
 * - 31b, 34b and 34c end in the middle of an operation.
 * - In 41, users scale down every minute regardless of the status. A new operator restarts the removal delay, so they
 * lose quorum, as `ScaleDownSafe` warns.
 * - 47g and 47ze pause the operator to decide a race, which a crash decides differently.
 * - Row 54 breaks quorum on purpose.
 */
const leftOut = /^(1c|19[a-l]|31b|34[bc]|41|47(g|ze)|54[a-z])$/;

export const crashScenarios: readonly Scenario[] = [...scenarios, ...etcdScenarios, ...disruptionScenarios].filter(
  ({ number }) => !leftOut.test(number),
);

/** The first scenario of each row. The others start the same way, and differ only in how they end. */
export const firstScenarios: readonly Scenario[] = crashScenarios.filter(
  ({ number }, index, all) => all.findIndex((other) => rowOf(other.number) === rowOf(number)) === index,
);

/**
 * In row 8 and in 42, a pod becomes desired again while its member is being removed. A removed etcd member cannot
 * rejoin with its old data, so the final state depends on the race.
 */
const racyOnEtcd = /^(8[a-z]|42)$/;

export function isComparable(scenario: Scenario, store: StoreType): boolean {
  return runsOn(scenario, store) && (store !== 'Etcd' || !racyOnEtcd.test(scenario.number));
}

/** The default store. Among the rows that both stores can run, etcd runs every third, starting with the first. */
export function storeOf(scenario: Scenario): StoreType {
  if (!isComparable(scenario, 'Etcd')) return 'Arc';
  return !isComparable(scenario, 'Arc') || Number(rowOf(scenario.number)) % 3 === 1 ? 'Etcd' : 'Arc';
}

export function rowOf(number: string): string {
  return number.replace(/[a-z]+$/, '');
}

function scenarioOf(number: string): Scenario {
  const scenario = crashScenarios.find((each) => each.number === number);
  if (scenario === undefined) throw new RangeError(`no scenario ${number}`);
  return scenario;
}
