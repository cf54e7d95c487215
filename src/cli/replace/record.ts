/** What a replacement has begun. It is kept in the StatefulSet's Lease, so that another run can continue. */
import { z } from 'zod';

import type { OperationLease } from '../operation/lease.ts';

const recordSchema = z.object({
  pod: z.string(),
  /** UIDs of the pod and the PVCs that are replaced. */
  podUid: z.string(),
  pvcUids: z.array(z.string()).readonly(),
  /** The PersistentVolumes that are kept. */
  volumes: z.array(z.string()).readonly(),
  /** Their UIDs by name. Version 0.4.0 recorded neither these nor `changesMembers`. */
  volumeUids: z.record(z.string(), z.string()).optional(),
  /** Set before the first request that changes the members, which cannot be taken back. */
  changesMembers: z.boolean().optional(),
  /** The user passed `--others-have-data`, which a run that only waits for the new pod need not repeat. */
  othersHaveData: z.boolean().optional(),
  /** The old pod has a preStop hook that may remove its member. Version 0.5.0 recorded neither this nor `requested`. */
  hasHook: z.boolean().optional(),
  /** All pods of the command. */
  requested: z.array(z.string()).readonly().optional(),
  /** The old member, if it has to be removed. */
  member: z.string().optional(),
  peerUrl: z.string().optional(),
  /** What the pod is once it is back. */
  role: z.enum(['voter', 'nonVoter', 'nonMember']),
  /** It was a live member until the replacement stopped it. `losses` were determined while it still ran. */
  wasLive: z.boolean(),
  losses: z.array(z.string()).readonly(),
  plan: z.string(),
  /** When a run last worked on it, in wall milliseconds. */
  updatedAt: z.number(),
});

export type ReplacementRecord = Readonly<z.output<typeof recordSchema>>;

/** Milliseconds after which pods that all got their new volume count as a new case. */
export const recordLifetime = 3_600_000;

/** An unreadable record counts as none, which only makes a run check and repeat every step. */
export function parseRecords(json: string | undefined): readonly ReplacementRecord[] {
  try {
    return z.array(recordSchema).parse(JSON.parse(json ?? '[]'));
  } catch {
    return [];
  }
}

export async function readReplacementRecords(leases: readonly OperationLease[]): Promise<readonly ReplacementRecord[]> {
  const stored = await Promise.all(leases.map(async (lease) => lease.readReplacements()));
  return stored.flatMap(parseRecords);
}
