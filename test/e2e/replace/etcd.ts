import { expect } from '@jest/globals';

import { blocksOf } from '../../documents/pages.ts';
import { certificate } from '../../ports/self-signed.ts';
import type { Certificate } from '../../ports/self-signed.ts';
import { ETCD_PORTS } from '../../testbed/etcd-cluster.ts';
import { EtcdNode } from '../../testbed/etcd-node.ts';
import type { EtcdAccess } from '../../testbed/etcd-node.ts';
import { Guard, onDeleteStrategy } from '../disruption/guarded.ts';
import { AcknowledgedWrites } from '../harness/acknowledged-writes.ts';
import { DeletionGuard } from '../harness/deletion-guard.ts';
import { commandsOn, previewUntil, runShell } from '../harness/replace-member.ts';
import type { Scene } from '../harness/scene.ts';
import { guide, Site } from './site.ts';

/** Runs `steps` while a client writes, and then reads every acknowledged key from every member. */
async function underWrites(site: Site, steps: () => Promise<void>, access: EtcdAccess = {}): Promise<void> {
  const members = site.store.running.length;
  const writes = new AcknowledgedWrites(site.scene, site.store, undefined, [access]);
  await writes.reach(100);
  await steps();
  await writes.more(20);
  expect(await writes.end()).toMatchObject({ lost: [], members });
}

export async function damagedFirstPod(scene: Scene): Promise<void> {
  const site = await Site.start(scene);
  await underWrites(site, async () => {
    await site.store.leadBy('arc-0');
    await site.damage('arc-0');
    await site.expectRefused('arc-1', /Pod arc-0 is not Ready\. Repair or replace that pod first\./);
    const screen = await site.replace('arc-0');
    await site.expectWhole('arc-0');
    const again = await runShell(commandsOn(screen), site.env);
    expect(again).toMatchObject({ code: 1, stdout: 'The state has changed. Run the preview again.\n' });
  });
}

export async function everyPodMoves(scene: Scene): Promise<void> {
  const site = await Site.start(scene);
  await underWrites(site, async () => {
    await site.changeStorageClass();
    await site.store.leadBy('arc-1');
    for (const pod of ['arc-1', 'arc-0', 'arc-2']) {
      const screen = await site.replace(pod, `kubectl raft status sts/arc --replace ${pod}`);
      expect(screen).toContain('gets the storage class fast');
      expect(await site.storageClassOf(pod)).toBe('fast');
    }
    await site.expectWhole('arc-2');
  });
}

/** Follows the refusal of a template that would start a second cluster. */
async function joinExisting(site: Site, pod: string): Promise<void> {
  await site.expectRefused(pod, /second cluster\. First set `--initial-cluster-state=existing`.*OnDelete/);
  const guard = new Guard(site.scene);
  await guard.patchSet(onDeleteStrategy);
  await guard.addFlags('--initial-cluster-state=existing');
}

export async function fixedPeersOnDeadNode(scene: Scene): Promise<void> {
  const site = await Site.start(scene, { options: { etcd: { startup: 'fixedList' } } });
  await underWrites(site, async () => {
    await joinExisting(site, 'arc-1');
    await site.loseNode('arc-1', 'Terminating');
    expect(await site.replace('arc-1')).toMatch(/--force[^]*member promote/);
    await site.expectWhole('arc-1');
  });
}

export async function fixedPeersWithOperator(scene: Scene): Promise<void> {
  await scene.suite.permit('rbac-scaling');
  const site = await Site.start(scene, {
    spec: { scaling: { addMembers: true } },
    options: { etcd: { startup: 'fixedList' } },
  });
  await new Guard(scene).kubectl('scale', 'raft/arc', '--replicas=3');
  await underWrites(site, async () => {
    await joinExisting(site, 'arc-2');
    await site.store.leadBy('arc-2');
    expect(await site.replace('arc-2')).not.toContain('member add');
    await site.expectWhole('arc-2');
  });
}

/** The commands are interrupted while the pod is held, and a second preview continues them. */
export async function selfRepairingLeader(scene: Scene): Promise<void> {
  const site = await Site.start(scene, { options: { etcd: { startup: 'readdsItself' } } });
  await underWrites(site, async () => {
    await site.store.leadBy('arc-0');
    await site.replace('arc-0');
    await site.expectWhole('arc-0');

    const commands = commandsOn(await previewUntil(await site.previewOf('arc-1'), site.env, 0));
    const untilStopped = commands.replace(/(--timeout=5m) &&.*/s, '$1');
    expect(await runShell(untilStopped, site.env)).toMatchObject({ code: 0 });
    await site.replace('arc-1');
    await site.expectWhole('arc-1');
  });
}

