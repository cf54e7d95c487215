import type { Seeded } from '../engine/seeded.ts';
import type { WorldOptions } from '../world/world.ts';
import { type Absence, absences } from './classes/absences.ts';
import { apiServer } from './classes/api-server.ts';
import { disruptions } from './classes/disruptions.ts';
import { type Hazard, hazards } from './classes/hazards.ts';
import { mistakes } from './classes/mistakes.ts';
import { network } from './classes/network.ts';
import { nodes } from './classes/nodes.ts';
import { operators } from './classes/operators.ts';
import { store } from './classes/store.ts';
import { streamFaults } from './classes/streams.ts';
import { scaleDown, users } from './classes/users.ts';
import type { Fault } from './fault.ts';

export const faults: readonly Fault[] = [
  ...users,
  ...mistakes,
  ...nodes,
  ...apiServer,
  ...network,
  ...store,
  ...operators,
];

/** A user action, most often a scale-down. */
export function drawUserAction(random: Seeded): Fault {
  return random.chance(0.6) ? scaleDown : draw(users, random);
}

export function drawFault(random: Seeded): Fault {
  return draw(faults, random);
}

export function drawDisruption(random: Seeded): Fault {
  return draw(disruptions, random);
}

export function drawHazard({ store: type = 'Arc' }: WorldOptions, random: Seeded): Hazard {
  return draw(
    hazards.filter((hazard) => (hazard.store ?? type) === type),
    random,
  );
}

export function drawAbsence({ store: type = 'Arc' }: WorldOptions, random: Seeded): Absence {
  return draw(
    absences.filter((absence) => (absence.store ?? type) === type),
    random,
  );
}

export function drawStreamFault(random: Seeded): Fault {
  return draw(streamFaults, random);
}

/** A weighted random choice. */
export function draw<T extends Pick<Fault, 'weight'>>(from: readonly T[], random: Seeded): T {
  let left = random.between(
    0,
    from.reduce((sum, { weight }) => sum + weight, 0),
  );
  for (const fault of from) {
    left -= fault.weight;
    if (left < 0) return fault;
  }
  return from[0] as T;
}
