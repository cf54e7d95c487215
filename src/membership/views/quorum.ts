/** The votes needed for a majority of `voters` (Raft thesis §3). For no voters it is 1, which can never be met. */
export function quorumOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/** How many more live voters can be lost without losing quorum. If negative, how many are missing for a quorum. */
export function faultTolerance(voters: number, liveVoters: number): number {
  return liveVoters - quorumOf(voters);
}
