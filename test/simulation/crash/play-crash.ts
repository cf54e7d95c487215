import { scenarios } from '../scenarios/all.ts';
import { disruptionScenarios } from '../scenarios/disruptions/all.ts';
import { etcdsOwn } from '../scenarios/etcd/all.ts';
import { isPlayedBy, type Scenario } from '../scenarios/scenario.ts';
import type { Ending } from '../variations/ending.ts';
import { playVaried, type Varied } from '../variations/play-varied.ts';
import type { StoreType } from '../world/world.ts';
import { type CrashPoint, Crashes } from './crashes.ts';
import { type Crash, printPlan } from './plan.ts';

/** One run with crashes; without any: the undisturbed run. */
export interface CrashTask {
  /** Of the scenario. */
  readonly number: string;
  readonly store: StoreType;
  readonly seed: number;
  readonly plan: readonly Crash[];
  readonly expected?: Ending | undefined;
}

/** `17a 7.sending+9.answered` */
export function printTask({ number, plan }: CrashTask): string {
  return plan.length === 0 ? number : `${number} ${printPlan(plan)}`;
}

export interface CrashReport {
  readonly ending: Ending;
  readonly failures: readonly string[];
  /** Where it could have crashed once more. */
  readonly points: readonly CrashPoint[];
}

export async function playCrash(task: CrashTask): Promise<CrashReport & Varied> {
  const { number, store, seed, plan, expected } = task;
  let crashes: Crashes | undefined;
  const varied = await playVaried(scenarioOf(number), {
    seed,
    store,
    expected,
    prepare: (stage) => {
      crashes = new Crashes(stage, plan);
    },
  });
  const missed = crashes?.isDone === true ? [] : ['the run did not come to the point of its crash'];
  return { ...varied, failures: [...varied.failures, ...missed], points: crashes?.points ?? [] };
}

/**
 * Without row 19, whose stories are crashes of their own; 1c, in which one of two equal ghosts may go, whichever; 31b and 34b
 * and c, which end in the middle of something; 47x, where a new operator keeps a place for longer; and 41, where people scale
 * down once a minute whatever the operator says: a settling delay that begins anew with a new operator costs them the quorum,
 * as `ScaleDownSafe` warns. 47g and 47ze pause the operator to decide a race, which a crash decides otherwise. Row 54
 * breaks quorum on purpose.
 */
const leftOut = /^(1c|19[a-l]|31b|34[bc]|41|47(g|x|ze)|54[a-z])$/;

export const crashScenarios: readonly Scenario[] = [...scenarios, ...etcdsOwn, ...disruptionScenarios].filter(
  ({ number }) => !leftOut.test(number),
);

/** The first of each row; the others of it end in another way and begin like that one. */
export const firstScenarios: readonly Scenario[] = crashScenarios.filter(
  ({ number }, index, all) => all.findIndex((other) => rowOf(other.number) === rowOf(number)) === index,
);

/**
 * In row 8 and in 42 a pod is wanted again while its member is removed. An etcd that was removed stays out on its old data, so
 * that the end depends on who was faster.
 */
const endsOpenWithEtcd = /^(8[a-z]|42)$/;

export function isComparable(scenario: Scenario, store: StoreType): boolean {
  return isPlayedBy(scenario, store) && (store !== 'Etcd' || !endsOpenWithEtcd.test(scenario.number));
}

/** Who plays a scenario where nobody says: of the rows that both stores can play every third is etcd’s, from the first on. */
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
