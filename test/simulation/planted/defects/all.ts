import type { Defect } from '../defect.ts';
import { admissions } from './admissions.ts';
import { clauses } from './clauses.ts';
import { disruptionDefects } from './disruptions.ts';
import { etcdDefects } from './etcd.ts';
import { factDefects } from './facts.ts';
import { floorDefects } from './floors.ts';
import { lostDisks } from './lost-disks.ts';
import { recordDefects } from './records.ts';
import { sendDefects } from './sends.ts';
import { sightingDefects } from './sightings.ts';
import { sizes } from './sizes.ts';
import { vaultDefects } from './vault.ts';
import { viewDefects } from './views.ts';
import { votesFirst } from './votes-first.ts';

/** Everything that is planted. One that changes nothing, because another wall stands behind it, does not belong here. */
export const defects: readonly Defect[] = [
  ...clauses,
  ...sightingDefects,
  ...etcdDefects,
  ...vaultDefects,
  ...factDefects,
  ...floorDefects,
  ...viewDefects,
  ...sendDefects,
  ...recordDefects,
  ...sizes,
  ...votesFirst,
  ...admissions,
  ...lostDisks,
  ...disruptionDefects,
];
