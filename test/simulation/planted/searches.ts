import { guardSeeds } from '../../../scripts/lanes/seeds.ts';
import type { Defect } from './defect.ts';

/** A program that runs the operator and prints its findings line by line. */
export interface Search {
  readonly name: string;
  /** The lane that runs the same cases. Without one, the search only shows how the defect could be found. */
  readonly lane?: 'core' | 'extended';
  readonly program: string;
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** Matches the line that gives the place. Its group is the seed, scenario or crash point. */
  readonly place: RegExp;
  /** Matches the failure message, on that line or a later one. */
  readonly finding: RegExp;
}

/** One seed is enough, because the others vary only the timing. */
function scenarios(only = ''): Search {
  return {
    name: 'scenario',
    program: 'test/simulation/scenarios/main.ts',
    env: { SEED: '1', ONLY: only },
    place: /^ {2}ONLY=(\w+ STORE=\w+) /,
    finding: /^ {2}FAILED: (?!an invariant was violated)(.*)/,
  };
}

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
  lane: 'extended',
  args: [`--seeds=${guardSeeds}`, '--first'],
  place: /^seed (\d+): /,
  finding: /^seed \d+: (.*)/,
};

/** The searches to try, quickest first. */
export function searchesFor({ likely, guards = false }: Pick<Defect, 'likely' | 'guards'>): readonly Search[] {
  const core: Search = { ...scenarios(likely), lane: 'core', args: ['--core'] };
  return [
    ...(guards ? [guarded] : []),
    core,
    ...(likely === undefined ? [] : [scenarios(likely)]),
    scenarios(),
    random,
    exhaustive,
    crashes,
  ];
}
