import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { requestJson } from '../../../testbed/request-json.ts';
import type { Member } from './cluster.ts';
import { SECRET } from './server.ts';
import type { Server } from './server.ts';

export const weaviate: Server = {
  type: 'Weaviate',
  name: 'weaviate',
  peerPort: 8300,
  volumeSize: '16m',
  watchFor: 8000,
  prepare: ({ folder, address }, { config = '' }) => {
    writeFileSync(join(folder, 'conf.yaml'), config);
    return [`--host=${address}`, '--port=8080', '--scheme=http', `--config-file=${join(folder, 'conf.yaml')}`];
  },
  environment: (member, { isAlone }) => {
    const { name, address, volume, cluster } = member;
    const voters = isAlone ? [member] : cluster.peers.members;
    return {
      CLUSTER_HOSTNAME: name,
      CLUSTER_BIND_ADDR: address,
      CLUSTER_JOIN: cluster.peers.service,
      CLUSTER_GOSSIP_BIND_PORT: '7000',
      CLUSTER_DATA_BIND_PORT: String(dataPortOf(member)),
      GRPC_PORT: String(dataPortOf(member) + 5),
      RAFT_JOIN: voters.map((each) => each.name).join(),
      RAFT_BOOTSTRAP_EXPECT: String(voters.length),
      RAFT_LEADER_LEASE_TIMEOUT: '1',
      RAFT_TIMEOUTS_MULTIPLIER: '2',
      PERSISTENCE_DATA_PATH: volume,
      AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED: 'true',
      DEFAULT_VECTORIZER_MODULE: 'none',
      DISABLE_TELEMETRY: 'true',
      GO_PROFILING_DISABLE: 'true',
    };
  },
  // Raft holds only the schema. A collection for tenants has no shard until it has a tenant.
  write: async (member, bytes) => {
    const description = 'x'.repeat(bytes);
    const name = `Empty${randomBytes(4).toString('hex')}`;
    await post(member, 'schema', { class: name, description, multiTenancyConfig: { enabled: true } });
    await post(member, 'objects', { class: 'Notes', properties: { description } });
  },
  remove: async ({ name }, through) => {
    const url = `http://${through.address}:${dataPortOf(through)}/v1/cluster/remove`;
    const body = JSON.stringify({ node: name });
    const response = await fetch(url, { method: 'POST', body, signal: AbortSignal.timeout(5000) });
    if (!response.ok) throw new Error(await response.text());
  },
  badSettings: {
    'unknown-flag': { args: [`--root-password=${SECRET}`] },
    'bad-value': { args: [`--port=${SECRET}`] },
    'bad-variable': { env: { RAFT_BOOTSTRAP_EXPECT: SECRET } },
    'bad-combination': { env: { RAFT_BOOTSTRAP_EXPECT: '5' } },
    'bad-module': { env: { DEFAULT_VECTORIZER_MODULE: SECRET } },
    'bad-syntax': { config: `authentication: { apikey: "${SECRET}" ]` },
  },
  damage: {
    'damaged-database': { glob: 'schema.db' },
    'damaged-log': { glob: 'raft/raft.db' },
    'damaged-shard': { glob: 'notes/**/*' },
  },
  emptyStarts: { 'empty-volume': {} },
  foreignStart: {},
};

/** This port and that of gRPC listen on every address, so each member needs its own. */
function dataPortOf(member: Member): number {
  return 10_000 + 10 * member.cluster.id + member.cluster.members.indexOf(member);
}

async function post({ address }: Member, path: string, content: object): Promise<unknown> {
  const headers = { 'content-type': 'application/json' };
  return requestJson(`http://${address}:8080`, 'POST', `/v1/${path}`, { headers, content });
}
