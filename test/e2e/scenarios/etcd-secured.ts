import { expect } from '@jest/globals';
import { readFileSync } from 'node:fs';

import { certificate } from '../../ports/self-signed.ts';
import type { Certificate } from '../../ports/self-signed.ts';
import { ETCD_PORTS } from '../../testbed/etcd-cluster.ts';
import { EtcdNode } from '../../testbed/etcd-node.ts';
import type { EtcdAccess } from '../../testbed/etcd-node.ts';
import { leaksIn } from '../harness/invariants/leaks.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { httpOutputs, processOutputs } from '../harness/operator/outputs.ts';
import { ids } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';

const password = 'correct horse/battery+staple';
const wrong = 'canary/wrong+password=of&32?characters';
/** The format of the tokens that etcd issues to the operator. The test cannot know their values. */
const issued = /\b[a-z]{16}\.\d+\b/i;

/** Uses etcd's own port instead of the logging proxy, so that the server itself checks certificates and passwords. */
export const secured = scenario('secured: 5→3 with TLS, client certificates and a password', async (scene) => {
  const { bed } = scene.suite;
  const domain = `arc.${scene.namespace}.svc.cluster.local`;
  const ca = certificate();
  // With authentication enabled, etcd's JSON API rejects a certificate that has a common name.
  const server = certificate({ name: `*.${domain}`, commonName: '', issuer: ca });
  const client = certificate({ name: 'operator', commonName: '', issuer: ca });
  const secret = (name: string, stringData: Readonly<Record<string, string>>, type = 'Opaque') => ({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name, namespace: scene.namespace },
    type,
    stringData,
  });
  const pair = ({ cert, key }: Certificate) => ({ 'tls.crt': cert, 'tls.key': key, 'ca.crt': ca.cert });
  await bed.kube.apply([
    secret('server', pair(server), 'kubernetes.io/tls'),
    secret('operator', pair(client), 'kubernetes.io/tls'),
    secret('root', { password: wrong }),
  ]);
  scene.keepSecret(password, wrong, client.key);

  const access: { tls: NonNullable<EtcdAccess['tls']>; password?: string } = {
    tls: { cert: client.cert, key: client.key, ca: ca.cert },
  };
  const store = await scene.store(5, { tlsSecret: 'server', etcd: { access, flags: ['--log-level=info'] } });
  await store.everyNodeLists(ids(5));
  // A pod that survives the scale-down.
  const first = store.running.find(({ key }) => key === store.pod('arc-0'));
  const node = new EtcdNode(first?.address ?? '', access);
  await node.requirePassword(password);
  access.password = password;
  const operator = await scene.operator();
  const raft = await scene.raftCluster({
    admin: {
      port: ETCD_PORTS.client,
      scheme: 'HTTPS',
      caSecretRef: { name: 'operator' },
      serverName: `{pod}.${domain}`,
      clientCertificateSecretRef: { name: 'operator' },
      passwordSecretRef: { name: 'root' },
    },
  });
  await raft.conditionIs('QuorumHealthy', { status: 'Unknown', reason: 'AdminUnauthorized' });
  const refused = await httpOutputs(operator);
  await bed.kube.apply([secret('root', { password })]);
  await raft.settledAs({ voters: ids(5), tolerance: 2 }, store);

  store.ungraceful();
  await store.scaleTo(3);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  raft.expectRemovals(['arc-4 Removed', 'arc-3 Removed']);
  // There is no request log, so each survivor's own log must show exactly two removals.
  for (const { key, uid } of store.running) {
    const log = bed.run.file(`logs/${key}-${uid}.log`);
    expect(removedIn(readFileSync(log, 'utf8'))).toHaveLength(2);
  }

  const outputs = [...refused, ...(await httpOutputs(operator)), ...(await processOutputs(scene, password))];
  const shown = [...outputs, operator.output, JSON.stringify([raft.history, await raft.events()])].join('\n');
  expectSafe(leaksIn(shown, [password, wrong, client.key])).toEqual([]);
  const { token } = (await node.call('/v3/auth/authenticate', { name: 'root', password })) as {
    readonly token: string;
  };
  expect(token).toMatch(issued);
  expect(issued.exec(shown)).toBeNull();
});

/** The IDs of the removed members in a server's log. */
function removedIn(log: string): readonly string[] {
  const found = [...log.matchAll(/"msg":"removed member".*?"removed-remote-peer-id":"(\w+)"/g)];
  return [...new Set(found.map(([, id = '']) => id))];
}
