/**
 * The end-to-end suite's core on every supported version of Kubernetes, and the chart with Helm 3: `make e2e-versions`;
 * `1.36` or `helm-3` for that alone.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { realRelease } from '../test/testbed/control-plane/select.ts';
import { emulatedVersions, supportedVersions } from '../test/testbed/control-plane/versions.ts';
import { onHelm3 } from './steps/helm-versions.ts';
import { onKubernetes } from './steps/kubernetes-versions.ts';
import { runSteps } from './steps/run-steps.ts';

const [, , ...asked] = process.argv;
const wanted = asked.length === 0 ? ['helm-3', ...(await availableVersions())] : asked;

const folder = mkdtempSync(join(tmpdir(), 'raftcluster-operator-versions-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
process.exitCode = await runSteps(
  wanted.map((version) => (version === 'helm-3' ? onHelm3(folder) : onKubernetes(version, folder))),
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
