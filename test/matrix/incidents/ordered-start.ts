import type { Manifest } from '../../testbed/kube-object.ts';
import { isStatefulSet } from '../../twins/stateful-set.ts';
import type { Incident, Stage } from './incident.ts';

/** A first installation whose first pod waits for peers that OrderedReady never creates. */
export const orderedStart = {
  setup: { policy: 'OrderedReady', probe: 'cluster' },
  edit: (manifest: Manifest, stage: Stage): Manifest =>
    stage === 'fixed' && isStatefulSet(manifest)
      ? { ...manifest, spec: { ...manifest.spec, podManagementPolicy: 'Parallel' } }
      : manifest,
  namesFix: /\bParallel\b/,
} satisfies Partial<Incident>;
