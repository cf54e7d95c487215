/** Runs beside the Vault of a pod on the test bed. It keeps the pod's `/etc/hosts` current, and serves the front. */
import { readFileSync, writeFileSync } from 'node:fs';
import { Front } from '../front/front.ts';
import { type ProxiedRequest, relay, type Upstream } from '../front/upstream.ts';
import { nameIn, VAULT_PORTS, type VaultServer } from '../vault-cluster.ts';

const { POD_ADDRESS = '', POD_HOSTS = '', POD_NAMESPACE = '', POD_REQUEST_LOG = '', HOSTNAME = '' } = process.env;
const origin = `http://${POD_ADDRESS}:${VAULT_PORTS.api}`;

let hosts = '';
syncHosts();
setInterval(syncHosts, 250);

const vault: Upstream = {
  removal: { path: '/v1/sys/storage/raft/remove-peer', status: 204 },
  forward: (proxied) => relay(origin, proxied),
  describe,
};
await new Front(vault, POD_REQUEST_LOG).listen(VAULT_PORTS.front, POD_ADDRESS);

/** Adds the short names that the DNS search path resolves. Written in place, because the file is bind-mounted. */
function syncHosts(): void {
  const suffix = `.${POD_NAMESPACE}`;
  const lines = readFileSync(POD_HOSTS, 'utf8').split('\n');
  const own = lines.filter((line) => line.endsWith(suffix));
  const next = own.map((line) => `${line} ${line.slice(line.lastIndexOf(' ') + 1, -suffix.length)}\n`).join('');
  if (next !== hosts) writeFileSync('hosts', next);
  hosts = next;
}

/** A removal is not forwarded, and neither is this read: only the active node lists the members. */
async function describe({ headers, body }: ProxiedRequest): ReturnType<Upstream['describe']> {
  const { server_id: id } = JSON.parse(String(body)) as { readonly server_id: string };
  const listing = await relay(origin, { method: 'GET', path: '/v1/sys/storage/raft/configuration', headers });
  if (listing.status !== 200) return { member: id, node: HOSTNAME, isLeader: false };
  const { data } = JSON.parse(listing.body.toString()) as { data: { config: { servers: readonly VaultServer[] } } };
  const member = data.config.servers.find(({ node_id }) => node_id === id);
  return { member: member ? nameIn(member.address) : id, node: HOSTNAME, isLeader: true };
}
