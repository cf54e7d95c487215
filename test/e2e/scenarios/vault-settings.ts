import { expect } from '@jest/globals';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'node:tls';

import { certificate } from '../../ports/self-signed.ts';
import { VAULT_PORTS } from '../../testbed/vault-cluster.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { ids } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';
import { followLoginGuide } from '../harness/users/vault-login-guide.ts';
import { asVault, operatorToken } from '../harness/stores/vault-store.ts';

export const sealedPods = scenario('setNodeId: one pod is sealed, then a second, then 3→2', async (scene) => {
  const healthy = await scene.healthy(3, {}, { vault: { setNodeId: true } });
  const [store, raft] = [asVault(healthy.store), healthy.raft];
  expect((await store.at('arc-0').servers()).map(({ node_id }) => node_id).toSorted()).toEqual(ids(3));

  await store.seal('arc-1');
  await raft.conditionIs('QuorumHealthy', { status: 'True', message: /Not live: arc-1 is sealed/ });
  await store.seal('arc-2');
  const message = /Sealed: arc-1, arc-2\. .*Unseal the sealed pods/;
  await raft.conditionIs('QuorumHealthy', { status: 'False', reason: 'QuorumLost', message });
  store.keptSealed.clear();
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);

  await store.scaleTo(2);
  await raft.settledAs({ voters: ids(2), tolerance: 0 }, store);
  scene.expectDeletes([{ member: 'arc-2', status: 200 }]);
});

/** Queried on Vault's own port, so the front logs nothing. */
export const tlsReload = scenario('TLS: a certificate reload, then Kubernetes login and 4→3', async (scene) => {
  const { suite, namespace } = scene;
  const tlsFolder = suite.bed.run.folder('tls', namespace);
  const domain = `arc-internal.${namespace}.svc.cluster.local`;
  const ca = certificate();
  const issue = (): string => {
    const { cert, key } = certificate({ name: `*.${domain}`, commonName: 'vault', issuer: ca });
    for (const [file, text] of Object.entries({ 'tls.crt': cert, 'tls.key': key, 'ca.crt': ca.cert }))
      writeFileSync(join(tlsFolder, file), text);
    return new X509Certificate(cert).fingerprint256;
  };
  issue();
  const stringData = { 'ca.crt': ca.cert };
  await suite.bed.kube.apply([{ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'ca', namespace }, stringData }]);
  const admin = {
    port: VAULT_PORTS.api,
    scheme: 'HTTPS',
    caSecretRef: { name: 'ca' },
    serverName: `{pod}.${domain}`,
  };
  const healthy = await scene.healthy(4, { admin }, { vault: { tlsFolder } });
  const [store, raft] = [asVault(healthy.store), healthy.raft];

  const renewed = issue();
  store.reload();
  await waitUntil('every pod to serve the new certificate', { timeout: 30_000 }, async () =>
    (await Promise.all(store.running.map(({ address }) => fingerprintAt(address)))).every((each) => each === renewed),
  );
  // The operator's connections outlive a reload, so a new process is needed to verify the new certificate.
  await healthy.operator.stop();
  await scene.operator();
  await followLoginGuide(scene, store, raft);
  await raft.settledAs({ voters: ids(4) }, store);
  await store.at('arc-0').call('POST', 'auth/token/revoke', { token: operatorToken.id });
  await store.scaleTo(3);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  raft.expectRemovals(['arc-3 Removed']);
});

async function fingerprintAt(host: string): Promise<string> {
  const socket = connect({ host, port: VAULT_PORTS.api, rejectUnauthorized: false });
  try {
    await once(socket, 'secureConnect');
    return socket.getPeerCertificate().fingerprint256;
  } finally {
    socket.destroy();
  }
}
