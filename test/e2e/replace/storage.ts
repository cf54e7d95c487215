/** What `replace` checks about the old and the new volume. */
import { expect } from '@jest/globals';

import { Guard } from '../disruption/guarded.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import { pasteSection } from '../harness/users/runbook.ts';
import { underWrites } from './etcd.ts';
import { limitedStorage, reusedDirectories, staticDisks } from './local-storage.ts';
import { expectNothingLeft, Site } from './site.ts';

export const storageCases = [
  ['etcd', 'static disks, without and with a spare one', onStaticDisks],
  ['etcd', 'a provisioner that reuses the directory', inReusedDirectory],
  ['etcd', 'refused for a limit, a size and a class', unfitVolumes],
  ['etcd', 'storage without room for a fourth volume', withoutRoom],
  ['etcd', 'an enlarged PVC, a label rule and quotas', underQuotas],
] as const;

const command = 'kubectl raft replace arc --pod=arc-1';

async function start(scene: Scene): Promise<Site> {
  return Site.start(scene, { options: { etcd: { storageClass: scene.namespace } }, rights: 'cluster' });
}

async function onStaticDisks(scene: Scene): Promise<void> {
  const addDisk = await staticDisks(scene, 3);
  const site = await start(scene);
  const { admin, volumes } = site;
  await underWrites(site, async () => {
    const { volumeName } = (await volumes.pvcOf('arc-1')).spec;
    await site.expectRefused('arc-1', /No disk is spare/);
    expect(await admin.replace(`${command} --no-backup`)).not.toMatch(/old data is on|To delete it/);
    expect((await volumes.pvcOf('arc-1')).spec).toMatchObject({ volumeName });
    await site.expectWhole('arc-1');

    addDisk();
    const output = await site.replace('arc-1', command);
    const cleanup = String(/To delete it, run:\n(.+)/.exec(output)?.[1]);
    expect(await admin.run(cleanup)).toMatchObject({ code: 0 });
    // The disk is offered again under its name, and the command no longer applies to it.
    await admin.until(cleanup, 1, /uid/i);
    await site.expectWhole('arc-1');
  });
}

async function inReusedDirectory(scene: Scene): Promise<void> {
  await reusedDirectories(scene);
  const site = await start(scene);
  await underWrites(site, async () => {
    const { code, output } = await site.admin.confirm(command);
    expect([code, output]).toEqual([1, expect.stringContaining('did not get an empty volume')]);
    expect(output).toContain('holds the live data');
    expect(output).not.toMatch(/To delete it|old data is on/);

    await site.changeStorageClass();
    await site.replace('arc-1', `${command} --start-over`);
    await site.expectWhole('arc-1');
  });
}

async function unfitVolumes(scene: Scene): Promise<void> {
  const { suite, namespace } = scene;
  await reusedDirectories(scene);
  const { admin, store } = await start(scene);
  const guard = new Guard(scene);
  const pods = store.uidsOf(ids(3));
  await admin.until(`${command} --dry-run`, 0, /Dry run/);
  const spec = { limits: [{ type: 'PersistentVolumeClaim', min: { storage: '2Gi' } }] };
  await suite.bed.kube.apply([{ apiVersion: 'v1', kind: 'LimitRange', metadata: { namespace, name: 'pvcs' }, spec }]);
  await admin.until(`${command} --dry-run`, 1, /a dry run failed.*minimum storage/s);
  await guard.kubectl('patch', 'pvc/data-arc-1', '-p', '{"spec":{"resources":{"requests":{"storage":"20Gi"}}}}');
  await admin.until(`${command} --yes`, 2, /has 20Gi.*only 1Gi/s);
  await guard.kubectl('delete', 'storageclass', namespace);
  await admin.until('kubectl raft replace arc --pod=arc-2 --yes', 2, /Storage class \S+ does not exist/);
  expectSafe(store.uidsOf(ids(3))).toEqual(pods);
  await expectNothingLeft(scene);
}

async function withoutRoom(scene: Scene): Promise<void> {
  await limitedStorage(scene, 3);
  const site = await start(scene);
  await underWrites(site, async () => {
    const old = await site.volumes.pvcOf('arc-1');
    const { output } = await site.admin.confirm(`${command} --timeout=25s`);
    const advised = /no room[^]*?(kubectl raft replace [^`\n]*--no-backup)/.exec(output)?.[1];
    expect({ advised, output }).toMatchObject({ advised: expect.any(String) });
    await site.volumes.expectNotKept(old, await site.admin.replace(String(advised)));
    await site.expectWhole('arc-1');
  });
}

async function underQuotas(scene: Scene): Promise<void> {
  const { suite, namespace } = scene;
  await limitedStorage(scene, 4);
  const site = await Site.start(scene, { options: { etcd: { storageClass: namespace } } });
  const fastStorage = 'fast.storageclass.storage.k8s.io/requests.storage';
  const setQuota = async (storage: string) => {
    const spec = { hard: { persistentvolumeclaims: '3', [fastStorage]: storage } };
    await suite.bed.kube.apply([
      { apiVersion: 'v1', kind: 'ResourceQuota', metadata: { namespace, name: 'pvcs' }, spec },
    ]);
  };
  await underWrites(site, async () => {
    await Promise.all([setQuota('0'), requirePvcLabels(scene)]);
    await site.admin.until(
      `kubectl patch pvc/data-arc-1 -p '{"spec":{"resources":{"requests":{"storage":"20Gi"}}}}'`,
      0,
    );
    await site.admin.until(`${command} --dry-run`, 2, /shrinks from 20Gi to 1Gi.*#raise-the-size.*real run needs/s);
    await pasteSection(scene, 'docs/guides/replace-member.md', 'Raise the size');
    await site.changeStorageClass();
    await site.expectRefused('arc-1', /ResourceQuota pvcs has no room/, ' --no-backup');
    await setQuota('20Gi');
    await site.admin.until(`${command} --no-backup --dry-run`, 0);
    await site.replace('arc-1', command);
    expect((await site.volumes.pvcOf('arc-1')).spec).toMatchObject({ resources: { requests: { storage: '20Gi' } } });
    await site.expectWhole('arc-1');
  });
}

/** The volumeClaimTemplate has none, so they come from the StatefulSet's selector. */
async function requirePvcLabels({ suite, namespace }: Scene): Promise<void> {
  const policy = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name: namespace } };
  const matchConstraints = {
    namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } },
    resourceRules: [
      { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['persistentvolumeclaims'] },
    ],
  };
  const validations = [{ expression: 'has(object.metadata.labels)' }];
  await suite.bed.kube.apply([
    { ...policy, kind: 'ValidatingAdmissionPolicy', spec: { matchConstraints, validations } },
    {
      ...policy,
      kind: 'ValidatingAdmissionPolicyBinding',
      spec: { policyName: namespace, validationActions: ['Deny'] },
    },
  ]);
}
