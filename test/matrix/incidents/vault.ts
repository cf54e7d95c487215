import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { Container } from '../../testbed/node-agent/pod.ts';
import { VAULT_PORTS } from '../../testbed/vault-cluster.ts';
import { withContainer, withVariables } from '../../twins/stateful-set.ts';
import { Vault } from '../stores/vault.ts';
import type { Subject } from '../subject.ts';
import type { Incident } from './incident.ts';
import { volumeOf } from './volumes.ts';

const STANDBY = 'vault-1';

export const vaultIncidents: readonly Incident[] = [
  {
    name: 'vault-pod-ips',
    store: 'vault',
    isHelped: true,
    edit: (manifest, stage) => (stage === 'fixed' ? manifest : withContainer(manifest, withPodIp)),
    fail: (subject) => subject.lose(subject.twin.store.voters),
    namesFix: /recover-identity\.md#vault/,
    fix: readdress,
  },
  {
    name: 'vault-sealed-standby',
    store: 'vault',
    isHelped: true,
    setup: { strategy: 'OnDelete' },
    fail: async (subject) => {
      subject.storeAs(Vault).leftSealed.add(subject.keyOf(STANDBY));
      await subject.lose([STANDBY], 'gracefully');
    },
    namesFix: /\bunseal\b/i,
    fix: async (subject) => subject.storeAs(Vault).leftSealed.clear(),
  },
  {
    name: 'vault-volume-owner',
    store: 'vault',
    isHelped: true,
    // The node agent has no users, so the mode stands for `fsGroup`.
    edit: (manifest, stage) => withContainer(manifest, (each) => withVolumeMode(each, stage === 'fixed' ? 755 : 555)),
    namesFix: /fsGroup|\bowner|writable/i,
  },
];

function withPodIp(container: Container): Container {
  return withVariables(container, [{ name: 'VAULT_CLUSTER_ADDR', value: `https://$(POD_IP):${VAULT_PORTS.cluster}` }]);
}

/** A cluster that has lost its leader learns the new addresses only from `peers.json`. */
async function readdress(subject: Subject): Promise<void> {
  const { voters } = subject.twin.store;
  const peers = voters.map((pod) => ({
    id: readFileSync(join(volumeOf(subject, pod), 'node-id'), 'utf8'),
    address: `${pod}.vault-internal:${VAULT_PORTS.cluster}`,
  }));
  for (const pod of voters) writeFileSync(join(volumeOf(subject, pod), 'raft/peers.json'), JSON.stringify(peers));
  await subject.lose(voters);
}

function withVolumeMode(container: Container, mode: number): Container {
  return withVariables(container, [
    { name: 'REAL_VAULT', value: container.env?.find(({ name }) => name === 'VAULT_BINARY')?.value ?? '' },
    { name: 'VAULT_BINARY', value: join(import.meta.dirname, 'unprivileged-vault.sh') },
    { name: 'VOLUME_MODE', value: String(mode) },
  ]);
}