export async function twoOfFive(scene: Scene): Promise<void> {
  const site = await Site.start(scene, { replicas: 5 });
  await underWrites(site, async () => {
    await site.loseNode('arc-1', 'Pending');
    await site.damage('arc-3');
    expect(await site.replace('arc-1')).toMatch(/once arc-3 \(\w+\) is live or replaced too/);
    await site.replace('arc-3');
    await site.expectWhole('arc-3');
  });
}

export async function corruptAlarm(scene: Scene): Promise<void> {
  const site = await Site.start(scene, { options: { podManagement: 'orderedReady' } });
  await underWrites(site, async () => {
    const node = new EtcdNode(site.store.running[0]?.address ?? '');
    const { members } = (await node.call('/v3/cluster/member/list', {})) as { members: { ID: string; name: string }[] };
    const memberID = members.find(({ name }) => name === 'arc-1')?.ID;
    await node.call('/v3/maintenance/alarm', { action: 'ACTIVATE', alarm: 'CORRUPT', memberID });
    await site.expectRefused('arc-2', /does not clear this alarm/);
    await site.replace('arc-1');
    await site.expectWhole('arc-1');
  });
}

/** The guide's own steps, for a pod template from which the plugin cannot tell how a pod starts. */
export async function unknownScript(scene: Scene): Promise<void> {
  const site = await Site.start(scene, {
    options: {
      edit: (server) => {
        const { command } = server as unknown as { command: string[] };
        server.env.push({ name: 'START', value: command[2]?.replaceAll('$', '$$$$') });
        command[2] = 'eval "$START" # existing';
      },
    },
  });
  await underWrites(site, async () => {
    await site.damage('arc-1');
    await previewUntil(await site.previewOf('arc-1'), site.env, 2, /#unknown-start-scripts/);
    const block = blocksOf(guide).find(({ section }) => section === 'Unknown start scripts');
    const commands = String(block?.text).replaceAll(/\betcd\b/g, 'arc');
    expect(await runShell(commands, site.env)).toMatchObject({ code: 0 });
    await site.expectWhole('arc-1');
  });
}

/** The pod's PVC is Terminating already, and etcdctl needs certificates and a password. */
export async function securedWithDeletedPvc(scene: Scene): Promise<void> {
  const { suite, namespace } = scene;
  const [domain, password] = [`arc.${namespace}.svc.cluster.local`, 'correct horse: $battery'];
  const ca = certificate();
  // With authentication enabled, etcd's JSON API rejects a certificate that has a common name.
  const server = certificate({ name: `*.${domain}`, commonName: '', issuer: ca });
  const pair = ({ cert, key }: Certificate) => ({ 'tls.crt': cert, 'tls.key': key, 'ca.crt': ca.cert });
  const secrets = Object.entries({ server: pair(server), root: { password } });
  await suite.bed.kube.apply(
    secrets.map(([name, stringData]) => ({
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name, namespace },
      stringData,
    })),
  );
  const access: { tls: NonNullable<EtcdAccess['tls']>; password?: string } = { tls: { ...server, ca: ca.cert } };
  const admin = {
    port: ETCD_PORTS.client,
    scheme: 'HTTPS',
    caSecretRef: { name: 'server' },
    serverName: `{pod}.${domain}`,
    clientCertificateSecretRef: { name: 'server' },
  };
  const site = await Site.start(scene, {
    spec: { admin },
    options: {
      tlsSecret: 'server',
      etcd: { access, startup: 'fixedList' },
      edit: (container) => {
        container.env = container.env.filter((each) => !JSON.stringify(each).includes('ETCDCTL_'));
      },
    },
  });
  await joinExisting(site, 'arc-1');
  await new EtcdNode(site.store.running[0]?.address ?? '', access).requirePassword(password);
  access.password = password;
  const guard = new Guard(scene);
  await guard.kubectl(
    'patch',
    'raft/arc',
    '--type=merge',
    '-p',
    '{"spec":{"admin":{"passwordSecretRef":{"name":"root"}}}}',
  );
  const steps = async () => {
    const preview = await site.previewOf('arc-1');
    await new DeletionGuard(scene).deleteAnyway('pvc/data-arc-1');
    expect(await site.replace('arc-1', preview)).not.toContain(password);
    await site.expectWhole('arc-1');
  };
  await underWrites(site, steps, access);
}
