import { symlinkSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { stringify } from 'yaml';

import packageJson from '../../../package.json' with { type: 'json' };
import type { Bed } from '../../testbed/bed.ts';
import { helm } from '../chart/helm.ts';
import type { HelmSetup } from '../chart/helm.ts';
import { followPage } from '../harness/users/follow-page.ts';
import type { Installation } from './installation.ts';
import type { Released } from './released-operator.ts';

/** One way to install the operator, with planned scaling, the scale-down guard and the disruption guard. */
export interface Installer {
  /** Applies the previous release's manifests with this image tag. */
  applyReleased(tag: string): Promise<void>;
  /** Follows the upgrade guide. */
  upgrade(): Promise<void>;
  /** Follows the rollback guide, to the image tag `previous`. */
  rollBack(): Promise<void>;
}

export function helmInstaller(bed: Bed, operator: Installation, released: Released, place: HelmSetup): Installer {
  const withHelm = (script: string) => `PATH=${dirname(place.file)}:$PATH\n${script}`;
  return {
    applyReleased: async (tag) => {
      await helm(
        place,
        'upgrade',
        '--install',
        'raftcluster-operator',
        released.chart,
        `--namespace=${operator.namespace}`,
        '--create-namespace',
        '--wait',
        '--timeout=90s',
        `--set=image.tag=${tag},disruptionGuard.rollouts=true,scaleDownGuard.enabled=true,rbac.scaleStatefulSets=true`,
        `--set-json=extraEnv=${JSON.stringify(operator.environment)}`,
      );
    },
    upgrade: () => followPage(bed, 'docs/guides/upgrade.md', 'With Helm', withHelm),
    rollBack: () => followPage(bed, 'docs/guides/rollback.md', 'Change the image', withHelm),
  };
}

/** Keeps one overlay next to a link to `config`, which stands for the user's checkout. */
export function kustomizeInstaller(bed: Bed, operator: Installation, released: Released): Installer {
  const checkout = bed.run.folder('checkout');
  const config = join(checkout, 'config');
  const current = fileURLToPath(new URL('../../../config', import.meta.url));
  const overlay = bed.run.folder('checkout', 'operator');
  const applyOverlay = async (newTag: string): Promise<void> => {
    const images = [{ name: 'raftcluster-operator', newTag }];
    const kustomization = { resources: ['../config/default'], images, patches: operator.patches };
    bed.run.file('checkout/operator/kustomization.yaml', stringify(kustomization));
    await operator.kubectl('apply', '-k', overlay);
    await operator.rolledOut();
  };
  const applyAll = async (source: string, tag: string): Promise<void> => {
    rmSync(config, { force: true });
    symlinkSync(source, config);
    for (const part of ['rbac-disruption', 'rbac-scaling', 'guard'])
      await operator.kubectl('apply', '-k', join(config, part));
    await applyOverlay(tag);
  };
  return {
    applyReleased: (tag) => applyAll(released.config, tag),
    upgrade: () => applyAll(current, packageJson.version),
    rollBack: () => applyOverlay('previous'),
  };
}
