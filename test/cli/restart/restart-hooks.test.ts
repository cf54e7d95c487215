import { expect, test } from '@jest/globals';

import type { Workload } from '../../../src/cli/discover/workloads.ts';
import type { Pod } from '../../../src/cli/kube/snapshot.ts';
import { hookWarnings } from '../../../src/cli/operation/hooks.ts';

const group = [{ set: { uid: 'set' }, container: { name: 'db' } }] as unknown as Workload[];
const server = { name: 'db', image: 'db' };
const exec = (...command: readonly string[]) => ({ exec: { command } });
const shell = (script: string) => exec('/bin/sh', '-c', script);
const inServer = (preStop: object) => ({ containers: [{ ...server, lifecycle: { preStop } }] });
const inSidecar = (image: string, preStop: object) => ({
  containers: [server],
  initContainers: [{ name: 'side', image, lifecycle: { preStop } }],
});
const warningsFor = (spec: object) =>
  hookWarnings(
    ['db-0', 'db-1'].map((name) => ({ name, ownerUid: 'set', spec }) as Pod),
    group,
  );

test.each([
  ['no hook', { containers: [server] }],
  ['a sleep action', inServer({ sleep: { seconds: 5 } })],
  ['the hook of Vault’s chart', inServer(shell('sleep 5 && kill -SIGTERM $(pidof vault)'))],
  ['the hook of NATS’s chart', inServer(exec('nats-server', '-sl=ldm=/var/run/nats/nats.pid'))],
  ['a proxy that drains', inSidecar('proxy', exec('pilot-agent', 'wait'))],
])('%s causes no warning', (_, spec) => expect(warningsFor(spec)).toEqual([]));

test.each([
  [inServer(exec('etcdctl', 'member', 'remove', '$ID')), 'container db runs `member remove` (db-0, db-1).'],
  [inServer(shell('vault operator raft remove-peer $HOSTNAME')), 'runs `remove-peer`'],
  [inSidecar('curl', shell('curl -XDELETE db:8000/api/v1/cluster/nodes/$HOSTNAME')), 'container side runs `DELETE`'],
  [inServer(exec('/opt/bitnami/scripts/etcd/prestop.sh')), 'runs /opt/bitnami/scripts/etcd/prestop.sh, which may'],
  [inSidecar('db', exec('bash', 'leave.sh')), 'container side runs leave.sh'],
  [inServer(shell('sleep 5; leave')), 'container db may remove its member'],
  [inServer(shell('sleep $(leave)')), 'may remove its member'],
  [inServer({ httpGet: { path: '/leave', port: 80 } }), 'may remove its member'],
])('a hook that may remove its member is named once (%#)', (spec, text) =>
  expect(warningsFor(spec)).toEqual([expect.stringContaining(text)]),
);
