import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { Managed } from '../../../testbed/processes.ts';
import { VaultNode } from '../../../testbed/vault-node.ts';
import { initializeVault, unsealVault } from '../../../testbed/vault-setup.ts';
import type { VaultKeys } from '../../../testbed/vault-setup.ts';
import type { Cluster, Member } from './cluster.ts';
import { SECRET } from './server.ts';
import type { Server } from './server.ts';

/** Of a cluster, or of a member that started alone. */
const keys = new Map<Cluster | Member, VaultKeys>();
const alone = new Set<Member>();
/** The wall time at which each process may be sent the unseal key again. */
const unsealAt = new WeakMap<Managed, number>();

export const vault: Server = {
  type: 'Vault',
  name: 'vault',
  peerPort: 8201,
  volumeSize: '8m',
  prepare: (member, { config = '', isAlone }) => {
    const { name, folder, volume, address, host, cluster } = member;
    if (isAlone) alone.add(member);
    const [first] = cluster.peers.members;
    const joins = !isAlone && member !== first;
    const lines = [
      'disable_mlock = true',
      `api_addr = "http://${address}:8200"`,
      `cluster_addr = "https://${host}:8201"`,
      `listener "tcp" {\n address = "${address}:8200"\n cluster_address = "${address}:8201"\n tls_disable = true\n}`,
      `storage "raft" {\n path = "${volume}"\n node_id = "${name}"\n performance_multiplier = 2`,
      joins ? `retry_join {\n leader_api_addr = "http://${first.host}:8200"\n}` : '',
      ' autopilot_reconcile_interval = "1s"\n autopilot_update_interval = "1s"\n}',
      config,
    ];
    writeFileSync(join(folder, 'vault.hcl'), `${lines.join('\n')}\n`);
    return ['server', `-config=${join(folder, 'vault.hcl')}`];
  },
  unseal: async (member) => {
    const owner = ownerOf(member);
    if (!keys.has(owner) && (owner === member || member === member.cluster.members[0]))
      keys.set(owner, await initializeVault(nodeOf(member)));
    const { unsealKey } = keys.get(owner) ?? {};
    if (unsealKey === undefined || (unsealAt.get(member.process) ?? 0) > Date.now()) return;
    unsealAt.set(member.process, await unsealVault(nodeOf(member), unsealKey));
  },
  write: async (member, bytes) => {
    const node = nodeOf(member);
    await node.call('POST', 'sys/storage/raft/autopilot/configuration', { server_stabilization_time: '1s' });
    await node.call('POST', `cubbyhole/${randomBytes(4).toString('hex')}`, { value: 'x'.repeat(bytes) });
    if ((await node.servers()).some(({ voter }) => !voter)) throw new Error('a member is not a voter yet');
  },
  remove: async ({ name }, through) => {
    await nodeOf(through).call('POST', 'sys/storage/raft/remove-peer', { server_id: name });
  },
  badSettings: {
    'unknown-flag': { args: [`-root-password=${SECRET}`] },
    'bad-value': { args: [`-exit-on-core-shutdown=${SECRET}`] },
    'bad-setting': { config: `max_lease_ttl = "${SECRET}"` },
    'bad-variable': { env: { VAULT_LOG_LEVEL: SECRET } },
    'bad-syntax': { config: `seal "transit" { token = "${SECRET}" ]` },
  },
  damage: { 'damaged-database': { glob: 'vault.db' }, 'damaged-log': { glob: 'raft/raft.db' } },
  emptyStarts: { 'empty-volume': {} },
  foreignStart: {},
};

function ownerOf(member: Member): Cluster | Member {
  return alone.has(member) ? member : member.cluster.peers;
}

function nodeOf(member: Member): VaultNode {
  return new VaultNode(member.address, { scheme: 'http', token: keys.get(ownerOf(member))?.rootToken ?? '' });
}
