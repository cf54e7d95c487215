/** The admission policies of `spec.deletionGuard` on a real API server, with no operator running. */
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';

import { allowDeletionKey } from '../../src/api/deletion-guard.ts';
import type { Manifest } from '../testbed/kube-object.ts';
import { everything, ListedObjects } from './guard/listed-objects.ts';
import type { Listing } from './guard/listed-objects.ts';
import { scale } from './guard/requests.ts';
import { arrangeRetention, expectDecision, retentionRows, setDelete } from './guard/retention-rows.ts';
import { runScript } from './harness/users/follow-page.ts';
import { liftCommand } from './harness/users/lift-commands.ts';

/** Milliseconds. The first run on a machine builds the test bed's binaries. */
const startTimeout = 1_500_000;

const both = { volumes: true, pods: true };
const lists = (persistentVolumeClaims: readonly string[], pods: readonly string[]) => ({
  status: { deletionGuard: { persistentVolumeClaims, pods } },
});

const rows: readonly (readonly [what: string, refused: string, listing: Listing])[] = [
  ['only volumes', 'pvc namespace', { spec: { deletionGuard: { volumes: true } } }],
  ['only pods', 'pod', { spec: { deletionGuard: { pods: true } } }],
  ['only raftCluster', 'namespace', { spec: { deletionGuard: { raftCluster: true } }, status: {} }],
  ['stale lists and no spec.deletionGuard', '', { spec: {} }],
  ['no lists', '', { status: {} }],
  ['empty lists', '', lists([], [])],
  ['other listed names', 'namespace', lists(['data-etcd-10'], ['etcd-10'])],
  ['a suspended RaftCluster', everything, { spec: { deletionGuard: both, suspend: true } }],
  ['a RaftCluster that is being deleted', '', { isDeleted: 'RaftCluster' }],
  ['objects that are being deleted', 'namespace', { isDeleted: 'PVC and pod' }],
  ['a pending pod', 'pvc namespace', { phase: 'Pending' }],
  ['a failed pod', 'pvc namespace', { phase: 'Failed' }],
  ['the annotation set to false', everything, { annotations: { [allowDeletionKey]: 'false' } }],
  ['the annotation on the RaftCluster', everything, { raftAnnotations: { [allowDeletionKey]: 'true' } }],
];

/** The test bed's own kubelet and scheduler are administrators, so these are the identities of a real cluster. */
const users: readonly (readonly [user: string, group: string, refused: string])[] = [
  ['system:node:node-1', 'system:nodes', 'pvc namespace'],
  [
    'system:serviceaccount:kube-system:generic-garbage-collector',
    'system:serviceaccounts:kube-system',
    'pvc namespace',
  ],
  ['system:serviceaccount:kube-system:namespace-controller', 'system:serviceaccounts:kube-system', 'namespace'],
  ['system:serviceaccount:kube-system:argocd-manager', 'system:serviceaccounts:kube-system', 'pvc namespace'],
  // The account with which k3s installs and uninstalls a HelmChart.
  ['system:serviceaccount:kube-system:helm-etcd', 'system:serviceaccounts:kube-system', 'pvc namespace'],
  ['system:kube-scheduler', 'system:authenticated', 'pvc namespace'],
  ['system:kube-controller-manager', 'system:authenticated', 'namespace'],
  ['system:admin', 'system:cluster-admins', everything],
  ['system:serviceaccount:argocd:argocd-application-controller', 'system:serviceaccounts:argocd', everything],
];

let listed: ListedObjects;
let sets: readonly Manifest[];

beforeAll(async () => {
  listed = await ListedObjects.start(rows.map((row) => row[2]));
  sets = await Promise.all(
    retentionRows.map(([, given], index) => arrangeRetention(listed.bed, `set-${index}`, given)),
  );
  // The policies see RaftClusters in the order of their writes.
  await listed.protect('last');
}, startTimeout);

afterAll(() => listed.bed.stop());

