import { readFileSync } from 'node:fs';

/**
 * Identifies a process by its pid and, where `/proc` exists, its start time, so that a reused pid is not mistaken for
 * it.
 */
export function processIdentity(pid: number): string {
  return `${pid} ${startTime(pid)}`;
}

/** Whether the process with this identity is still running. */
export function isAlive(identity: string): boolean {
  const pid = Number.parseInt(identity, 10);
  if (!Number.isInteger(pid) || pid <= 0) return false;
  try {
    process.kill(pid, 0);
  } catch (error) {
    // EPERM means that the process exists, but belongs to another user.
    if ((error as NodeJS.ErrnoException).code !== 'EPERM') return false;
  }
  const recorded = identity.trim().split(' ')[1];
  return recorded === undefined || recorded === startTime(pid);
}

/** Field 22 of `/proc/<pid>/stat`, in clock ticks since boot; `-` where the system has no such file. */
function startTime(pid: number): string {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    return stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19] ?? '-';
  } catch {
    return '-';
  }
}
