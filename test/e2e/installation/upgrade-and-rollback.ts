import { expect } from '@jest/globals';

import packageJson from '../../../package.json' with { type: 'json' };
import { guardedLabel } from '../../../src/policies/policy.ts';
import { statefulSetController } from '../../../src/policies/rollout-policy.ts';
import type { RaftClusterSpec, RaftClusterStatus } from '../../../src/api/raftcluster.ts';
import { requestAnnotation } from '../../../src/api/annotations.ts';
import type { Bed } from '../../testbed/bed.ts';
import { installPlugin } from '../../testbed/build/plugin-bundle.ts';
import type { KubeObject } from '../../testbed/kube-object.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { followPage } from '../harness/users/follow-page.ts';
import { accepted } from '../manifests/accepted.ts';
import { documents } from '../manifests/kubectl.ts';
import { manifest } from '../manifests/manifest.ts';
import { shell, userEnvironment } from '../plugin/shell.ts';
import type { Variables } from '../plugin/shell.ts';
import { GuardedStore, isReady } from './guarded-store.ts';
import type { Installation } from './installation.ts';
import type { Installer } from './installers.ts';
import { lastRelease } from './released-operator.ts';
import type { Release } from './released-operator.ts';
import type { StoreKind } from './store-kinds.ts';
import { beginDelay, beginScaleUp } from './unfinished-work.ts';

/** Holds RaftClusters that use every spec field between them. Their StatefulSets do not exist. */
const specimens = 'specimens';
const raftClusters = { apiVersion: 'raftcluster.dev/v1alpha1', kind: 'RaftCluster', namespace: specimens };
const waitOptions = { timeout: 90_000, interval: 250 };

interface RaftCluster extends KubeObject {
  readonly spec: RaftClusterSpec;
  readonly status: RaftClusterStatus;
}

interface Previous {
  readonly version: Release['version'];
  /** The path of its `config` folder. */
  readonly config: string;
  readonly kind: StoreKind;
}

interface Stage {
  readonly bed: Bed;
  readonly operator: Installation;
  readonly store: GuardedStore;
}

/**
 * Installs the previous release, and follows the upgrade guide and the rollback guide, each during a removal. Then it
 * runs the current operator with the previous CRD and roles. With the last release, a removal delay and an etcd
 * scale-up also span each change.
 */
