import { stores } from '../../../api/stores.ts';
import type { StoreType } from '../../../api/stores.ts';
import { Container } from '../../../controller/observe/container.ts';
import { servers } from '../../../controller/observe/servers.ts';
import { portIn } from '../../discover/hints.ts';
import type { Peer } from './peers.ts';

type PeerPorts = (container: Container, isJoining: boolean) => readonly number[];

const peerPorts: Readonly<Record<StoreType, PeerPorts>> = {
  Arc: (container) => [
    portIn(container.variable('ARC_CLUSTER_RAFT_BIND_ADDR')) ?? 9200,
    portIn(container.variable('ARC_CLUSTER_COORDINATOR_ADDR')) ?? 9100,
  ],
  Etcd: (container) => [
    portIn(container.flag('listen-peer-urls') ?? container.variable('ETCD_LISTEN_PEER_URLS')) ??
      container.portNamed('peer') ??
      2380,
  ],
  Rqlite: (container) => [portIn(container.flag('raft-addr') ?? container.variable('RAFT_ADDR')) ?? 4002],
  OpenBao: vaultPorts,
  Vault: vaultPorts,
  Weaviate: (container) => [portIn(container.variable('RAFT_PORT')) ?? 8300],
  Nats: (container) => [container.portNamed('cluster') ?? 6222],
};

/** The TCP ports on which this pod and its peers must reach each other. */
export function peerPortsOf({ spec, isJoining }: Peer, store: StoreType): readonly number[] {
  const containers = Container.allIn(spec);
  const server = containers.find((container) => servers[store].matches(container)) ?? containers[0];
  return server ? peerPorts[store](server, isJoining) : [];
}

/** A pod joins through the API port. */
function vaultPorts(container: Container, isJoining: boolean): readonly number[] {
  const portOf = (name: string) => portIn(container.variable(`BAO_${name}`) ?? container.variable(`VAULT_${name}`));
  const api = portOf('ADDR') ?? stores.Vault.port;
  return [portOf('CLUSTER_ADDR') ?? api + 1, ...(isJoining ? [api] : [])];
}
