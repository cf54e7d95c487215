/** The values of `PodFacts.problem` that have advice of their own. */
export const nodeLost = 'NodeLost';
export const crashLoop = 'CrashLoopBackOff';
export const unschedulable = 'Unschedulable';