export async function upgradeAndRollBack(
  bed: Bed,
  operator: Installation,
  installer: Installer,
  { version, config, kind }: Previous,
): Promise<void> {
  const hasDeletionGuard = version !== '0.1.0';
  const isLast = version === lastRelease.version;
  // A leader that finds a request in flight sends that store no other until it expires, so each direction has a store.
  const [store, otherStore, plugin] = await Promise.all([
    GuardedStore.start(bed, 'upgrade', 4, kind),
    GuardedStore.start(bed, 'rollback', 4, kind),
    installPlugin(bed.run.folder('plugin')),
    installer.applyReleased(version),
    operator.identify(),
  ]);
  const [stage, otherStage] = [
    { bed, operator, store },
    { bed, operator, store: otherStore },
  ];
  const user = { ...userEnvironment(bed, plugin), KUBECONFIG: bed.adminKubeconfig };

  const guard = (each: GuardedStore) => enableGuards({ bed, operator, store: each });
  const [unfinished] = await Promise.all([
    Promise.all(isLast ? [beginDelay(bed, guard), beginScaleUp(bed, guard)] : []),
    guard(store),
    guard(otherStore),
  ]);
  if (hasDeletionGuard) await enableDeletionGuard(stage, config);
  const beforeUpgrade = await hangRemoval(stage);
  await installer.upgrade();
  await onlyImage(operator, packageJson.version);
  if (hasDeletionGuard) await expectDeletionGuarded(stage);
  const [beforeRollback, specs] = await Promise.all([
    hangRemoval(otherStage),
    applySpecimens(bed),
    expectContinued(stage, beforeUpgrade),
    enableDeletionGuard(stage, 'config'),
    expectCheck(user, /^ok +Operator version: .* \(commit [0-9a-f]{12}/m, 0),
    ...unfinished.map((work) => work.afterUpgrade()),
  ]);
  const diagnosed = await withFindings(bed);
  expect(diagnosed).not.toEqual([]);

  await followPage(bed, 'docs/reference/older-versions.md', 'Roll back', (script) => script);
  await installer.rollBack();
  await onlyImage(operator, 'previous');
  await Promise.all([
    expectContinued(otherStage, beforeRollback),
    rewriteStatuses(bed, operator),
    store.reconciled('again'),
    ...unfinished.map((work) => work.afterRollback()),
    // The Lease still has the annotations of the newer leader.
    expectCheck(user, new RegExp(`^FAILED +Operator version: The leader runs ${version} .* older than`, 'm'), 1),
  ]);
  // The plugin would take findings that an operator before 0.4.0 left behind for current advice.
  expect(await withFindings(bed)).toEqual(version === '0.4.0' ? diagnosed : []);
  if (hasDeletionGuard) await expectDeletionGuarded(stage);
  else await store.becomes('no deletion guard', ({ deletionGuard }) => deletionGuard === undefined);
  const observed = specs.map((spec) =>
    ['Nats', 'Weaviate'].includes(spec.store.type) ? { ...spec, removal: { ...spec.removal, mode: 'Observe' } } : spec,
  );
  expect(observed).not.toEqual(specs);
  expect(await reconciledSpecs(bed)).toEqual(observed);

  await installer.applyReleased(packageJson.version);
  await onlyImage(operator, packageJson.version);
  if (version === '0.1.0') await expectOutdatedManifests(stage);
  await expectCheck(user, /^FAILED +CRD: .* older/m, 1);
  await expectGuarded(stage);
  // An older CRD erases the spec fields that it lacks. Those since 0.3.0 lack only status fields.
  if (['0.3.0', '0.4.0'].includes(version)) expect(await reconciledSpecs(bed)).toEqual(observed);
  else expect(await reconciledSpecs(bed)).not.toEqual(observed);
  await Promise.all([expectOneEviction(stage), ...unfinished.map(async (work) => work.afterSecondUpgrade?.())]);

  // The steps for older builds.
  await store.becomes('a budget for three live voters', ({ disruptionGuard }) => disruptionGuard?.minAvailable === 2);
  await followPage(bed, 'docs/guides/disruption-guard.md', 'Restore a budget', (script) => script);
  await followPage(bed, 'docs/guides/disruption-guard.md', 'Lift every guard', (script) => script);
  await expectOneEviction(stage);
}

async function enableGuards(stage: Stage): Promise<void> {
  const { bed, store } = stage;
  const namespace = { apiVersion: 'v1', kind: 'Namespace', name: store.namespace };
  await bed.kube.patch(namespace, { metadata: { labels: guardedLabel } });
  await store.guard();
  await store.patch({ scaleDownGuard: 'Enforce', disruptionGuard: { evictions: true, rollouts: true } });
  const { length } = await store.voters();
  await store.becomes(`${length} voters`, (status) => status.voters === length && isReady(status));
  await expectGuarded(stage);
}

async function enableDeletionGuard(stage: Stage, config: string): Promise<void> {
  await stage.operator.kubectl('apply', '-k', `${config}/deletion-guard`);
  await stage.store.patch({ deletionGuard: { pods: true, volumes: true } });
  await expectDeletionGuarded(stage);
}

async function expectDeletionGuarded({ bed, store }: Stage): Promise<void> {
  for (const object of ['pod/arc-0', 'pvc/data-arc-0'])
    await expectDenied(bed, ['delete', object, '-n', store.namespace, '--dry-run=server']);
}

async function applySpecimens(bed: Bed): Promise<readonly RaftClusterSpec[]> {
  await bed.namespace(specimens);
  const input = documents(accepted.map(({ change }, index) => manifest(`accepted-${index}`, change)));
  expect(await bed.kubectl(['apply', '-n', specimens, '-f', '-'], { input })).toMatchObject({ code: 0 });
  return reconciledSpecs(bed);
}

/** Scales to three pods. Resolves with what the next leader must keep, once the request to remove arc-3 hangs. */
async function hangRemoval(stage: Stage) {
  const { store } = stage;
  await store.hangNextRemoval();
  await store.scaleOnceAllowed(3);
  await store.inMidRemoval();
  const { removal, members } = await store.becomes('a removal', (status) => status.removal !== undefined);
  const id = members?.find(({ ordinal }) => ordinal === 3)?.id ?? 'arc-3';
  expect(removal?.member).toBe(id);
  return { id, removal, budget: await budgetUid(stage) };
}

/** The next leader keeps the guards, sends no second request, and verifies the first one when it takes effect. */
async function expectContinued(stage: Stage, before: Awaited<ReturnType<typeof hangRemoval>>): Promise<void> {
  const { store } = stage;
  const { removal } = await store.reconciled('now');
  expect(removal).toEqual(before.removal);
  await expectGuarded(stage);
  expectSafe(store.deletions).toMatchObject([{ member: 'arc-3', status: undefined }]);

  await store.removeLate(before.id);
  // The record stays until the request expires.
  await store.patch({ admin: { removeTimeout: '15s' } });
  const { removals } = await store.becomes('three voters', (status) => status.voters === 3 && isReady(status));
  expect(removals).toMatchObject([{ member: before.id, startedAt: removal?.startedAt, result: 'Removed' }]);
  expect(await budgetUid(stage)).toBe(before.budget);
}

async function budgetUid({ bed, store: { namespace } }: Stage): Promise<string | undefined> {
  const budget = { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', namespace, name: 'raftcluster-arc' };
  return (await bed.kube.get(budget)).metadata.uid;
}

/** Resolves when the budget is in force, and the policies deny a scale-down and a rollout. */
async function expectGuarded({ bed, operator, store: { namespace } }: Stage): Promise<void> {
  await operator.kubectl('wait', 'raft/arc', '-n', namespace, '--for=condition=DisruptionGuarded', '--timeout=90s');
  await expectDenied(bed, ['scale', 'statefulset/arc', '-n', namespace, '--replicas=0', '--dry-run=server']);
  const pod = `/api/v1/namespaces/${namespace}/pods/arc-0?dryRun=All`;
  await expectDenied(bed, ['delete', '--raw', pod, `--as=${statefulSetController}`]);
}

async function expectDenied(bed: Bed, request: readonly string[]): Promise<void> {
  await waitUntil(`a policy to deny ${request.join(' ')}`, waitOptions, async () =>
    (await bed.kubectl(request)).stderr.includes('denied request'),
  );
}

/** The namespace has no RaftCluster, so only the installation decides the exit status. */
async function expectCheck(user: Variables, line: RegExp, code: number): Promise<void> {
  await waitUntil(`check to print ${line}`, { ...waitOptions, interval: 1000 }, async () => {
    expect(await shell('kubectl raft check -n default', user)).toMatchObject({
      stdout: expect.stringMatching(line),
      code,
    });
    return true;
  });
}

/** The operator names what the CRD and the role of 0.1.0 lack. */
async function expectOutdatedManifests(stage: Stage): Promise<void> {
  const { operator, store } = stage;
  await store.becomes('the missing permission', ({ conditions = [] }) =>
    conditions.some(({ message }) => message.includes('lacks permission to watch PVCs')),
  );
  const warning = await waitUntil('a warning', waitOptions, async () => {
    const selector = '--field-selector=reason=CRDOutdated,type=Warning';
    return (await operator.kubectl('get', 'events', '-n', store.namespace, selector, '--no-headers')) || undefined;
  });
  expect(warning).toContain('Upgrade the CRD');
}

/** Three voters can spare one. */
async function expectOneEviction({ bed, store }: Stage): Promise<void> {
  const { namespace } = store;
  bed.agent.hold(`${namespace}/arc-2`);
  await waitUntil('an eviction', waitOptions, () => bed.kube.evict(namespace, 'arc-2').then(() => true));
  await expectSafe(bed.kube.evict(namespace, 'arc-1')).rejects.toMatchObject({ status: 429 });
  await store.becomes('two live voters', ({ liveVoters }) => liveVoters === 2);
  bed.agent.release(`${namespace}/arc-2`);
  await store.becomes('three live voters', ({ liveVoters }) => liveVoters === 3);
}

/** The specs, once every status describes the latest generation. */
function reconciledSpecs(bed: Bed): Promise<readonly RaftClusterSpec[]> {
  return waitUntil('every RaftCluster to be reconciled', waitOptions, async () => {
    const all = await bed.kube.list<RaftCluster>(raftClusters);
    const isCurrent = all.every(({ metadata, status }) => status.observedGeneration === metadata.generation);
    return isCurrent && all.map(({ spec }) => spec);
  });
}

/** The specimens whose status has findings, except those that are suspended. */
async function withFindings(bed: Bed): Promise<readonly string[]> {
  const all = await bed.kube.list<RaftCluster>(raftClusters);
  return all.flatMap(({ metadata, spec, status }) => (spec.suspend || !status.findings ? [] : metadata.name));
}

/** Makes the running operator write the status of every RaftCluster that is not suspended. */
async function rewriteStatuses(bed: Bed, operator: Installation): Promise<void> {
  await operator.kubectl('annotate', 'raft', '--all', '-n', specimens, `${requestAnnotation}=now`);
  await waitUntil('every status to be written', waitOptions, async () => {
    const all = await bed.kube.list<RaftCluster>(raftClusters);
    return all.every(({ spec, status }) => spec.suspend || status.lastHandledReconcileAt === 'now');
  });
}

/** The installers wait for the new pods, not for the old ones to stop. */
async function onlyImage(operator: Installation, tag: string): Promise<void> {
  await waitUntil(`only pods of the image ${tag}`, waitOptions, async () => {
    const path = '-o=jsonpath={.items[*].spec.containers[*].image}';
    const images = await operator.kubectl('get', 'pods', '-n', operator.namespace, path);
    return images.split(' ').every((image) => image.endsWith(`:${tag}`));
  });
}
