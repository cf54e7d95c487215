import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import type { ProcessSpec } from '../../testbed/processes.ts';
import type { NodeNetwork } from '../network/network.ts';
import { containerdSocket } from './containerd.ts';

export interface KubeletOptions {
  readonly program: string;
  readonly node: NodeNetwork;
  /** Holds everything that the kubelet writes. */
  readonly folder: string;
  /** A path. */
  readonly kubeconfig: string;
  /** The address of the cluster's DNS server. */
  readonly dns: string;
  /** Replace fields of the KubeletConfiguration. */
  readonly overrides?: Readonly<Record<string, unknown>>;
}

export function kubelet({ program, node, folder, kubeconfig, dns, overrides }: KubeletOptions): ProcessSpec {
  writeFileSync(join(folder, 'resolv.conf'), '');
  writeFileSync(join(folder, 'kubelet.yaml'), stringify({ ...settings(folder, dns), ...overrides }));
  return {
    name: `kubelet of ${node.name}`,
    file: 'nsenter',
    args: [
      `--net=/run/netns/${node.netns}`,
      program,
      `--config=${join(folder, 'kubelet.yaml')}`,
      `--kubeconfig=${kubeconfig}`,
      `--hostname-override=${node.name}`,
      `--node-ip=${node.address}`,
      `--root-dir=${join(folder, 'kubelet')}`,
      `--cert-dir=${join(folder, 'kubelet-certificates')}`,
    ],
    log: join(folder, 'kubelet.log'),
  };
}

function settings(folder: string, dns: string): object {
  return {
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    kind: 'KubeletConfiguration',
    // The node's namespace is reachable only from this machine.
    authentication: { anonymous: { enabled: true }, webhook: { enabled: false } },
    authorization: { mode: 'AlwaysAllow' },
    readOnlyPort: 0,
    healthzPort: 0,
    containerRuntimeEndpoint: `unix://${containerdSocket(folder)}`,
    clusterDNS: [dns],
    clusterDomain: 'cluster.local',
    resolvConf: join(folder, 'resolv.conf'),
    podLogsDir: join(folder, 'pods'),
    volumePluginDir: join(folder, 'volume-plugins'),
    // No cgroups per QoS class, so that it works with cgroup v1 and v2, with or without systemd.
    failCgroupV1: false,
    cgroupDriver: 'cgroupfs',
    cgroupRoot: '/',
    cgroupsPerQOS: false,
    enforceNodeAllocatable: [],
    failSwapOn: false,
    localStorageCapacityIsolation: false,
    makeIPTablesUtilChains: false,
    // Other programs fill this disk, which must not trigger image garbage collection or evictions.
    imageGCHighThresholdPercent: 100,
    evictionHard: { 'memory.available': '0%', 'nodefs.available': '0%', 'imagefs.available': '0%' },
    nodeStatusUpdateFrequency: '2s',
    // Restarts crashed containers within seconds, so that scenarios need not wait for minutes.
    crashLoopBackOff: { maxContainerRestartPeriod: '2s' },
  };
}
