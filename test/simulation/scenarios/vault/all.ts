import type { Scenario } from '../scenario.ts';
import { lostDisk, oldData, podStopsFirst, sealed } from './pods.ts';
import { forwardingCut, notApplied, raftCut, staleActive } from './standbys.ts';

/** What only Vault does. */
export const vaultsOwn: readonly Scenario[] = [
  raftCut,
  notApplied,
  forwardingCut,
  staleActive,
  sealed,
  oldData,
  lostDisk,
  podStopsFirst,
];
