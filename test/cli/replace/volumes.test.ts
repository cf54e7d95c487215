import { describe, expect, jest, test } from '@jest/globals';

import type { ReplaceReport } from '../../../src/cli/commands/replace.ts';
import { isSameStorage } from '../../../src/cli/replace/read/same-storage.ts';
import { store } from './world/api-server.ts';
import { faultsAfterSuccess } from './world/outcome.ts';
import type { Stored } from './world/state.ts';
import { World } from './world/world.ts';

const sized = (storage: string) => ({ resources: { requests: { storage } } });
const localDisks = { provisioner: 'kubernetes.io/no-provisioner' };

/** The PVC and its volume have the class `disks`. */
function withClass(storageClass: object | undefined, template: object = {}, pvc: object = {}): World {
  const world = World.of();
  const spec = { storageClassName: 'disks', ...sized('1Gi') };
  const claim = { metadata: { name: 'data' }, spec: { ...spec, ...template } };
  world.object('statefulsets', 'db').spec['volumeClaimTemplates'] = [claim];
  Object.assign(world.object('persistentvolumeclaims', 'data-db-1').spec, spec, pvc);
  world.object('persistentvolumes', 'pv-db-1').spec['storageClassName'] = 'disks';
  if (storageClass) store(world.state, 'storageclasses', 'disks', { spec: {}, ...storageClass });
  return world;
}

function withDisk(spec: object = {}): World {
  const world = withClass(localDisks);
  const disk = { storageClassName: 'disks', capacity: { storage: '2G' }, ...spec };
  store(world.state, 'persistentvolumes', 'spare', { spec: disk });
  return world;
}

const denying = (write: string, message: string) => () => {
  const world = World.of();
  world.api.denied.set(write, message);
  return world;
};

const without = (permission: string) => () => {
  const world = World.of();
  world.api.forbidden.add(permission);
  return world;
};

const exceeding = (resource: string, used: number, limit: number) =>
  denying(
    'create persistentvolumeclaims',
    `exceeded quota: q, requested: ${resource}=1, used: ${resource}=${used}, limited: ${resource}=${limit}`,
  );

function withQuota(world: World, resource: string, used: string, limit: string): World {
  store(world.state, 'resourcequotas', 'q', {
    spec: {},
    status: { hard: { [resource]: limit }, used: { [resource]: used } },
  });
  return world;
}

const fastPvcs = 'fast.storageclass.storage.k8s.io/persistentvolumeclaims';
const dynamic = { provisioner: 'csi.example.com' };
const byPattern = (pathPattern: string) => () => withClass({ ...dynamic, parameters: { pathPattern } });

test.each<readonly [string, () => World]>([
  ['has 20Gi, but its volumeClaimTemplate gives a new one only 1Gi', () => withClass(dynamic, {}, sized('20Gi'))],
  ['Storage class typo does not exist', () => withClass(dynamic, { storageClassName: 'typo' })],
  ['Storage class disks does not exist', () => withClass(undefined)],
  ['names no storage class', () => withClass(dynamic, { storageClassName: undefined })],
  ['No PersistentVolume is spare', () => withClass(dynamic, { selector: { matchLabels: { a: 'b' } } })],
  ['No disk is spare', () => withClass(localDisks)],
  ['No disk is spare', () => withDisk({ capacity: { storage: '1G' } })],
  ['No disk is spare', () => withDisk({ claimRef: { namespace: 'demo', name: 'other' } })],
  ['No disk is spare', () => withDisk({ volumeMode: 'Block' })],
  ['names its directories after the PVC', byPattern('{{ .PVC.Namespace }}/{{ .PVC.Name }}')],
  ['PVCs are kept here', denying('delete persistentvolumeclaims', 'PVCs are kept here')],
  ['exceeded quota', exceeding(fastPvcs, 0, 0)],
  ['exceeded quota', exceeding('persistentvolumeclaims', 3, 2)],
  ['exceeded quota', denying('create persistentvolumeclaims', 'exceeded quota in other words')],
  ['q has no room', () => withQuota(withClass(dynamic, sized('2Gi')), 'requests.storage', '3Gi', '3Gi')],
  ['no finalizers', denying('patch pods', 'no finalizers')],
  ['minimum storage', denying('create persistentvolumeclaims', 'minimum storage')],
])('nothing is changed: %s (%#)', async (cause, given) => {
  const world = given();
  expect([(await world.replace('db-1')).err, world.writes]).toEqual([expect.stringContaining(cause), []]);
});

const isDefault = { metadata: { annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } } };

