/** Where each store takes its name and peer address from, and how a change of them is repaired. */
import type { StoreType } from '../../../api/stores.ts';
import type { Container } from '../../../controller/observe/container.ts';
import { peerIdOf } from '../../../stores/nats/peer-id.ts';

interface IdentitySettings {
  readonly name?: (server: Container) => string | undefined;
  readonly address?: (server: Container) => string | undefined;
  /** The member ID that follows from a name. Absent if the ID is on the volume, so that a new name keeps the member. */
  readonly idOf?: (name: string) => string;
  /** A renamed server erases the data of its old member, and would do so again after a revert. */
  readonly erasesOnRename?: true;
  /** The repair of a changed address beside a leader. Absent unless it was run on a real server. */
  readonly readdress?: 'UpdateEtcdMember' | 'RemoveVaultPeer';
  /** The section of the runbook with its recovery. */
  readonly guide?: string;
}

const vault: IdentitySettings = {
  address: (server) => server.variable('BAO_CLUSTER_ADDR') ?? server.variable('VAULT_CLUSTER_ADDR'),
  guide: 'docs/runbooks/recover-identity.md#vault',
};

/** NATS stores no address, and Weaviate looks a member's up by its name. */
export const identitySettings: Readonly<Record<StoreType, IdentitySettings>> = {
  Arc: {
    name: (server) => server.variable('ARC_CLUSTER_NODE_ID'),
    address: (server) => server.variable('ARC_CLUSTER_RAFT_ADVERTISE_ADDR'),
    idOf: String,
  },
  Etcd: {
    address: (server) =>
      server.flag('initial-advertise-peer-urls') ?? server.variable('ETCD_INITIAL_ADVERTISE_PEER_URLS'),
    readdress: 'UpdateEtcdMember',
    guide: 'docs/runbooks/recover-identity.md#etcd',
  },
  Nats: {
    name: (server) => server.variable('SERVER_NAME'),
    idOf: peerIdOf,
    erasesOnRename: true,
    guide: 'docs/runbooks/recover-identity.md#nats',
  },
  OpenBao: vault,
  Rqlite: {
    name: (server) => server.flag('node-id') ?? server.variable('NODE_ID'),
    address: (server) => server.flag('raft-adv-addr') ?? server.variable('RAFT_ADV_ADDR'),
    idOf: String,
  },
  Vault: { ...vault, readdress: 'RemoveVaultPeer' },
  Weaviate: { name: (server) => server.variable('CLUSTER_HOSTNAME'), idOf: String },
};
