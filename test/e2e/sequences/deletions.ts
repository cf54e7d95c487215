/** Each accident ends with its control: after the documented teardown command, the same sequence deletes the data. */
import { expect } from '@jest/globals';

import { waitUntil } from '../../testbed/wait-until.ts';
import { helmMajor } from '../chart/helm-version.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { scenario } from '../harness/scenario.ts';
import { argoDelete, fluxPrune, fluxSync } from './gitops.ts';
import { commandAfter, Site, waitOptions } from './site.ts';

const deletesPvcs = { retention: { whenDeleted: 'Delete' } } as const;

const deleteAll = scenario('kubectl delete all,pvc --all', async (scene) => {
  const site = await Site.start(scene);
  const output = await site.isRefused('kubectl delete all,pvc --all --wait=false', 'PVC data-arc-0 holds the data');
  expect(output).not.toContain('RaftCluster arc is protected');
  await site.podsStop();
  await site.isRefused('kubectl delete raft,pvc --all --wait=false', 'RaftCluster arc is protected');
  await site.succeeds('kubectl apply -f chart/templates');
  await site.expectIntact();

  await site.allowTeardown();
  await site.succeeds('kubectl delete raft,all,pvc --all --wait=false');
  await site.expectDeleted('raft,statefulset,pod,pvc');
});

const fluxRename = scenario(
  'Flux prunes a renamed Kustomization, with and without the keep annotation',
  async (scene) => {
    const site = await Site.start(scene);
    expectSafe(await fluxPrune(site)).toEqual(['Namespace']);
    await site.podsStop();
    await site.succeeds('kubectl annotate raft arc kustomize.toolkit.fluxcd.io/prune-');
    expectSafe(await fluxPrune(site)).toEqual(['RaftCluster', 'Namespace']);
    expect(await fluxSync(site, site.manifests)).toMatchObject({ code: 0 });
    await site.expectIntact();

    await site.allowTeardown();
    expectSafe(await fluxPrune(site)).toEqual([]);
    await site.expectDeleted(`namespace/${scene.namespace}`);
  },
);

const remoteArgo = scenario('a remote Argo CD deletes the Application', async (scene) => {
  const site = await Site.start(scene, deletesPvcs);
  expectSafe(await argoDelete(site)).toEqual(['Namespace', 'StatefulSet']);
  await site.succeeds('kubectl annotate raft arc argocd.argoproj.io/sync-options- helm.sh/resource-policy-');
  expectSafe(await argoDelete(site)).toEqual(['Namespace', 'StatefulSet', 'RaftCluster']);
  await site.expectDeleted('service');
  await site.succeeds('kubectl apply -f chart/templates');
  await site.expectIntact();

  await site.allowTeardown();
  expectSafe(await argoDelete(site)).toEqual([]);
  await site.expectDeleted(`namespace/${scene.namespace}`);
});

const helmUninstall = scenario('helm uninstall with whenDeleted: Delete', async (scene) => {
  const site = await Site.start(scene, deletesPvcs);
  await site.succeeds(`helm install arc ./chart --take-ownership ${helmMajor === 4 ? '--force-conflicts' : ''}`);
  await site.isRefused('helm uninstall arc', 'failed to delete release');
  await site.follow('deletion-guard', 'After a refused teardown');
  await site.succeeds(
    'helm status arc | grep "STATUS: deployed" && kubectl get service arc && helm upgrade arc ./chart',
  );
  await site.expectIntact();

  await site.isRefused('helm uninstall arc --debug', 'whenDeleted: Delete');
  await site.allowTeardown();
  await site.succeeds('helm uninstall arc && kubectl delete raft arc');
  await site.expectDeleted('statefulset,pod,pvc,secret');
});

const forcedReplace = scenario('kubectl replace --force with whenDeleted: Delete', async (scene) => {
  const site = await Site.start(scene, deletesPvcs);
  const refusal = await site.isRefused(
    'kubectl replace --force -f chart/templates/StatefulSet.yaml',
    'whenDeleted: Delete',
  );
  await site.succeeds(commandAfter('To keep its pods and PVCs, run', refusal));
  await site.succeeds('kubectl create -f chart/templates/StatefulSet.yaml');
  await site.expectIntact();

  await site.succeeds(commandAfter('anyway, run', refusal));
  await site.succeeds('kubectl delete statefulset arc --cascade=foreground');
  await site.expectDeleted('statefulset,pod,pvc');
});

// The StatefulSet controller only updates the owner of a PVC that has a pod.
const staleOwner = scenario(
  'a hibernating StatefulSet is deleted after whenDeleted was set to Retain',
  async (scene) => {
    const site = await Site.start(scene, deletesPvcs);
    await site.follow('scale-down-guard', 'Hibernate');
    await site.soonSucceeds('kubectl scale statefulset arc --replicas=0');
    await site.expectDeleted('pod');
    const retain = { spec: { persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Retain' } } };
    await site.succeeds(
      `kubectl patch statefulset arc -p '${JSON.stringify(retain)}' && kubectl delete statefulset arc`,
    );
    await waitUntil('the garbage collector to be refused', waitOptions, () =>
      scene.suite.bed
        .auditLog()
        .some(
          ({ user, namespace, status }) =>
            user.endsWith(':generic-garbage-collector') && namespace === scene.namespace && status === 403,
        ),
    );
    await site.follow('deletion-guard', 'PVCs of a deleted owner');
    await site.succeeds('! kubectl get pvc -o yaml | grep ownerReferences:');
    await site.succeeds('kubectl apply -f chart/templates');
    await site.expectIntact();

    // The namespace controller deletes all that the guard still protects.
    const deletion = `kubectl delete namespace ${scene.namespace} --wait=false`;
    await site.succeeds(commandAfter('anyway, run', await site.isRefused(deletion, 'holds the data')));
    await site.succeeds(deletion);
    await site.expectDeleted(`namespace/${scene.namespace}`);
  },
);

export const deletions = [deleteAll, fluxRename, remoteArgo, helmUninstall, forcedReplace, staleOwner];