describe('the deletion guard', () => {
  test('passes the type checker', async () => {
    expect(await listed.typeWarnings()).toEqual([]);
  });

  test.each(rows.map(([what, refused], index) => [what, refused, index] as const))(
    'with %s refuses "%s"',
    async (_, refused, index) => expect(await listed.refused(`row-${index}`)).toBe(refused),
  );

  test.each(users)('for %s in %s refuses "%s"', async (user, group, refused) => {
    const flags = [`--as=${user}`, `--as-group=${group}`, '--as-group=system:masters'];
    expect(await listed.refused('store', flags)).toBe(refused);
  });

  test.each(['pods', 'persistentvolumeclaims'])('refuses to delete the collection of %s', async (resource) => {
    const { stderr } = await listed.bed.kubectl(['delete', '--raw', `/api/v1/namespaces/store/${resource}`]);
    expect(stderr).toMatch(/denied request: (Pod |PVC data-)etcd-1 /);
  });

  test('gives the safe way, and an override that works as pasted and for that object only', async () => {
    await listed.protect('pasted');
    const refusals = await listed.refusals('pasted');
    expect(refusals).toEqual([
      expect.stringMatching(
        /^PVC data-etcd-1 holds .* RaftCluster etcd.* `kubectl raft replace etcd -n pasted --pod=etcd-1`/,
      ),
      expect.stringMatching(/^Namespace pasted holds .* RaftCluster etcd.* no longer need the data, first run /),
      expect.stringMatching(/^Pod etcd-1 is a voter .* `kubectl raft restart sts\/etcd --pod=etcd-1 -n pasted`\./),
    ]);
    const left = [];
    for (const refusal of refusals) {
      await runScript(listed.bed, /anyway, run `([^`]+)`\.$/.exec(refusal)?.[1] ?? 'false');
      left.push(await listed.refused('pasted'));
    }
    expect(left).toEqual(['namespace pod', 'pod', '']);
  });

  test.each(retentionRows.map(([what, , request, refusal], index) => ({ what, request, refusal, index })))(
    'checks $what',
    ({ request, refusal, index }) => expectDecision(listed.bed, request(sets[index] as Manifest), refusal),
  );

  test('refuses to set whenScaled: Delete while the pod of an earlier scale-down is stopping', async () => {
    const { bed } = listed;
    const set = await arrangeRetention(bed, 'stopping', {});
    await runScript(bed, "kubectl -n stopping wait statefulset/db --for=jsonpath='{.status.replicas}'=1");
    const pod = { apiVersion: 'v1', kind: 'Pod', namespace: 'stopping', name: 'db-0' };
    await bed.kube.patch(pod, { metadata: { finalizers: ['raftcluster.dev/test'] } });
    await expectDecision(bed, scale(0)(set));
    await expectDecision(bed, setDelete(set), 'earlier scale-down');
  });

  test('refuses to delete a RaftCluster only while it has raftCluster: true', async () => {
    const { bed } = listed;
    const args = ['delete', 'raft', 'db', '-n', 'kept', '--dry-run=server'];
    await arrangeRetention(bed, 'kept', { spec: { deletionGuard: { raftCluster: true } } });
    const collection = '/apis/raftcluster.dev/v1alpha1/namespaces/kept/raftclusters';
    await expectDecision(bed, { args: ['delete', '--raw', collection] }, 'RaftCluster db is protected');
    await runScript(bed, /anyway, run `([^`]+)`/.exec((await bed.kubectl(args)).stderr)?.[1] ?? 'false');
    await expectDecision(bed, { args });
    await expectDecision(bed, { args: ['delete', 'raft', 'etcd', '-n', 'last', '--dry-run=server'] });
  });

  test('still protects the data once the disruption guard is lifted', async () => {
    await listed.protect('lifted');
    await runScript(listed.bed, liftCommand('etcd', 'lifted'));
    await listed.refuses('lifted', 'pvc namespace');
  });

  test('is overridden, uninstalled and reinstalled as its guide says', async () => {
    await listed.follow('Delete anyway');
    expect(await listed.refused('store')).toBe('namespace pod');
    await listed.follow('Uninstall the guard');
    await listed.refuses('store', '');
    await listed.follow('Enable the guard');
    await listed.refuses('store', 'namespace pod');
  });

  test('refuses nothing once the CRD is deleted with a protected RaftCluster, even if the policies are reinstalled', async () => {
    await listed.deleteCrd();
    await listed.refuses('store', '');
    await runScript(listed.bed, 'kubectl delete -k config/deletion-guard && kubectl apply -k config/deletion-guard');
    await listed.typeWarnings();
    expect(await listed.refused('store')).toBe('');
  });
});
