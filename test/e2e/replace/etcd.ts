import { expect } from '@jest/globals';

import type { Replacement } from '../../../src/cli/replace/plan/preview.ts';
import { certificate } from '../../ports/self-signed.ts';
import type { Certificate } from '../../ports/self-signed.ts';
import { ETCD_PORTS } from '../../testbed/etcd-cluster.ts';
import { EtcdNode } from '../../testbed/etcd-node.ts';
import type { EtcdAccess } from '../../testbed/etcd-node.ts';
import { Guard, onDeleteStrategy } from '../disruption/guarded.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { AcknowledgedWrites } from '../harness/traffic/acknowledged-writes.ts';
import { DeletionGuard } from '../harness/setup/deletion-guard.ts';
import { show } from '../harness/users/replace-member.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import { expectNothingLeft, Site, startAdministrator } from './site.ts';
import { Volumes } from './volumes.ts';

/** Runs `steps` while a client writes, and then reads every acknowledged key from every member. */
export async function underWrites(
  site: Site,
  steps: (writes: AcknowledgedWrites) => Promise<void>,
  access: EtcdAccess = {},
): Promise<void> {
  const members = site.store.running.length;
  const writes = new AcknowledgedWrites(site.scene, site.store, undefined, [access]);
  site.measuresWith(() => writes.measurePause(site.scene));
  await writes.reach(100);
  await steps(writes);
  await writes.more(20);
  expectSafe(await writes.end()).toMatchObject({ lost: [], members });
}

export async function damagedFirstPod(scene: Scene): Promise<void> {
  const site = await Site.start(scene);
  await underWrites(site, async () => {
    await site.store.leadBy('arc-0');
    await site.damage('arc-0');
    await site.replace('arc-0', await site.advisedFor('arc-0'));
    await site.expectWhole('arc-0');
  });
}

/** A script joins the `commands` of the preview's JSON, and runs them without a terminal. */
export async function scripted(scene: Scene): Promise<void> {
  const site = await Site.start(scene);
  const { admin } = site;
  await underWrites(site, async () => {
    await site.damage('arc-2');
    await site.expectRefused('arc-1', /Pod arc-2 is not Ready\. Repair or replace that pod first\./);
    const json = await admin.until('kubectl raft status arc --replace arc-2 -o json', 0);
    const script = (JSON.parse(json) as { readonly replacement: Replacement }).replacement.commands.join(' && ');
    await site.replacing(['arc-2'], async () => admin.until(script, 0));
    await site.expectWhole('arc-2');
    const pods = site.store.uidsOf(ids(3));
    await admin.until(script, 1, /The state has changed\. Run the preview again\./);
    expectSafe(site.store.uidsOf(ids(3))).toEqual(pods);
  });
}

export async function withoutOperator(scene: Scene): Promise<void> {
  const volumes = new Volumes(scene);
  const [store, admin] = await Promise.all([scene.store(3), startAdministrator(scene)]);
  const writes = new AcknowledgedWrites(scene, store);
  await writes.reach(100);
  await volumes.damage('arc-1');
  const command = await admin.advisedOn('kubectl raft status sts/arc', 'arc-1');
  const old = await volumes.pvcOf('arc-1');
  const longestPause = writes.measurePause(scene);
  await volumes.expectNotKept(old, await admin.replace(command));
  show(scene.namespace, `Longest write pause: ${Math.round(await longestPause())} ms`);
  await admin.until('kubectl raft status sts/arc', 0, /Healthy/);
  await store.everyNodeLists(ids(3));
  await expectNothingLeft(scene);
  await writes.more(20);
  expectSafe(await writes.end()).toMatchObject({ lost: [], members: 3 });
}

