import { bypassKey } from '../../src/api/disruption-guard.ts';
import type { Manifest } from '../testbed/kube-object.ts';
import type { Container } from '../testbed/node-agent/pod.ts';
import { imageFor } from './broken-images.ts';
import { isStatefulSet, type StatefulSet, withVariables } from './stateful-set.ts';
import type { Site, Store } from './stores/store.ts';

const STRATEGIES = {
  RollingUpdate: { type: 'RollingUpdate', rollingUpdate: { partition: 0 } },
  unpartitioned: { type: 'RollingUpdate' },
  OnDelete: { type: 'OnDelete' },
} as const;

/** Everything in a twin's namespace. The twins differ only in the last manifest. */
export function manifestsOf(site: Site, store: Store, isGuarded: boolean): readonly Manifest[] {
  const { namespace, setup } = site;
  const { hasConfigTypo, secret } = site.desired();
  const data = { setting: hasConfigTypo ? 'typo' : store.setting.value };
  const own = store.manifests().map((each) => (isStatefulSet(each) ? shaped(each, site, store) : each));
  const metadata = { name: setup.store.name, namespace };
  const all = [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings', namespace }, data },
    ...own,
    isGuarded ? raftCluster(metadata, store, own.filter(isStatefulSet)) : budget(metadata),
  ];
  if (secret === 'same') return all;
  return JSON.parse(JSON.stringify(all).replaceAll(`"${store.secret}"`, `"${store.secret}-new"`)) as Manifest[];
}

function raftCluster(metadata: Manifest['metadata'], store: Store, sets: readonly Manifest[]): Manifest {
  const spec = {
    ...store.spec,
    members: sets.map((set) => ({ statefulSet: set.metadata.name })),
    removal: { mode: 'Automatic' },
    scaleDownGuard: 'Enforce',
    disruptionGuard: { evictions: true, rollouts: true },
    deletionGuard: { volumes: true, pods: true },
  };
  return { apiVersion: 'raftcluster.dev/v1alpha1', kind: 'RaftCluster', metadata, spec };
}

function budget(metadata: Manifest['metadata']): Manifest {
  return { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata, spec: { maxUnavailable: 1, selector: {} } };
}

/** Applies the dimensions that all stores share. */
function shaped(set: StatefulSet, site: Site, store: Store): Manifest {
  const { policy, strategy, minReadySeconds, storage } = site.setup;
  const { release, template, hasBypassAnnotation } = site.desired();
  const { metadata, spec: pod } = set.spec.template;
  const dataClaims = set.spec.volumeClaimTemplates ?? [];
  const otherClaims = [
    ...(storage === 'emptyDirBesidePvc' ? ['snapshots'] : []),
    ...(template === 'newClaim' ? ['logs'] : []),
  ];
  const emptyDirs = storage === 'pvc' ? [] : dataClaims.map((claim) => ({ name: claim.metadata.name, emptyDir: {} }));
  const spec = {
    ...set.spec,
    podManagementPolicy: policy,
    updateStrategy: STRATEGIES[strategy],
    minReadySeconds,
    volumeClaimTemplates: [
      ...(storage === 'pvc' ? dataClaims : []),
      ...otherClaims.map((name) => ({ ...dataClaims[0], metadata: { name } })),
    ],
    template: {
      metadata: { labels: { ...metadata.labels, release: `v${release}` } },
      spec: {
        ...pod,
        terminationGracePeriodSeconds: 5,
        containers: pod.containers.map((container) => shapedContainer(container, otherClaims, site, store)),
        volumes: [...(pod.volumes ?? []), ...emptyDirs],
      },
    },
  };
  // On the pod template, the annotation would start another rollout.
  const annotations = { ...set.metadata.annotations, ...(hasBypassAnnotation && { [bypassKey]: '1' }) };
  return { ...set, metadata: { ...set.metadata, annotations }, spec };
}

function shapedContainer(container: Container, claims: readonly string[], site: Site, store: Store): object {
  const { probe } = site.setup;
  const { template } = site.desired();
  const drawn = probe === 'none' ? undefined : store.probes[probe];
  const httpGet = template === 'neverReady' ? { ...store.probes.process, path: '/missing' } : drawn;
  const setting = { name: store.setting.name, valueFrom: { configMapKeyRef: { name: 'settings', key: 'setting' } } };
  return {
    ...withVariables(container, [setting]),
    image: imageFor(container.image, template),
    readinessProbe: httpGet && { httpGet, timeoutSeconds: 2 },
    // The node agent runs neither.
    startupProbe: undefined,
    livenessProbe: undefined,
    volumeMounts: [...(container.volumeMounts ?? []), ...claims.map((name) => ({ name, mountPath: `/${name}` }))],
  };
}
