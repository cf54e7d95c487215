/**
 * hashicorp/vault-helm 0.34.1 with `server.ha.enabled` and `server.ha.raft.enabled`, on the real server. Its pods have random node
 * IDs and no `retry_join`, and start sealed.
 *
 * The test bed forces these differences:
 * - The start script binds the listener to the pod's address, and runs Vault with a hosts file in place of DNS.
 * - There is no `service_registration`, so no pod has the label of the active Service, and there is no RBAC for it.
 * - There are no security contexts and no agent injector, and the preStop hook only sleeps.
 */
import { join, resolve } from 'node:path';

import { expect } from '@jest/globals';

import type { Manifest } from '../../testbed/kube-object.ts';
import { VAULT_IMAGE } from '../../testbed/vault-cluster.ts';
import type { Chart } from './chart.ts';
import { VaultAdmin } from './vault-admin.ts';
import { configKey, releaseManifests } from './vault-manifests.ts';
import type { Release } from './vault-manifests.ts';

export function vaultChart(): Chart {
  const voters = ['vault-0', 'vault-1', 'vault-2'];
  let admin: VaultAdmin;
  return {
    manifests: vaultManifests(),
    name: 'vault',
    voters,
    budget: 'vault',
    scaleDown: { statefulSet: 'vault', replicas: 2, voters: 2 },
    start: async ({ user }) => {
      admin = new VaultAdmin(user);
      await admin.start(voters.length);
      await admin.node.call('POST', 'sys/mounts/secret', { type: 'kv' });
    },
    credentials: async (journey) => {
      await admin.createToken(`${await journey.printed('kubectl raft scan', /^kubectl raft init /)} --guards`);
      expect(await journey.succeed('kubectl get raft vault -o jsonpath={.spec.scaleDownGuard}')).toBe('Enforce');
      return '--token-secret=vault-operator';
    },
    withoutOperator: {
      credentials: async () => admin.tokenFlag(),
      replace: async (journey, command) => {
        await journey.succeed(`${command} --no-wait`);
        await admin.join('vault-1');
      },
    },
    attend: async ({ pods }) => {
      for (const pod of voters.filter((each) => !pods.ready.has(each))) {
        const { sealed } = await admin.nodeOf(pod).call<{ sealed: boolean }>('GET', 'sys/seal-status');
        if (sealed) await admin.unseal(pod);
      }
    },
    data: {
      write: async (_, key) => void (await admin.node.call('POST', `secret/${key}`, { value: key })),
      read: async () => (await admin.node.call<{ data: { keys: string[] } }>('GET', 'secret?list=true')).data.keys,
    },
  };
}

export function vaultManifests(changes: Partial<Release> = {}): readonly Manifest[] {
  const folder = join(import.meta.dirname, '../../testbed/vault');
  const named = process.env['VAULT_BINARY'];
  // The node agent maps the paths in this script to the pod's volumes, but not those in a file.
  const script = `
    VAULT_CONFIG=$(sed "s/[[]::]/$POD_IP/" /vault/config/${configKey})
    export VAULT_CONFIG VAULT_RAFT_PATH=/vault/data POD_NAMESPACE="$VAULT_K8S_NAMESPACE" VAULT_BINARY="${named ? resolve(named) : 'vault'}"
    exec sh "${folder}/start.sh" "${process.execPath}" "${folder}/sidecar.ts"`;
  return releaseManifests({
    name: 'vault',
    image: VAULT_IMAGE,
    replicas: 3,
    podManagementPolicy: 'Parallel',
    script,
    probe: { exec: { command: ['/bin/sh', '-ec', 'vault status -tls-skip-verify'] } },
    ...changes,
  });
}
