import { randomBytes } from 'node:crypto';

import { requestJson } from '../../../testbed/request-json.ts';
import type { Member } from './cluster.ts';
import { SECRET } from './server.ts';
import type { Server } from './server.ts';

export const etcd: Server = {
  type: 'Etcd',
  name: 'etcd',
  peerPort: 2380,
  volumeSize: '140m',
  prepare: (member, { isAlone }) => {
    const { name, volume, address, cluster } = member;
    const own = cluster.peers.members.filter((each) => each.name === name);
    const peerUrl = ({ host }: Member) => `http://${host}:2380`;
    return [
      `--name=${name}`,
      `--data-dir=${volume}/etcd`,
      `--listen-client-urls=http://${address}:2379`,
      `--advertise-client-urls=http://${member.host}:2379`,
      `--listen-peer-urls=http://${address}:2380`,
      `--initial-advertise-peer-urls=${own.map(peerUrl).join()}`,
      `--initial-cluster=${(isAlone ? own : cluster.peers.members).map((each) => `${each.name}=${peerUrl(each)}`).join()}`,
    ];
  },
  write: async (member, bytes) => {
    await post(member, 'kv/put', { key: btoa('key'), value: randomBytes(bytes).toString('base64') });
  },
  remove: async (member, through) => {
    const { members } = (await post(through, 'cluster/member/list', {})) as { members: { ID: string; name: string }[] };
    await post(through, 'cluster/member/remove', { ID: members.find(({ name }) => name === member.name)?.ID });
  },
  badSettings: {
    'unknown-flag': { args: [`--root-password=${SECRET}`] },
    'bad-value': { args: [`--heartbeat-interval=${SECRET}`] },
    'bad-url': { args: [`--listen-client-urls=ftp://root:${SECRET}@localhost:2379`] },
    'bad-variable': { env: { ETCD_HEARTBEAT_INTERVAL: SECRET } },
    'flag-and-variable': { env: { ETCD_NAME: SECRET } },
    'bad-combination': { args: ['--heartbeat-interval=900'] },
  },
  damage: {
    'damaged-database': { glob: 'etcd/member/snap/db' },
    'damaged-log': { glob: 'etcd/member/wal/*.wal' },
    'damaged-entry': { glob: 'etcd/member/wal/*.wal', offset: 200, bytes: 4 },
  },
  emptyStarts: { 'empty-volume': {}, 'empty-volume-joining': { args: ['--initial-cluster-state=existing'] } },
  foreignStart: {},
};

async function post({ address }: Member, path: string, content: object): Promise<unknown> {
  return requestJson(`http://${address}:2379`, 'POST', `/v3/${path}`, { content });
}
