import type { StoreType, WorldOptions } from '../world/world.ts';
import { type End, endOf } from './end.ts';
import type { Stage } from './stage.ts';

/** One situation of the removal rule (§6), told in the deterministic world. */
export interface Scenario {
  /** Of the rule's table; a letter tells apart several stories of one row. */
  readonly number: string;
  readonly title: string;
  readonly options: ScenarioOptions;
  /** What happens, and what must be so meanwhile. Says nothing of exact times: they are drawn. */
  readonly story: (stage: Stage) => Promise<void>;
  /** What is left when it is over, to be compared with another run's. */
  readonly end: (stage: Stage) => End;
}

export function isPlayedBy({ options }: Scenario, store: StoreType): boolean {
  return options.store === undefined ? store !== 'Nats' && options.except !== store : options.store === store;
}

export interface ScenarioOptions extends Partial<Omit<WorldOptions, 'seed' | 'lag'>> {
  /** Of the set `arc`, where `sets` does not say otherwise. */
  readonly replicas?: number;
  /** The only one with which it can happen; without it, every store but NATS runs it. */
  readonly store?: StoreType;
  /** A store with which it cannot happen. */
  readonly except?: StoreType;
}

export function scenario(
  number: string,
  title: string,
  options: ScenarioOptions,
  story: (stage: Stage) => Promise<void>,
  end = endOf,
): Scenario {
  return { number, title, options, story, end };
}

/** Whether somebody wants to see it: `ONLY=20` asks for a row of the table, `ONLY=20b` for one of its stories. */
export function isAsked({ number }: Scenario): boolean {
  const only = process.env['ONLY'] ?? '';
  return only === '' || number === only || number.replace(/[a-z]+$/, '') === only;
}
