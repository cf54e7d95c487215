/**
 * `make e2e-versions` runs the core end-to-end tests on every supported Kubernetes version, and the chart tests with Helm 3.
 * An argument such as `1.36` or `helm-3` selects one.
 */
import { realRelease } from '../test/testbed/control-plane/select.ts';
import { emulatedVersions, supportedVersions } from '../test/testbed/control-plane/versions.ts';
import { admission, onHelm3, onKubernetes } from './lanes/versions.ts';
import { runSteps } from './steps/run-steps.ts';

const [, , ...requested] = process.argv;
const versions = requested.length === 0 ? ['helm-3', ...(await availableVersions())] : requested;

process.exitCode = await runSteps(
  versions.flatMap((version) => (version === 'helm-3' ? onHelm3 : [admission(version), onKubernetes(version)])),
  { concurrency: { cpuBound: 2, real: 2 } },
);

/** Versions that are too old to emulate need conda-forge. */
async function availableVersions(): Promise<readonly string[]> {
  const available: string[] = [];
  for (const version of supportedVersions) {
    const real = emulatedVersions.includes(version) ? undefined : await realRelease(version, console.log);
    if (real !== undefined && 'missing' in real) console.log(`Kubernetes ${version} is skipped: ${real.missing}`);
    else available.push(version);
  }
  return available;
}
