/** The requests of Flux and Argo CD, in their order and with tokens of their ServiceAccounts. The controllers do not run. */
import type { KubeObject, Manifest } from '../../testbed/kube-object.ts';
import type { KubectlResult } from '../../testbed/kubectl.ts';
import type { Suite } from '../harness/suite.ts';
import type { Site } from './site.ts';

const flux = { namespace: 'flux-system', name: 'kustomize-controller' };
/** The account that `argocd cluster add` creates. */
const argo = { namespace: 'kube-system', name: 'argocd-manager' };

/** The reverse of `ReconcileOrder` in fluxcd/pkg/ssa, where custom kinds come after the built-in ones. */
const pruneOrder = ['RaftCluster', 'StatefulSet', 'Service', 'Namespace'];

export async function createToolAccounts(suite: Suite): Promise<void> {
  await suite.bed.namespace(flux.namespace);
  for (const { namespace, name } of [flux, argo]) {
    await suite.kubectl(['create', 'serviceaccount', name, '-n', namespace]);
    await suite.kubectl([
      'create',
      'clusterrolebinding',
      name,
      '--clusterrole=cluster-admin',
      `--serviceaccount=${namespace}:${name}`,
    ]);
  }
}

/** A Kustomization with the namespace, the store and the RaftCluster is deleted. Flux continues after an error. Returns the refused kinds. */
export async function fluxPrune(site: Site): Promise<readonly string[]> {
  const objects = (await liveObjects(site))
    .filter(({ metadata }) => metadata.annotations?.['kustomize.toolkit.fluxcd.io/prune'] !== 'disabled')
    .toSorted((a, b) => pruneOrder.indexOf(a.kind ?? '') - pruneOrder.indexOf(b.kind ?? ''));
  const refused = [];
  for (const object of objects) refused.push(...(await remove(site, flux, object, 'background')));
  return refused;
}

export async function fluxSync(site: Site, items: readonly Manifest[]): Promise<KubectlResult> {
  const args = ['apply', '--server-side', '--force-conflicts', `--field-manager=${flux.name}`, '-f', '-'];
  return kubectlAs(site, flux, args, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
}

/** An Application with the same objects is deleted. Argo CD deletes those of one sync wave at once. Returns the refused kinds. */
export async function argoDelete(site: Site): Promise<readonly string[]> {
  const objects = (await liveObjects(site)).filter(
    ({ metadata: { annotations = {} } }) =>
      !annotations['argocd.argoproj.io/sync-options']?.split(',').includes('Delete=false') &&
      annotations['helm.sh/resource-policy'] !== 'keep',
  );
  return (await Promise.all(objects.map((object) => remove(site, argo, object, 'foreground')))).flat();
}

async function liveObjects({ scene: { suite, namespace }, manifests }: Site): Promise<readonly KubeObject[]> {
  const refs = [
    { apiVersion: 'v1', kind: 'Namespace', name: namespace },
    ...manifests.map(({ apiVersion, kind, metadata: { name } }) => ({ apiVersion, kind, namespace, name })),
  ];
  return (await Promise.all(refs.map((ref) => suite.bed.kube.find(ref)))).filter((object) => object !== undefined);
}

async function remove(site: Site, account: typeof flux, { kind = '', metadata }: KubeObject, cascade: string) {
  const args = ['delete', kind, metadata.name, `--cascade=${cascade}`, '--wait=false', '--ignore-not-found'];
  const { code, stderr } = await kubectlAs(site, account, args);
  if (code !== 0 && !stderr.includes('denied request')) throw new Error(stderr);
  return code === 0 ? [] : [kind];
}

async function kubectlAs({ scene }: Site, { namespace, name }: typeof flux, args: readonly string[], input = '') {
  const { bed } = scene.suite;
  return bed.kubectl([...args, '-n', scene.namespace, `--token=${await bed.kube.token(namespace, name)}`], { input });
}
