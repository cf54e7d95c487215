import type { DataPolicy } from './data-policy.ts';

const nothing = () => undefined;

/** All data is in the Raft log, so a quorum holds everything. The other policies override what differs. */
export const logOnlyPolicy: DataPolicy = {
  needsShards: () => false,
  stopRisks: () => [],
  allowsReplacement: true,
  scaleDownRisk: nothing,
  removalRisk: nothing,
  removalWarning: nothing,
  refuseRemoval: nothing,
  departureId: nothing,
  expiryOf: nothing,
  lostToLateRemoval: undefined,
  evacuation: undefined,
  lowestSafeSize: nothing,
  sparesOneVoter: false,
  laggingVoters: () => [],
  impairedVoters: () => [],
};
