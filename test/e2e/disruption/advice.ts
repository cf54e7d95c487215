import { expect } from '@jest/globals';

import { certificate } from '../../ports/self-signed.ts';
import { ETCD_PORTS, etcdCluster } from '../../testbed/etcd-cluster.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { AcknowledgedWrites } from '../harness/traffic/acknowledged-writes.ts';
import { etcdVersion } from '../harness/run/etcd-version.ts';
import { ids } from '../harness/scene.ts';
import { adminOf } from '../restart/admin.ts';
import { bothGuards, bypassAdvice, evictions, guarded } from './guarded.ts';

export const cannotJoin = guarded('two new pods cannot join, and are scaled away as advised', async (scene, guard) => {
  const { store, raft } = await scene.healthy(3, evictions, { etcd: { addsItself: false } });
  const writes = new AcknowledgedWrites(scene, store);
  await writes.reach(100);
  await store.scaleTo(5);
  await guard.needs(3, ids(3));
  await guard.follow(raft, /Crash-looping: arc-3, arc-4\. If they cannot join, scale back \((.*?)\)\./);
  await guard.needs(2, ids(3));
  await store.allReady(3);
  expectSafe(await writes.end()).toMatchObject({ lost: [], members: 3 });
});

export const turnsOnTls = guarded('a rollout enables client TLS as documented', async (scene, guard) => {
  const { namespace, suite } = scene;
  const domain = `arc.${namespace}.svc.cluster.local`;
  const ca = certificate();
  const { cert, key } = certificate({ name: `*.${domain}`, commonName: '', issuer: ca });
  const stringData = { 'tls.crt': cert, 'tls.key': key, 'ca.crt': ca.cert };
  await suite.bed.kube.apply([{ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'tls', namespace }, stringData }]);
  const admin = { port: ETCD_PORTS.client };
  const { store, raft } = await scene.healthy(3, { ...bothGuards, admin }, { etcd: { startup: 'fixedList' } });
  await guard.holds('arc-2');
  const set = {
    namespace,
    name: 'arc',
    replicas: 3,
    version: etcdVersion,
    startup: 'fixedList',
    tlsSecret: 'tls',
  } as const;
  await suite.bed.kube.apply(suite.storeManifests(namespace, etcdCluster(set)));
  await raft.conditionIs('DisruptionGuarded', { reason: 'RolloutWaiting', message: /tls-and-auth\.md/ });
  expectSafe(guard.evicted).toEqual(['arc-2']);

  await (await adminOf(scene)).expect(await guard.advised(raft, bypassAdvice), 0, 'bypasses the guard');
  await guard.rolledOut();
  const secret = { name: 'tls' };
  const tls = {
    scheme: 'HTTPS',
    caSecretRef: secret,
    clientCertificateSecretRef: secret,
    serverName: `{pod}.${domain}`,
  };
  await raft.apply({ ...bothGuards, admin: { ...admin, ...tls } });
  await raft.conditionIs('DisruptionGuarded', { reason: 'EvictionsAllowed' });
  await guard.needs(2, ids(3));
  expect(store.running).toHaveLength(3);
});
