import { isDeepStrictEqual } from 'node:util';

import type { KubeClient } from '../testbed/kube-client.ts';
import { type Manifest, refOf } from '../testbed/kube-object.ts';
import { waitUntil } from '../testbed/wait-until.ts';
import { isStatefulSet } from './stateful-set.ts';

/** Applies the manifests that have changed, and recreates a StatefulSet around its pods if an immutable field has. */
export class Pipeline {
  readonly #kube: KubeClient;
  readonly #applied = new Map<string, Manifest>();

  constructor(kube: KubeClient) {
    this.#kube = kube;
  }

  /** Throws at the first refusal. The next call continues from there. */
  async apply(manifests: readonly Manifest[]): Promise<void> {
    for (const manifest of manifests) {
      const key = `${manifest.kind}/${manifest.metadata.name}`;
      const before = this.#applied.get(key);
      if (JSON.stringify(before) === JSON.stringify(manifest)) continue;
      if (before && !isDeepStrictEqual(immutableFields(before), immutableFields(manifest))) {
        await this.#kube.delete(refOf(manifest), { propagationPolicy: 'Orphan' });
        const isGone = async () => (await this.#kube.find(refOf(manifest))) === undefined;
        await waitUntil(`${key} to be deleted`, { timeout: 60_000, interval: 250 }, isGone);
      }
      await this.#kube.apply([manifest]);
      this.#applied.set(key, manifest);
    }
  }
}

function immutableFields(manifest: Manifest): unknown {
  return isStatefulSet(manifest) && [manifest.spec.podManagementPolicy, manifest.spec.volumeClaimTemplates];
}
