import type { Settings } from './settings.ts';

/**
 * How long it takes at most, in milliseconds, until credentials that were of no use are read again and tried: half a poll, and
 * no longer than a person waits who has just corrected a Secret.
 */
export function longestLockout({ pollInterval }: Pick<Settings, 'pollInterval'>): number {
  return Math.min(pollInterval / 2, 10_000);
}

/** The longest backoff between two Kubernetes logins, in milliseconds. */
export const longestLoginPause = 60_000;
