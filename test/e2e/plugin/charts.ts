/**
 * The images, credentials and settings that the fixtures of the charts share.
 * Where the test node stands in for the store, it takes its own settings from `ARCD_` variables, which the plugin ignores.
 */
import type { Manifest } from '../../testbed/kube-object.ts';
import type { Variables } from './shell.ts';

export const emulatedImages = {
  rqlite: 'registry.example.com/rqlite/rqlite:10.2.7',
  openbao: 'registry.example.com/openbao/openbao:2.6.2',
} as const;

export const credentials = {
  etcd: 'canary/etcd+root=password',
  rqlite: 'canary-rqlite-system-password',
  openbao: 'canary-openbao-token-0123456789',
  weaviate: 'canary-weaviate-cluster-password',
} as const;

export function secret(name: string, stringData: Variables): Manifest {
  return { apiVersion: 'v1', kind: 'Secret', metadata: { name }, stringData };
}

export function emulator(data: string, http: number, raft: number): Variables {
  return {
    ARCD_DATA_DIR: data,
    ARCD_HTTP_ADDR: `$(POD_IP):${http}`,
    ARCD_RAFT_ADDR: `$(POD_IP):${raft}`,
    ARCD_COORDINATOR_ADDR: '$(POD_IP):9100',
    ARCD_COMMIT_TIMEOUT: '250ms',
  };
}

export function peer(store: string, domain: string, replicas: number, raft: number): Variables {
  return {
    ARCD_STORE: store,
    ARCD_NODE_ID: '$(POD_NAME)',
    ARCD_RAFT_ADVERTISE: `$(POD_NAME).${domain}:${raft}`,
    ARCD_SEEDS: Array.from({ length: replicas }, (_, ordinal) => `${store}-${ordinal}.${domain}:9100`).join(','),
    ARCD_BOOTSTRAP_EXPECT: String(replicas),
  };
}
