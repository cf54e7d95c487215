import { writeFileSync } from 'node:fs';

import { expect } from '@jest/globals';

import { bypassKey } from '../../../src/api/disruption-guard.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { helmMajor } from '../chart/helm-version.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { AcknowledgedWrites } from '../harness/traffic/acknowledged-writes.ts';
import type { RaftCluster } from '../harness/raft-cluster.ts';
import { ids } from '../harness/scene.ts';
import { adminOf } from '../restart/admin.ts';
import { Site } from '../sequences/site.ts';
import { bothGuards, guarded } from './guarded.ts';

export const lateAnnotation = guarded(
  'a late bypass annotation wakes the controller, which causes no conflict or drift, and applies once',
  async (scene, guard) => {
    await scene.suite.guard();
    await scene.suite.permit('deletion-guard');
    const site = await Site.start(scene, { replicas: 2 });
    await site.succeeds(`helm install arc ./chart --take-ownership ${helmMajor === 4 ? '--force-conflicts' : ''}`);
    await guard.holds('arc-1');
    await release(site, 1);
    await guard.backOffController();
    await guard.controllerIdle();

    // As a YAML block scalar gives it.
    const annotations = { [bypassKey]: 'v1\n' };
    await release(site, 1, annotations);
    await guard.rolledOut();
    await warns(site.raft, /no longer holds .* would stop pod arc-1/);
    const writes = guard.writes.filter(({ resource }) => resource === 'statefulsets');
    expect(new Set(writes.map(({ verb, subresource }) => `${verb} ${subresource}`))).toEqual(new Set(['patch status']));
    // Flux compares a server-side dry run. Argo CD does the same, or merges as a client-side apply does.
    const manifest = 'helm get manifest arc | grep \'"kind":"StatefulSet"\' | kubectl';
    await site.succeeds(`${manifest} diff --server-side --force-conflicts --field-manager=kustomize-controller -f -`);
    await site.succeeds(`${manifest} diff --field-manager=argocd-controller -f -`);

    await release(site, 2, annotations);
    await site.raft.conditionIs('DisruptionGuarded', { status: 'True', reason: 'RolloutWaiting' });
    await guard.holds('arc-1');
    await release(site, 1, annotations);
    await site.expectIntact(2);
  },
);

/** Upgrades the chart, without force, to this version of its pod template and these annotations of its StatefulSet. */
async function release(site: Site, version: number, annotations: object = {}): Promise<void> {
  const { suite, namespace } = site.scene;
  const set = site.manifests.find(({ kind }) => kind === 'StatefulSet');
  const spec = set?.['spec'] as { readonly template: { readonly metadata: object } };
  const template = {
    ...spec.template,
    metadata: { ...spec.template.metadata, annotations: { version: `${version}` } },
  };
  const manifest = { ...set, metadata: { ...set?.metadata, annotations }, spec: { ...spec, template } };
  const folder = suite.bed.run.folder('users', namespace, 'chart', 'templates');
  writeFileSync(`${folder}/StatefulSet.yaml`, JSON.stringify(manifest));
  await site.succeeds('helm upgrade arc ./chart');
}

async function warns(raft: RaftCluster, note: RegExp): Promise<void> {
  await waitUntil(`an event that matches ${note}`, { timeout: 20_000 }, async () =>
    (await raft.events()).some((event) => event.reason === 'RolloutsUnprotected' && note.test(event.note)),
  );
}

export const cannotWake = guarded(
  'with the permissions of version 0.3.0, the condition gives the command that wakes the controller',
  async (scene, guard) => {
    const { suite, namespace } = scene;
    await guard.kubectl('create', 'serviceaccount', 'older');
    const subject = `--serviceaccount=${namespace}:older`;
    await guard.kubectl('create', 'role', 'budgets', '--verb=*', '--resource=poddisruptionbudgets,pvc,pods/eviction');
    await guard.kubectl('create', 'rolebinding', 'budgets', '--role=budgets', subject);
    await guard.kubectl('create', 'rolebinding', 'operator', '--clusterrole=raftcluster-operator', subject);
    const store = await scene.store(2, { leave: 'none' });
    await scene.operator({ kubeconfig: await suite.bed.operatorKubeconfig(namespace, 'older') });
    const raft = await scene.raftCluster(bothGuards);
    await guard.holds('arc-1');
    await store.restartAll();
    await guard.backOffController();
    await guard.controllerIdle();

    await raft.apply({});
    await warns(raft, /no longer holds .* would stop pod arc-1/);
    await raft.conditionIs('DisruptionGuarded', { status: 'False', message: /lacks permission to wake/ });
    await guard.follow(raft, /`(kubectl .* annotate statefulset .*?)`/);
    await guard.rolledOut();
    await raft.becomes('no guard', ({ conditions = [] }) =>
      conditions.every(({ type }) => type !== 'DisruptionGuarded'),
    );
  },
);

export const drainBesideBadTemplate = guarded(
  'five voters allow no eviction while a template has stopped one of them',
  async (scene, guard) => {
    const { store, raft } = await scene.healthy(5, bothGuards);
    await guard.needs(3, ids(5));
    await guard.holds('arc-4');
    const writes = new AcknowledgedWrites(scene, store);
    await writes.reach(50);
    await guard.addFlags('--no-such-flag');
    await guard.crashLoops('arc-4');
    await guard.needs(4, ids(4));
    await guard.expectRefused(...ids(4));
    await raft.conditionIs('DisruptionGuarded', { reason: 'RolloutWaiting', message: /may not come back.*arc-4/ });

    await guard.kubectl('rollout', 'undo', 'statefulset/arc');
    await guard.rolledOut();
    await guard.needs(3, ids(5));
    expectSafe(await writes.end()).toMatchObject({ lost: [], members: 5 });
  },
);

export const suspendedThenLifted = guarded(
  'a suspension keeps holding a rollout, and a lift warns of it and wakes the controller',
  async (scene, guard) => {
    const { store, raft, operator } = await scene.healthy(2, bothGuards, { leave: 'none' });
    const admin = await adminOf(scene);
    await guard.holds('arc-1');
    await store.restartAll();
    await raft.conditionIs('DisruptionGuarded', { reason: 'RolloutWaiting' });
    await admin.expect('kubectl raft guard lift arc --dry-run', 0, 'would stop pod arc-1');
    raft.changedByOthers();
    await admin.expect('kubectl raft suspend arc', 0, 'Suspended.');
    await raft.conditionIs('DisruptionGuarded', { reason: 'Suspended', message: /Rolling updates wait/ });
    await guard.backOffController();
    await guard.holds('arc-1');

    await operator.stop();
    await admin.expect('kubectl raft guard lift arc', 0, 'Warning: The operator has not checked');
    await guard.rolledOut();
  },
);
