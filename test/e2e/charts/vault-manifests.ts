/** The objects that the charts of Vault and OpenBao have in common. The second is a fork of the first. */
import type { Manifest } from '../../testbed/kube-object.ts';
import type { Variables } from '../plugin/shell.ts';

export interface Release {
  /** Of the chart, the release and the server's container. */
  readonly name: 'vault' | 'openbao';
  readonly image: string;
  readonly replicas: number;
  readonly podManagementPolicy: 'Parallel' | 'OrderedReady';
  /** Starts the server with the mounted configuration. */
  readonly script: string;
  readonly probe: object;
  /** Replaces or adds variables. */
  readonly values?: Variables;
}

export const configKey = 'extraconfig-from-values.hcl';

export function releaseManifests(release: Release): readonly Manifest[] {
  const { name, replicas, podManagementPolicy } = release;
  const labels = { 'app.kubernetes.io/name': name, 'app.kubernetes.io/instance': name };
  const selector = { ...labels, component: 'server' };
  const ports = Object.entries({ http: 8200, 'https-internal': 8201 }).map(([id, port]) => ({ name: id, port }));
  const service = (suffix: string, spec: object = {}): Manifest => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: name + suffix, labels },
    spec: { publishNotReadyAddresses: true, ports, selector, ...spec },
  });
  const config = `
    ui = true
    disable_mlock = true
    listener "tcp" {
      address = "[::]:8200"
      cluster_address = "[::]:8201"
      tls_disable = 1
    }
    storage "raft" {
      path = "/${name}/data"
    }`;
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '10Gi' } } };
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name, labels } },
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: `${name}-config`, labels },
      data: { [configKey]: config },
    },
    service(''),
    service('-internal', { clusterIP: 'None' }),
    service('-active', { selector: { ...selector, [`${name}-active`]: 'true' } }),
    service('-standby', { selector: { ...selector, [`${name}-active`]: 'false' } }),
    {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name, labels },
      spec: { maxUnavailable: Math.floor((replicas - 1) / 2), selector: { matchLabels: selector } },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name, labels },
      spec: {
        serviceName: `${name}-internal`,
        replicas,
        podManagementPolicy,
        updateStrategy: { type: 'OnDelete' },
        selector: { matchLabels: selector },
        template: { metadata: { labels: selector }, spec: podSpec(release, selector) },
        volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }],
      },
    },
  ];
}

function podSpec({ name, image, script, probe, values }: Release, matchLabels: Variables): object {
  const prefix = name === 'vault' ? 'VAULT' : 'BAO';
  const fields = {
    HOST_IP: 'status.hostIP',
    POD_IP: 'status.podIP',
    [`${prefix}_K8S_POD_NAME`]: 'metadata.name',
    [`${prefix}_K8S_NAMESPACE`]: 'metadata.namespace',
    HOSTNAME: 'metadata.name',
  };
  const variables = {
    [`${prefix}_ADDR`]: 'http://127.0.0.1:8200',
    [`${prefix}_API_ADDR`]: 'http://$(POD_IP):8200',
    [`${prefix}_CLUSTER_ADDR`]: `https://$(HOSTNAME).${name}-internal:8201`,
    SKIP_CHOWN: 'true',
    SKIP_SETCAP: 'true',
    HOME: `/home/${name}`,
    ...values,
  };
  const mounts = { data: `/${name}/data`, config: `/${name}/config`, home: `/home/${name}` };
  const ports = { http: 8200, 'https-internal': 8201, 'http-rep': 8202 };
  const spread = { labelSelector: { matchLabels }, topologyKey: 'kubernetes.io/hostname' };
  const container = {
    name,
    image,
    command: ['/bin/sh', '-ec'],
    args: [script],
    env: [
      ...Object.entries(fields).map(([key, fieldPath]) => ({ name: key, valueFrom: { fieldRef: { fieldPath } } })),
      ...Object.entries(variables).map(([key, value]) => ({ name: key, value })),
    ],
    volumeMounts: Object.entries(mounts).map(([volume, mountPath]) => ({ name: volume, mountPath })),
    ports: Object.entries(ports).map(([port, containerPort]) => ({ name: port, containerPort })),
    readinessProbe: { ...probe, failureThreshold: 2, initialDelaySeconds: 5, periodSeconds: 5, timeoutSeconds: 3 },
    // The chart sleeps for 5 s, and then signals the server by its name. Here that would reach every server on the machine.
    lifecycle: { preStop: { exec: { command: ['/bin/sh', '-c', 'sleep 1'] } } },
  };
  return {
    affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [spread] } },
    terminationGracePeriodSeconds: 10,
    serviceAccountName: name,
    volumes: [
      { name: 'config', configMap: { name: `${name}-config` } },
      { name: 'home', emptyDir: {} },
    ],
    containers: [container],
  };
}
