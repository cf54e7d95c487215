/** What restarts and replacements have in common. Times are in milliseconds. */

export const pollInterval = 1500;
/** No action rests on an older response. It leaves time for one pod that hangs until its request times out. */
export const maxAge = 10_000;
/** Longer than a healthy pod takes to return. */
export const usualWait = 60_000;
export const maxTransfers = 3;
