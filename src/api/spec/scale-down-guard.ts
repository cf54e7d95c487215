import { z } from 'zod';

export const scaleDownGuard = z
  .enum(['Off', 'Warn', 'Enforce'])
  .default('Off')
  .meta({
    description:
      'How to handle a request that scales a StatefulSet in spec.members below its minSafeReplicas. Off allows ' +
      'it. Warn allows it with a warning and an audit annotation. Enforce denies it. Warn and Enforce also warn ' +
      'about deleting a StatefulSet whose voters are needed for quorum. Requires the guard to be installed and ' +
      'the namespace label raftcluster.dev/scale-down-guard=enabled (docs/guides/scale-down-guard.md).',
  });
