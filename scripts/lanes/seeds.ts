/** The random seeds of the simulation. */
import { suite } from '../steps/commands.ts';
import type { Step } from '../steps/step.ts';

const random = 'test/simulation/search/random.ts';

/** Enough to find the planted defects of `minSafeReplicas`. */
export const guardSeeds = 150;

/** The last seed that each lane runs. The release gate starts after that of the extended lane. */
const searches = [
  { name: 'any fault', program: [random], extended: 200, gate: 5_000 },
  { name: 'the scale-down guard', program: ['test/simulation/guarded/main.ts'], extended: guardSeeds, gate: 1_150 },
  { name: 'the disruption guard', program: [random, '--guard'], extended: 30, gate: 230 },
  { name: 'lasting faults', program: [random, '--lasting'], extended: 40, gate: 800 },
  { name: 'NATS', program: [random, '--nats'], extended: 20, gate: 320 },
  { name: 'NATS and the disruption guard', program: [random, '--nats', '--guard'], extended: 0, gate: 100 },
];

export function randomSeeds(lane: 'extended' | 'gate'): readonly Step[] {
  return searches.flatMap(({ name, program, extended, gate }) => {
    const [first, last] = lane === 'extended' ? [1, extended] : [extended + 1, gate];
    if (last < first) return [];
    return suite(
      `simulation: seeds ${first} to ${last} with ${name}`,
      ...program,
      `--from=${first}`,
      `--seeds=${last - first + 1}`,
    );
  });
}
