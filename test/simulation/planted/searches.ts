import type { Defect } from './defect.ts';

/** A program that runs the operator and prints its findings line by line. */
export interface Search {
  readonly name: string;
  readonly program: string;
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** Matches the line that gives the place. Its group is the seed, scenario or crash point. */
  readonly place: RegExp;
  /** Matches the failure message, on that line or a later one. */
  readonly finding: RegExp;
}

/** One seed is enough, because the others vary only the timing. */
const scenarios = {
  program: 'test/simulation/scenarios/main.ts',
  place: /^ {2}ONLY=(\w+) /,
  finding: /^ {2}FAILED: (?!an invariant was violated)(.*)/,
};

const everyScenario: Search = { ...scenarios, name: 'scenario', env: { SEED: '1' } };

const random: Search = {
  name: 'seed',
  program: 'test/simulation/search/random.ts',
  args: ['--seeds=2000', '--first'],
  place: /^seed (\d+): /,
  finding: /^seed \d+: (.*)/,
};

const exhaustive: Search = {
  name: 'exhaustive',
  program: 'test/simulation/exhaustive/main.ts',
  // The smallest scope that covers every kind of event. The others take minutes.
  args: ['3,2,1'],
  place: /^(?:VIOLATION)(): /,
  finding: /^VIOLATION: (.*)/,
};

/** The message of a failed run, which follows its place. Baselines do not count, because `scenario` covers them. */
const finding = /^ {2}(.*)/;

const crashes: Search = {
  name: 'crash',
  program: 'test/simulation/crash/main.ts',
  place: /^FAILED scenario (\S+ .+)/,
  finding,
};

const guarded: Search = {
  name: 'guarded',
  program: 'test/simulation/guarded/main.ts',
  args: ['--seeds=500', '--first'],
  place: /^seed (\d+): /,
  finding: /^seed \d+: (.*)/,
};

/** The searches to try, quickest first. */
export function searchesFor({ likely, guards = false }: Pick<Defect, 'likely' | 'guards'>): readonly Search[] {
  const first: Search = { ...everyScenario, env: { ...everyScenario.env, ...(likely && { ONLY: likely }) } };
  return [
    ...(guards ? [guarded] : []),
    ...(likely === undefined ? [] : [first]),
    everyScenario,
    random,
    exhaustive,
    crashes,
  ];
}
