import { expect } from '@jest/globals';
import { fileURLToPath } from 'node:url';

import { admitOperatorPods } from '../../documents/operator-pods.ts';
import type { Bed } from '../../testbed/bed.ts';
import type { KubeObject } from '../../testbed/kube-object.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { helm } from '../chart/helm.ts';
import type { HelmSetup } from '../chart/helm.ts';
import { chart } from '../chart/rendered.ts';
import { GuardedStore, isReady } from './guarded-store.ts';
import { Installation } from './installation.ts';

const config = (folder: string) => fileURLToPath(new URL(`../../../config/${folder}`, import.meta.url));
/** Server-side apply with a field manager, as Argo CD and Flux use it. */
const manager = ['--server-side', '--field-manager=a-gitops-tool'];
const release = 'raftcluster-operator';
const parts = [
  'networkPolicy.enabled=true',
  'scaleDownGuard.enabled=true',
  'dashboard.enabled=true',
  'ui.enabled=true',
];

interface RaftCluster extends KubeObject {
  readonly status?: { readonly observedGeneration?: number };
}

/**
 * Checks that applied manifests show no drift, also after the operator has written statuses and removed a voter: first
 * `config/default` with every sample, then the chart in its place.
 */
export async function byGitOps(bed: Bed, place: HelmSetup): Promise<void> {
  admitOperatorPods(bed);
  const operator = new Installation(bed, 'raftcluster-system');
  const store = await GuardedStore.start(bed, 'gitops', 4);
  const samples = ['-n', await bed.namespace('gitops-samples'), '-k', config('samples')];
  const install = async (...manifests: readonly string[]) => {
    await operator.kubectl('apply', ...manager, '--force-conflicts', ...manifests);
    await Promise.all([operator.identify(), operator.rolledOut()]);
  };
  const expectNoDifference = async (...manifests: readonly string[]) => {
    expect(await bed.kubectl(['diff', ...manager, ...manifests])).toEqual({ code: 0, stdout: '', stderr: '' });
  };

  await install('-k', config('default'));
  await operator.kubectl('apply', ...manager, ...samples);
  await store.guard();
  await store.scaleTo(3);
  await store.becomes('three voters', (status) => status.voters === 3 && isReady(status));
  await waitUntil('the operator to reconcile every sample', { timeout: 60_000 }, () => isReconciled(bed));
  await expectNoDifference('-k', config('default'));
  await expectNoDifference(...samples);

  const values = parts.flatMap((part) => ['--set', part]);
  const yaml = await helm(place, 'template', release, chart, '-n', operator.namespace, '--no-hooks', ...values);
  const rendered = bed.run.file('rendered-chart.yaml', yaml);
  await install('-f', rendered);
  await expectNoDifference('-f', rendered);
  await expectNoDifference(...samples);
}

async function isReconciled({ kube }: Bed): Promise<boolean> {
  const samples = { apiVersion: 'raftcluster.dev/v1alpha1', kind: 'RaftCluster', namespace: 'gitops-samples' };
  const all = await kube.list<RaftCluster>(samples);
  return all.length > 0 && all.every(({ metadata, status }) => status?.observedGeneration === metadata.generation);
}
