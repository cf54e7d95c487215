import { afterAll, beforeAll, test } from '@jest/globals';

import { packNpm } from '../../scripts/release/npm-package.ts';
import { startBed } from '../testbed/bed.ts';
import type { Bed } from '../testbed/bed.ts';
import { buildHelm } from '../testbed/build/helm.ts';
import { helmMajor } from './chart/helm-version.ts';
import type { HelmSetup } from './chart/helm.ts';
import { olderChart } from './chart/older-chart.ts';
import { byGitOps } from './installation/by-gitops.ts';
import { inOneNamespace, releaseLifecycle } from './installation/by-helm.ts';
import { OperatorExecutable, operatorImage } from './installation/operator-image.ts';
import { byGitUrl, byNpm } from './installation/outside-the-checkout.ts';
import { uninstallInAnyOrder } from './installation/uninstall.ts';
import { withinLimits } from './installation/within-limits.ts';

/** Milliseconds. */
const testTimeout = 300_000;

let executable: OperatorExecutable;
let bed: Bed;
let helm: HelmSetup;

beforeAll(async () => {
  const file = await buildHelm(console.error, helmMajor);
  executable = await OperatorExecutable.build();
  bed = await startBed({
    images: { [operatorImage]: executable.path },
    controllers: ['resourcequota-controller'],
  });
  helm = { file, home: bed.run.folder('helm-home'), kubeconfig: bed.adminKubeconfig };
}, 1_500_000);

afterAll(async () => {
  await bed.stop();
  executable.remove();
}, 600_000);

test('uninstalling completes in any order, also during a removal', () => uninstallInAnyOrder(bed), testTimeout);

test(
  'a Helm release is installed from the previous chart, upgraded, tested, rolled back, uninstalled and reinstalled',
  async () => {
    const { path, commit } = await olderChart(bed.run.folder('older-chart'));
    console.info(
      commit === undefined ? 'no commit before this one has a chart' : `upgraded from the chart of ${commit}`,
    );
    await releaseLifecycle(bed, helm, path);
  },
  testTimeout,
);

test('a namespaced release removes a voter with only its Roles', () => inOneNamespace(bed, helm), testTimeout);

test(
  'the operator runs with the documented CPU limit under a quota that requires one',
  () => withinLimits(bed, helm),
  testTimeout,
);

test(
  'installed from its npm package, or by kubectl from a git URL, the operator removes a dead voter',
  () => Promise.all([byNpm(bed, packNpm(bed.run.folder('npm-package'))), byGitUrl(bed)]),
  testTimeout,
);

test(
  'objects that a GitOps tool applies show no drift, also after the operator has acted',
  () => byGitOps(bed, helm),
  testTimeout,
);
