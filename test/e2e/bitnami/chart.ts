/**
 * The server container of Bitnami's etcd charts 6 to 12, as far as it decides how a pod starts and stops. Authentication is off,
 * as in Milvus. test/e2e/charts/etcd.ts has all the objects of chart 12.
 */

export interface Release {
  /** The chart's major version. */
  readonly chart: number;
  /** Milvus runs charts 6 and 8 with an image of its own. */
  readonly isMilvus?: boolean;
  /** The last operation was `helm upgrade`, not `helm install`. */
  readonly isUpgraded?: boolean;
  /** By dotted key, as for `--set`. */
  readonly values?: Readonly<Record<string, string>>;
}

/** The start scripts in image/, each for the images that behave alike. */
export const scripts = ['charts-6-7', 'charts-8-10', 'charts-11-12', 'milvus'] as const;
type Script = (typeof scripts)[number];

export function imageOf(script: Script): string {
  return `registry.example.com/${script === 'milvus' ? 'milvusdb' : 'bitnami'}/etcd:${script}`;
}

/** For the StatefulSet `name`, whose headless Service has the same name. */
export function bitnamiContainer(release: Release, name: string, namespace: string) {
  const { chart, values = {} } = release;
  const hasHook = chart < 11 && replicasOf(release) > 1 && values['removeMemberOnContainerTermination'] !== 'false';
  const configuration = chart < 10 ? 'etcd-config' : 'configuration';
  const confVolume = values['configuration'] === undefined ? chart >= 10 && 'empty-dir' : configuration;
  return {
    name: 'etcd',
    image: imageOf(scriptOf(release)),
    env: [
      { name: 'MY_POD_NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
      ...Object.entries(variablesOf(release, name, namespace)).map(([key, value]) => ({ name: key, value })),
    ],
    ...(hasHook && { lifecycle: { preStop: { exec: { command: ['/opt/bitnami/scripts/etcd/prestop.sh'] } } } }),
    volumeMounts: [
      { name: 'data', mountPath: '/bitnami/etcd' },
      ...(confVolume === false ? [] : [{ name: confVolume, mountPath: '/opt/bitnami/etcd/conf/' }]),
    ],
  };
}

function scriptOf({ chart, isMilvus = false }: Release): Script {
  if (isMilvus) return 'milvus';
  if (chart >= 11) return 'charts-11-12';
  return chart >= 8 ? 'charts-8-10' : 'charts-6-7';
}

function replicasOf({ values = {} }: Release): number {
  return Number(values['replicaCount'] ?? 3);
}

function variablesOf(release: Release, name: string, namespace: string): Readonly<Record<string, string>> {
  const { chart, isUpgraded = false, values = {} } = release;
  const domain = `${name}.${namespace}.svc.cluster.local`;
  const yesIf = (key: string) => (values[key] === 'true' ? 'yes' : 'no');
  const pods = Array.from({ length: replicasOf(release) }, (_, ordinal) => `${name}-${ordinal}`);
  const state = values['initialClusterState'] ?? (isUpgraded ? 'existing' : 'new');
  return {
    ...(chart >= 8 && { MY_STS_NAME: name }),
    ETCD_ON_K8S: 'yes',
    ETCD_START_FROM_SNAPSHOT: yesIf('startFromSnapshot.enabled'),
    ETCD_DISASTER_RECOVERY: yesIf('disasterRecovery.enabled'),
    ETCD_NAME: '$(MY_POD_NAME)',
    ETCD_DATA_DIR: '/bitnami/etcd/data',
    ALLOW_NONE_AUTHENTICATION: 'yes',
    ETCD_ADVERTISE_CLIENT_URLS: `http://$(MY_POD_NAME).${domain}:2379`,
    ETCD_LISTEN_CLIENT_URLS: 'http://0.0.0.0:2379',
    ETCD_INITIAL_ADVERTISE_PEER_URLS: `http://$(MY_POD_NAME).${domain}:2380`,
    ETCD_LISTEN_PEER_URLS: 'http://0.0.0.0:2380',
    ...(pods.length > 1 && {
      ETCD_INITIAL_CLUSTER_TOKEN: 'etcd-cluster-k8s',
      ...(chart < 11 && { ETCD_INITIAL_CLUSTER_STATE: state }),
      ETCD_INITIAL_CLUSTER: pods.map((pod) => `${pod}=http://${pod}.${domain}:2380`).join(','),
    }),
    ETCD_CLUSTER_DOMAIN: domain,
  };
}
