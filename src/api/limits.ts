/**
 * The longest lists and texts that a RaftCluster may hold. The API server refuses a status beyond them whole, so whoever
 * writes one clips to them first.
 */
export const limits = {
  /** StatefulSets of a spec, and their entries in a status. */
  sets: 16,
  /** Replicas of one StatefulSet, and `spec.replicas`. The operator lists desired pods, so a RaftCluster with more is refused. */
  replicas: 1000,
  /** Members in a status. A store that shows more is not believed. */
  members: 64,
  absentees: 64,
  /** PersistentVolumes of one pod. */
  volumes: 8,
  /** Characters of a label selector in text. */
  selector: 4096,
  leftovers: 64,
  /** Entries of `spec.decommission` and of `status.decommissioned`. */
  decommissioned: 64,
  /**
   * Finished removals in a status. They are also what the hourly budget remembers, so `maxPerHour` may not exceed them. A
   * longer list would be invalid to an older operator, after a rollback.
   */
  removals: 16,
  /** Characters (Unicode code points) of a member id: Arc takes up to 256 bytes. */
  memberId: 256,
  /** Characters of a departure ID: a pod name, a colon and 16 digits. */
  departure: 270,
  /** Characters of `message`, `answer`, `evidence` and `why`. */
  text: 1024,
  /** Characters of the name of an operator replica. */
  holder: 253,
} as const;

/** `text`, or as much of it as `limits.text` lets through. */
export function clipped(text: string): string {
  // A character is one or two of what `length` counts: nearly every text fits without counting them.
  if (text.length <= limits.text) return text;
  const characters = Array.from(text);
  return characters.length <= limits.text ? text : `${characters.slice(0, limits.text - 1).join('')}…`;
}
