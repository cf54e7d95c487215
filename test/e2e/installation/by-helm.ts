import { expect } from '@jest/globals';

import { packageChart } from '../../../scripts/release/chart.ts';
import type { Bed } from '../../testbed/bed.ts';
import { helmMajor } from '../chart/helm-version.ts';
import { runHelm, helm } from '../chart/helm.ts';
import type { HelmSetup } from '../chart/helm.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { chart } from '../chart/rendered.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { deniedToOperator, usedByOperator } from '../permissions.ts';
import { GuardedStore, isReady } from './guarded-store.ts';
import { Installation } from './installation.ts';

const release = 'raftcluster-operator';
const crd = 'crd/raftclusters.raftcluster.dev';
const waitFlags = ['--wait', '--timeout=90s'];

/**
 * Installs an older chart, upgrades it and its CRD, tests it under Pod Security `restricted`, rolls back and
 * uninstalls. The CRD and every RaftCluster must remain. A second release then takes over an installation by kubectl.
 */
export async function releaseLifecycle(bed: Bed, place: HelmSetup, older: string): Promise<void> {
  const operator = new Installation(bed, 'raftcluster-system');
  const run = (...args: readonly string[]) => helm(place, ...args, '-n', operator.namespace);
  const install = async (from: string, ...flags: readonly string[]) => {
    const always = ['--create-namespace', ...waitFlags, ...testBedValues(operator)];
    const installed = run('install', release, from, ...always, ...flags);
    await Promise.all([installed, operator.identify()]);
    return installed;
  };

  expect(await install(older)).toContain('kubectl describe raft arc');
  const first = await uids(operator);
  await operator.kubectl('label', 'namespace', operator.namespace, 'pod-security.kubernetes.io/enforce=restricted');
  await operator.kubectl('create', 'namespace', 'helm');
  await operator.kubectl('apply', '-n', 'helm', '-f', sample('smallest'));
  await run('upgrade', release, chart, ...waitFlags, '--set', 'logLevel=debug', ...testBedValues(operator));
  expect(await operator.kubectl('get', 'raft', '-n', 'helm', '-o', 'name')).toContain('/smallest');
  // Helm waits for the new pods, not for the old ones to stop.
  await waitUntil('the old pods to be deleted', { timeout: 30_000 }, async () => {
    const second = await uids(operator);
    return second.length > 0 && !second.some((uid) => first.includes(uid));
  });
  expect(await run('test', release)).toMatch(/Phase: +Succeeded/);

  await run('rollback', release, '1', ...waitFlags);
  expect(await operator.kubectl('get', 'deployment', release, '-n', operator.namespace, '-o', 'yaml')).toContain(
    '--log-level=info',
  );
  await run('uninstall', release, ...waitFlags);
  // Helm waits for the objects that it created, not for the pods of a Deployment.
  await waitUntil('the pods to be deleted', { timeout: 30_000 }, async () => (await operator.pods()).length === 0);
  expect(await operator.kubectl('get', 'raftcluster/smallest', '-n', 'helm', '-o', 'name')).toContain(
    'raftcluster.raftcluster.dev/smallest',
  );

  await operator.kubectl('apply', '-k', operator.overlay('default'));
  // Helm 3 overwrites fields that kubectl applied without being forced to.
  await install(chart, '--take-ownership', ...(helmMajor === 3 ? [] : ['--force-conflicts']));
  await operator.kubectl('delete', crd, '--timeout=45s');
  const { code } = await runHelm(place, ['test', release, '-n', operator.namespace]);
  expect(code).not.toBe(0);
  expect(await checkPodLog(bed, operator)).toMatch(/^RaftClusters: waiting for the CRD to be installed .*$/m);
  await run('uninstall', release, ...waitFlags);
}

/**
 * With `namespaced`, a removal needs only the Roles in that namespace. It installs a packaged chart, as in a release.
 */
export async function inOneNamespace(bed: Bed, place: HelmSetup): Promise<void> {
  const packaged = await packageChart(bed.run.folder('packaged-chart'), 'raftcluster-operator');
  const store = await GuardedStore.start(bed, 'one', 4);
  const operator = new Installation(bed, store.namespace);
  await operator.kubectl('apply', '-k', new URL('../../../crds', import.meta.url).pathname);
  const settings = ['--set', 'namespaced=true', '--set', 'crds.enabled=false', ...testBedValues(operator)];
  await Promise.all([
    helm(place, 'install', release, packaged, '-n', store.namespace, ...waitFlags, ...settings),
    operator.identify(),
  ]);
  await store.guard();
  await store.scaleTo(3);
  await store.becomes('three voters', (status) => status.voters === 3 && isReady(status));
  expect(await store.voters()).toEqual(['arc-0', 'arc-1', 'arc-2']);

  expectSafe(deniedToOperator(bed.auditLog(), operator)).toEqual([]);
  expect(usedByOperator(bed.auditLog(), operator)).toContain('get secrets');
  await store.end();
}

function testBedValues(operator: Installation): readonly string[] {
  return ['--set-json', `extraEnv=${JSON.stringify(operator.environment)}`];
}

function sample(name: string): string {
  return new URL(`../../../config/samples/${name}.yaml`, import.meta.url).pathname;
}

async function uids(operator: Installation): Promise<readonly (string | undefined)[]> {
  return (await operator.pods()).map(({ metadata }) => metadata.uid);
}

/** The log of the failed `helm test` pod. */
async function checkPodLog(bed: Bed, { namespace }: Installation): Promise<string> {
  const name = 'raftcluster-operator-check';
  const { metadata } = await bed.kube.get({ apiVersion: 'v1', kind: 'Pod', namespace, name });
  return bed.podLog(namespace, name, metadata.uid ?? '');
}
