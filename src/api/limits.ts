import { withPaths } from './links.ts';

/**
 * Size limits of a RaftCluster. The API server rejects the whole status if it exceeds one, so writers must truncate
 * first.
 */
export const limits = {
  /** StatefulSets of a spec, and their entries in a status. */
  sets: 16,
  /** Replicas of one StatefulSet, and `spec.replicas`. The operator lists desired pods, so a RaftCluster with more is refused. */
  replicas: 1000,
  /** Members in a status. A response that lists more is treated as invalid. */
  members: 64,
  absentees: 64,
  waits: 136,
  /** Findings in a status, and the runs of text and the steps of each. */
  findings: 12,
  findingParts: 8,
  /** PersistentVolumes of one pod. */
  volumes: 8,
  /** PVCs that the deletion guard lists. */
  pvcs: 512,
  /** Characters of the name of a Kubernetes object. */
  objectName: 253,
  /** Characters of a label selector in text. */
  selector: 4096,
  leftovers: 64,
  /** Replica groups whose differing copies a status records. */
  copyDifferences: 100,
  /** Entries of `spec.decommission` and of `status.decommissioned`. */
  decommissioned: 64,
  /**
   * Finished removals in a status. The hourly limit counts them, so `maxPerHour` may not exceed this. After a rollback,
   * an older operator would reject a longer list.
   */
  removals: 16,
  /** Characters (Unicode code points) of a member ID. Arc allows up to 256 bytes. */
  memberId: 256,
  /** Characters of a departure ID: a pod name, a colon and 16 digits. */
  departure: 270,
  /** Characters of free text in a status, such as `message` and `evidence`. */
  text: 1024,
  /** Characters of the name of an operator replica. */
  holder: 253,
} as const;

/** Shortens `text` to `limits.text` characters: first its links to the manual, and then its end. */
export function clipped(text: string): string {
  // A code point is one or two UTF-16 units, so most strings fit without counting code points.
  if (text.length <= limits.text) return text;
  const shorter = withPaths(text);
  const characters = Array.from(shorter);
  return characters.length <= limits.text ? shorter : `${characters.slice(0, limits.text - 1).join('')}…`;
}
