import type { Defect } from '../defect.ts';

/** Defects in the reported `minSafeReplicas`. */
export const minSafeReplicasDefects: readonly Defect[] = [
  {
    name: 'minSafeReplicas ignores shrinking StatefulSets',
    why: 'until their pods are deleted, the effect of the next step is unknown',
    edits: [
      {
        file: 'src/membership/assess/min-safe-replicas.ts',
        find: '!isKnown || sets.some((set) => isShrinking(set, facts.pods))',
        replace: '!isKnown || sets.some((set) => isShrinking(set, facts.pods) && set.deleting)',
      },
    ],
    guards: true,
  },
  {
    name: 'minSafeReplicas is 0 while nothing is known',
    why: 'a step with an unknown effect is never safe',
    edits: [
      {
        file: 'src/membership/assess/min-safe-replicas.ts',
        find: 'minSafeReplicas(set, memberSet, margin, settings.namespace) : set.replicas;',
        replace: 'minSafeReplicas(set, memberSet, margin, settings.namespace) : 0;',
      },
    ],
    guards: true,
  },
  {
    name: 'minSafeReplicas too low by one',
    why: 'the live voters that stay must be a quorum',
    edits: [
      {
        file: 'src/membership/assess/min-safe-replicas.ts',
        find: 'rolling: sets.reduce((sum, set) => sum + rollingIn(set, facts, settings), 0),',
        replace: 'rolling: sets.reduce((sum, set) => sum + rollingIn(set, facts, settings), 0) - 1,',
      },
    ],
    guards: true,
  },
];