test.each<readonly [string, () => World]>([
  ['requested from csi.example.com', () => withClass(dynamic, sized('2Gi'), sized('2048Mi'))],
  ['requested from csi.example.com', () => withClass({ ...dynamic, ...isDefault }, { storageClassName: undefined })],
  ['requested from csi.example.com', byPattern('{{ .PVC.Name }}/{{ .PVName }}')],
  ['PersistentVolume spare is spare', withDisk],
  ['Not checked: whether PVC data-db-1 gets a new volume. Missing permission: list', without('list storageclasses')],
  ['Not checked: whether the new PVC is admitted', without('create persistentvolumeclaims')],
  ['Not checked: whether every quota has room', without('list resourcequotas')],
  ['Steps: ', exceeding('persistentvolumeclaims', 3, 3)],
  ['Steps: ', () => withQuota(withClass(dynamic, sized('2Gi')), 'requests.storage', '3Gi', '4Gi')],
  ['Pod db-1 is healthy now', () => World.of()],
  ['The point of no return is the removal of the member.', () => World.of()],
])('the pod is replaced, and the plan says: %s (%#)', async (note, given) => {
  const world = given();
  expect((await world.replace('db-1')).out).toContain(note);
  expect(faultsAfterSuccess(world, 'db-1')).toEqual([]);
});

test('--volume-fits accepts a smaller volume', async () => {
  const world = withClass(dynamic, {}, sized('20Gi'));
  expect((await world.replace('db-1', { yes: true, volumeFits: true })).out).toContain('shrinks from 20Gi to 1Gi');
  expect(faultsAfterSuccess(world, 'db-1')).toEqual([]);
});

test('a quota must have room for all pods of the command', async () => {
  const world = withQuota(withClass(dynamic, { storageClassName: 'fast' }), fastPvcs, '0', '1');
  store(world.state, 'storageclasses', 'fast', { spec: {}, ...dynamic });
  expect((await world.replace('db-1,db-2')).err).toContain('no room for the new PVC data-db-2');
  expect((await world.replace('db-1')).verdict).toBe('healthy');
});

test('the trial PVC has the labels that the StatefulSet controller adds', async () => {
  const world = World.of();
  const { spec } = world.object('statefulsets', 'db');
  spec['selector'] = { matchLabels: { app: 'db' } };
  spec['volumeClaimTemplates'] = [{ metadata: { name: 'data', labels: { app: 'other', team: 'a' } }, spec: {} }];
  const dryRun = jest.spyOn(world.api, 'dryRun');
  await world.replace('db-1', { dryRun: true });
  const creation = dryRun.mock.calls.flat().find(({ verb }) => verb === 'create');
  expect(creation?.body).toMatchObject({ metadata: { labels: { app: 'db', team: 'a' } } });
});

test.each([{ backup: false }, { acceptDataLoss: true }] as const)(
  'the only disk is used again with %j',
  async (flag) => {
    const world = withClass(localDisks);
    const { verdict, out } = await world.replace('db-1', { yes: true, ...flag });
    expect([verdict, world.state.objects['persistentvolumes']?.['pv-db-1']]).toEqual(['healthy', undefined]);
    expect(out).not.toContain('The old data is on');
  },
);

describe('no deletion is offered for an old volume', () => {
  test.each<readonly [string, string, (old: Stored, next: Stored) => unknown]>([
    ['holds the live data', 'findings', (old, next) => (next.spec['hostPath'] = old.spec['hostPath'])],
    ['being reclaimed, so there is no backup', 'healthy', (old) => (old.metadata.uid = 'recreated')],
    ['is not a backup', 'healthy', (old) => (old.spec['claimRef'] = { name: 'other', uid: 'other' })],
    ['not verified to have other storage', 'healthy', (old) => (old.spec['hostPath'] = undefined)],
  ])('%s', async (state, verdict, change) => {
    const changing = () => {
      const world = World.of();
      world.onWrite = () => {
        const next = String(world.object('persistentvolumeclaims', 'data-db-1').spec['volumeName']);
        if (next !== 'pv-db-1')
          change(world.object('persistentvolumes', 'pv-db-1'), world.object('persistentvolumes', next));
      };
      return world;
    };
    const shown = await changing().replace('db-1');
    expect(shown).toMatchObject({ verdict, out: expect.stringContaining(state) });
    expect(shown.text).not.toMatch(/To delete it|same command again/);
    const { out } = await changing().replace('db-1', { yes: true }, { output: 'json' });
    expect((JSON.parse(out) as ReplaceReport).keptVolumes.filter((each) => 'delete' in each)).toEqual([]);
  });
});

const onNode = (node: string) => ({
  local: { path: '/mnt/disk' },
  nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: 'host', values: [node] }] }] } },
});
const csi = (volumeHandle: string, volumeAttributes = {}) => ({ csi: { driver: 'd', volumeHandle, volumeAttributes } });

test.each([
  [onNode('a'), onNode('a'), true],
  [onNode('a'), onNode('b'), false],
  [onNode('a'), { hostPath: { path: '/mnt/disk' } }, true],
  [csi('1'), csi('2'), false],
  [csi('1', { subDir: 'data' }), csi('2', { subDir: 'data' }), true],
  [{ nfs: { server: 's', path: '/a' } }, { nfs: { server: 's', path: '/a' } }, true],
  [{ iscsi: {} }, csi('1'), undefined],
])('%j and %j have the same storage: %s', (first, second, expected) => {
  const metadata = { name: 'pv', uid: 'uid', resourceVersion: '1' };
  expect(isSameStorage({ metadata, spec: first }, { metadata, spec: second })).toBe(expected);
});
