/** The procedures of docs/guides/tls-and-auth.md, on etcd with client and peer TLS under every guard. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { expect } from '@jest/globals';
import { parse } from 'yaml';

import { rotationSections } from '../../documents/page-tests.ts';
import { blocksOf } from '../../documents/pages.ts';
import { type Certificate, certificate } from '../../ports/self-signed.ts';
import { ETCD_PORTS } from '../../testbed/etcd-cluster.ts';
import { EtcdNode } from '../../testbed/etcd-node.ts';
import { dataOf } from '../../testbed/node-agent/volumes.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { AcknowledgedWrites } from '../harness/traffic/acknowledged-writes.ts';
import { withoutProbe } from '../harness/stores/edit-set.ts';
import { everyGuard, expectEveryGuard } from '../harness/setup/every-guard.ts';
import { fewestRunning } from '../harness/invariants/fewest-running.ts';
import { repeated } from '../harness/traffic/repeated.ts';
import { runAsUser } from '../harness/users/runbook.ts';
import { ids, type Scene } from '../harness/scene.ts';
import type { Store, StoreOptions } from '../harness/stores/store.ts';
import { pluginOf } from '../restart/admin.ts';
import { type Guard, guarded } from './guarded.ts';

const secret = { name: 'arc-tls' };
const peerFlags = [
  '--peer-client-cert-auth',
  '--peer-cert-file=/etc/etcd/tls/tls.crt',
  '--peer-key-file=/etc/etcd/tls/tls.key',
  '--peer-trusted-ca-file=/etc/etcd/tls/ca.crt',
  // On loopback, a connection does not come from its pod's address.
  '--peer-skip-client-san-verification',
];

export const caWithoutOutage = guarded('a CA is rotated without an outage', async (scene, guard) => {
  const { store, run, expectRotated } = await securedEtcd(scene, guard);
  const fewest = fewestRunning(scene, store);
  for (const step of blocksIn(rotationSections.gradual, 'sh')) await run(step);
  await expectRotated();
  expectSafe([guard.evicted.length, fewest()]).toEqual([9, 2]);
});

export const caByCommand = guarded('a CA is rotated in one step with the bypass command', async (scene, guard) => {
  const { run, expectRotated } = await securedEtcd(scene, guard, { edit: withoutProbe });
  for (const step of blocksIn(rotationSections.atOnce, 'sh')) await run(step);
  await expectRotated();
  expectSafe(guard.evicted).not.toContain('arc-0');
});

export const caByAnnotation = guarded(
  'a CA is rotated in one step with a template annotation',
  async (scene, guard) => {
    const { store, run, expectRotated } = await securedEtcd(scene, guard);
    await run(String(blocksIn(rotationSections.atOnce, 'sh')[0]));
    const { spec } = parse(blocksIn(rotationSections.atOnce, 'yaml').join('')) as { spec: { template: object } };
    await guard.patchSet({
      template: { ...spec.template, spec: { containers: [{ name: 'etcd', readinessProbe: null }] } },
    });
    await expectRotated();
    expectSafe(guard.evicted).toEqual([]);

    // The annotation stays in the manifest.
    await store.restartAll();
    await guard.rolledOut();
    expectSafe(guard.evicted).toHaveLength(3);
  },
);

function blocksIn(heading: string, kind: string): readonly string[] {
  return blocksOf('docs/guides/tls-and-auth.md')
    .filter(({ section, language }) => section === heading && language === kind)
    .map(({ text }) => text.replaceAll('etcd', 'arc'));
}

async function securedEtcd(scene: Scene, guard: Guard, options: StoreOptions = {}) {
  const domain = `arc.${scene.namespace}.svc.cluster.local`;
  const [oldCa, newCa] = [certificate({ commonName: 'old' }), certificate({ commonName: 'new' })];
  const tools = [join(await pluginOf(scene), 'kubectl-raft')];
  const run = (script: string) => runAsUser(scene, script, tools);
  const issue = async (folder: string, issuer: Certificate) => {
    const { cert, key } = certificate({ name: `*.${domain}`, commonName: '', issuer });
    await run(
      `mkdir ${folder}; cd ${folder}; echo '${issuer.cert}' >ca.crt; echo '${cert}' >tls.crt; echo '${key}' >tls.key`,
    );
    return { tls: { cert, key, ca: oldCa.cert + newCa.cert } };
  };
  const [before, after] = [await issue('old', oldCa), await issue('new', newCa)];
  await run(`kubectl create secret generic ${secret.name} --from-file=old --save-config`);
  const admin = {
    port: ETCD_PORTS.client,
    scheme: 'HTTPS',
    serverName: `{pod}.${domain}`,
    caSecretRef: secret,
    clientCertificateSecretRef: secret,
  };
  const access = { ...before };
  const etcd = { startup: 'fixedList', peerTls: true, flags: peerFlags, access } as const;
  const { store, raft } = await scene.healthy(
    3,
    { ...everyGuard, admin },
    { ...options, tlsSecret: secret.name, etcd },
  );
  await expectEveryGuard(scene, raft, 'arc-2');
  updateMounts(scene, store);
  const writes = new AcknowledgedWrites(scene, store, undefined, [before, after]);
  await writes.reach(50);
  const pause = writes.measurePause(scene);
  const expectRotated = async () => {
    await guard.rolledOut();
    access.tls = { ...after.tls, ca: newCa.cert };
    await writes.more(50);
    const longest = Math.round(await pause());
    if (process.env['SHOW']) process.stderr.write(`\n${scene.namespace}: longest pause ${longest} ms\n`);
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    await guard.needs(2, ids(3));
    expectSafe(await writes.end()).toMatchObject({ lost: [], members: 3 });
    for (const { address } of store.running) await expect(new EtcdNode(address, before).leader()).rejects.toBeDefined();
  };
  return { store, run, expectRotated };
}

/** A kubelet updates the files of a mounted Secret, and etcd reads its certificate for each connection. */
function updateMounts(scene: Scene, store: Store): void {
  const { kube, run } = scene.suite.bed;
  let mounted = '';
  repeated(scene, async () => {
    const files = Object.entries(await dataOf(kube, 'Secret', scene.namespace, secret.name));
    if (files.join() === mounted) return;
    mounted = files.join();
    for (const { uid } of store.running)
      for (const [name, text] of files) writeFileSync(join(run.folder('pods', uid, 'tls'), name), text);
  });
}