/** Of the three old volumes, the user gets one back and deletes the others. The last one was retained anyway. */
export async function everyPodMoves(scene: Scene): Promise<void> {
  const site = await Site.start(scene, { rights: 'cluster' });
  const { admin, volumes } = site;
  await underWrites(site, async () => {
    await site.changeStorageClass();
    await site.store.leadBy('arc-1');
    const retain = '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}';
    await new Guard(scene).kubectl('patch', `pv/${(await volumes.pvcOf('arc-2')).spec.volumeName}`, '-p', retain);
    const outputs: string[] = [];
    for (const pod of ['arc-1', 'arc-0', 'arc-2']) {
      outputs.push(await site.replace(pod, `kubectl raft replace sts/arc --pod=${pod} -o wide`));
      expect(outputs.at(-1)).toContain('gets the storage class fast');
      expect(await site.storageClassOf(pod)).toBe('fast');
    }
    await site.expectWhole('arc-2');

    const [claimed, reclaimed, retained] = [backupIn(outputs[0]), backupIn(outputs[1]), backupIn(outputs[2])];
    expect(retained.remove).toContain('kubectl delete pv');
    for (const command of [claimed.claim, reclaimed.remove, retained.remove])
      expect(await admin.run(command)).toMatchObject({ code: 0 });
    await volumes.becomesBound(claimed.pvc, claimed.volume);
    for (const { volume } of [reclaimed, retained]) await volumes.disappears(volume);
  });
}

function backupIn(output = '') {
  const lastLines = /PersistentVolume (\S+)\. To get it back as PVC (\S+), run:\n(.+)\nTo delete it, run:\n(.+)/;
  expect(output).toMatch(lastLines);
  const [, volume = '', pvc = '', claim = '', remove = ''] = lastLines.exec(output) ?? [];
  return { volume, pvc, claim, remove };
}

/** Follows the refusal of a template that would start a second cluster. */
export async function joinExisting(site: Site, pod: string): Promise<void> {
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
    expect(await site.replace('arc-1')).toMatch(/Force-deleted pod[^]*Promoted learner/);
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
    expect(await site.replace('arc-2')).not.toContain('Added a learner');
    await site.expectWhole('arc-2');
  });
}

export async function selfRepairingLeader(scene: Scene): Promise<void> {
  const site = await Site.start(scene, { options: { etcd: { startup: 'readdsItself' } } });
  await underWrites(site, async () => {
    await site.store.leadBy('arc-0');
    await site.replace('arc-0');
    await site.expectWhole('arc-0');
  });
}

/** The restart waits for a pod that does not start, which could otherwise be replaced. */
export async function besideRestart(scene: Scene): Promise<void> {
  const site = await Site.start(scene);
  const { admin, store, volumes } = site;
  await underWrites(site, async () => {
    const [command, { metadata }] = await Promise.all([site.commandFor('arc-2'), volumes.pvcOf('arc-2')]);
    volumes.agent.hold(store.pod('arc-2'));
    const restart = admin.until('kubectl raft restart sts/arc --pod=arc-2 --yes', 0);
    const refusal = async () => {
      await site.notLive('arc-2');
      const running = expect.stringContaining('Another restart or replacement of StatefulSet arc is running');
      expect(await admin.confirm(command)).toEqual({ code: 1, output: running });
      volumes.agent.release(store.pod('arc-2'));
    };
    await Promise.all([restart, refusal()]);
    await site.expectWhole('arc-2');
    expectSafe((await volumes.pvcOf('arc-2')).metadata.uid).toBe(metadata.uid);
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
    await site.replace('arc-1', await site.advisedFor('arc-1'));
    await site.expectWhole('arc-1');
  });
}

/** The plugin cannot tell from this pod template how a pod starts. */
export async function unknownScript(scene: Scene): Promise<void> {
  const site = await Site.start(scene, {
    options: {
      edit: (server) => {
        const { command } = server as unknown as { command: string[] };
        server.env = server.env.filter((each) => !JSON.stringify(each).includes('RAFTCLUSTER_START_SCRIPT'));
        server.env.push({ name: 'START', value: command[2]?.replaceAll('$', '$$$$') });
        command[2] = 'eval "$START" # existing';
      },
    },
  });
  await underWrites(site, async () => {
    await site.damage('arc-1');
    const confirmed = /Confirm that .*(kubectl raft replace [^`\n]+ --script-joins)/s;
    const refusal = await site.admin.until(`${await site.advisedFor('arc-1')} --yes`, 2, confirmed);
    await site.replace('arc-1', String(confirmed.exec(refusal)?.[1]));
    await site.expectWhole('arc-1');
  });
}

/** The pod's PVC is Terminating already, and etcd needs certificates and a password. */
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
    const command = await site.commandFor('arc-1');
    await new DeletionGuard(scene).deleteAnyway('pvc/data-arc-1');
    expect(await site.replace('arc-1', command)).not.toContain(password);
    await site.expectWhole('arc-1');
  };
  await underWrites(site, steps, access);
}
