import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { NatsClient } from '../../../testbed/nats-client.ts';
import { requestJson } from '../../../testbed/request-json.ts';
import type { Member } from './cluster.ts';
import { SECRET } from './server.ts';
import type { Server } from './server.ts';

export const nats: Server = {
  type: 'Nats',
  name: 'nats',
  peerPort: 6222,
  volumeSize: '4m',
  prepare: ({ name, folder, volume, cluster }, { config = '' }) => {
    const routes = cluster.peers.members.map(({ host }) => `"nats://route:${SECRET}@${host}:6222"`);
    const lines = [
      `server_name: ${name}`,
      'http_port: 8222',
      `jetstream { store_dir: "${volume}", max_file_store: 1GB }`,
      `cluster { name: nats, port: 6222, routes: [${routes.join(', ')}] }`,
      `accounts { app { jetstream: enabled, users: [{ user: app, password: ${SECRET} }] }`,
      `  $SYS { users: [{ user: system, password: ${SECRET} }] } }`,
      config,
    ];
    writeFileSync(join(folder, 'nats.conf'), `${lines.join('\n')}\n`);
    return ['--config', join(folder, 'nats.conf')];
  },
  write: async (member, bytes) => {
    await call(member, 'app', '$JS.API.STREAM.CREATE.orders', { name: 'orders', num_replicas: 3 });
    await call(member, 'app', 'orders', 'x'.repeat(bytes));
  },
  remove: async ({ name }, through) => {
    const jsz = await requestJson(`http://${through.address}:8222`, 'GET', '/jsz');
    // A leader that removes itself does not log that.
    if ((jsz as { meta_cluster?: { leader?: string } }).meta_cluster?.leader === name)
      await call(through, 'system', '$JS.API.META.LEADER.STEPDOWN', {});
    else await call(through, 'system', '$JS.API.SERVER.REMOVE', { peer: name });
  },
  badSettings: {
    'unknown-flag': { args: [`--root-password=${SECRET}`] },
    'bad-value': { args: [`--port=${SECRET}`] },
    'unknown-setting': { config: `root_password: ${SECRET}` },
    'bad-setting': { config: `max_payload: ${SECRET}` },
    'bad-variable': { config: 'max_connections: $LIMIT', env: { LIMIT: SECRET } },
    'bad-syntax': { config: `authorization { token: "${SECRET}" ]` },
    'missing-variable': { config: 'authorization { token: $TOKEN }' },
  },
  damage: { 'damaged-database': { glob: 'jetstream/**/*' }, 'damaged-log': { glob: 'jetstream/**/*.blk' } },
  emptyStarts: { 'empty-volume': {} },
  foreignStart: { args: ['--cluster_name=other'] },
};

async function call({ address }: Member, user: string, subject: string, body: object | string): Promise<void> {
  const client = new NatsClient(() => [address], { login: { user, password: SECRET } });
  try {
    await client.call(subject, body);
  } finally {
    client.close();
  }
}
