import { expect, test } from '@jest/globals';

import { metadataOf } from '../fakes/fake-cluster.ts';
import { conditions, disableAll, remove, run, set } from '../fakes/protected-cluster.ts';
import type { Change } from '../fakes/protected-cluster.ts';

const [policies, bindings] = ['validatingadmissionpolicies', 'validatingadmissionpolicybindings'];
const allowed = { annotations: { 'raftcluster.dev/allow-deletion': 'true' } };
const deletesWhenScaled = set('statefulsets', 'db', 'spec', {
  persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete' },
});
const elsewhere = { namespaceSelector: { matchLabels: { team: 'a' } } };

/** `gaps` has a letter for each guard that must report one: scale-downs, drains, rollouts, volumes, pods and the RaftCluster (c). */
test.each<[what: string, gaps: string, verdict: string, text: string, ...changes: Change[]]>([
  ['nothing', '', 'healthy', ''],
  ['no policies', 'srvpc', 'findings', 'kubectl apply -k config/', remove(policies)],
  ['no bindings', 'srvpc', 'findings', 'kubectl apply -k config/', remove(bindings)],
  [
    'no policy for namespaces',
    'vc',
    'findings',
    'config/deletion-guard',
    remove(policies, 'raftcluster-deletion-guard-namespaces'),
  ],
  [
    'a binding that only warns',
    'p',
    'findings',
    'does not deny',
    set(bindings, 'raftcluster-deletion-guard-pods', 'spec', { validationActions: ['Warn'] }),
  ],
  [
    'a binding for other namespaces',
    'r',
    'findings',
    'Binding raftcluster-rollout-guard excludes',
    set(bindings, 'raftcluster-rollout-guard', 'spec', { matchResources: elsewhere }),
  ],
  [
    'a policy for other namespaces',
    's',
    'findings',
    'Policy raftcluster-scale-down-enforce excludes',
    set(policies, 'raftcluster-scale-down-enforce', 'spec', { matchConstraints: elsewhere }),
  ],
  ['no label', 's', 'findings', 'kubectl label namespace demo', set('namespaces', 'demo', 'metadata', { labels: {} })],
  ['warnings only', 's', 'healthy', 'Enforce', set('raftclusters', 'db', 'spec', { scaleDownGuard: 'Warn' })],
  ['every guard off', 'sdrvpc', 'healthy', 'kubectl patch raft db -n demo', disableAll],
  [
    'a lift that the operator has not seen',
    'drp',
    'findings',
    'kubectl raft guard restore db -n demo',
    set('raftclusters', 'db', 'metadata', { annotations: { 'raftcluster.dev/disruption-guard': 'disabled' } }),
  ],
  ['a deleted budget', 'd', 'findings', 'is missing', remove('poddisruptionbudgets')],
  [
    'an edited budget',
    'd',
    'findings',
    'weaker',
    set('poddisruptionbudgets', 'raftcluster-db', 'spec', { minAvailable: 1 }),
  ],
  [
    'the chart’s budget',
    'dr',
    'findings',
    'not fully guarded',
    set('raftclusters', 'db', 'status', {
      conditions: conditions('False', 'BudgetConflict'),
      disruptionGuard: undefined,
    }),
  ],
  [
    'blocked evictions',
    '',
    'findings',
    '',
    set('raftclusters', 'db', 'status', { conditions: conditions('True', 'EvictionsBlocked') }),
  ],
  [
    'a policy that the operator cannot verify',
    'r',
    'findings',
    'RolloutsUnprotected',
    set('raftclusters', 'db', 'status', { conditions: conditions('False', 'RolloutsUnprotected') }),
  ],
  [
    'a bypass',
    'r',
    'findings',
    'Rollouts are not fully guarded. RolloutsUnprotected: Kubernetes is rolling out',
    set('raftclusters', 'db', 'status', {
      conditions: conditions('False', 'RolloutsUnprotected').map((each) => ({
        ...each,
        message: 'Kubernetes is rolling out',
      })),
    }),
  ],
  [
    'a suspension',
    'd',
    'unknown',
    'uspended',
    set('raftclusters', 'db', 'spec', { suspend: true }),
    set('raftclusters', 'db', 'status', { conditions: conditions('Unknown', 'Suspended') }),
  ],
  ['OnDelete', '', 'healthy', '', set('statefulsets', 'db', 'spec', { updateStrategy: { type: 'OnDelete' } })],
  [
    'OnDelete without the pod deletion guard',
    'rp',
    'healthy',
    'pod',
    set('statefulsets', 'db', 'spec', { updateStrategy: { type: 'OnDelete' } }),
    set('raftclusters', 'db', 'spec', { deletionGuard: { volumes: true, raftCluster: true } }),
  ],
  [
    'an older operator',
    'vp',
    'findings',
    'has not listed',
    set('raftclusters', 'db', 'status', { deletionGuard: undefined }),
  ],
  [
    'no PVCs',
    'v',
    'healthy',
    'no volumeClaimTemplates',
    set('statefulsets', 'db', 'spec', { volumeClaimTemplates: [] }),
    set('raftclusters', 'db', 'status', { deletionGuard: { persistentVolumeClaims: [], pods: ['db-0'] } }),
  ],
  [
    'PVCs that are deleted with the StatefulSet',
    '',
    'healthy',
    '',
    set('statefulsets', 'db', 'spec', { persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } }),
  ],
  [
    'an override on a PVC',
    'v',
    'findings',
    'kubectl annotate pvc data-db-0 -n demo raftcluster.dev/allow-deletion-`',
    set('persistentvolumeclaims', 'data-db-0', 'metadata', allowed),
  ],
  [
    'an override on the StatefulSet',
    'v',
    'findings',
    'annotate statefulset db -n demo',
    set('statefulsets', 'db', 'metadata', allowed),
  ],
  ['a retention policy that the status lacks', 'v', 'findings', 'whenScaled: Delete', deletesWhenScaled],
  [
    'a retention policy that the status shows',
    '',
    'healthy',
    '',
    deletesWhenScaled,
    set('raftclusters', 'db', 'status', {
      statefulSets: [
        { name: 'db', replicas: 3, voters: 3, liveVoters: 3, minSafeReplicas: 2, scaleDownDeletesPVCs: true },
      ],
    }),
  ],
  [
    'an unprotected RaftCluster',
    'c',
    'healthy',
    'disables every other guard',
    set('raftclusters', 'db', 'spec', { deletionGuard: { volumes: true, pods: true } }),
  ],
  ['an override on another PVC', '', 'healthy', '', set('persistentvolumeclaims', 'other', 'metadata', allowed)],
  [
    'an override on the namespace',
    'v',
    'findings',
    'namespace demo raftcluster',
    set('namespaces', 'demo', 'metadata', allowed),
  ],
  ['an override on a pod', 'p', 'findings', 'kubectl annotate pod db-0', set('pods', 'db-0', 'metadata', allowed)],
])('with %s, the gaps are "%s" and the verdict is %s', async (...[, gaps, expected, text, ...changes]) => {
  const { verdict, guards } = await run(changes);
  const found = guards.map(({ isGuarded }, index) => (isGuarded === true ? '' : 'sdrvpc'[index])).join('');
  expect([found, verdict]).toEqual([gaps, expected]);
  for (const { message, fix } of guards.filter(({ isGuarded }) => isGuarded !== true))
    expect(`${message} ${fix}`).toContain(text);
});

test('a missing permission makes an enabled guard unknown, and does not matter for a disabled one', async () => {
  expect((await run([], { forbidden: policies })).verdict).toBe('unknown');
  const { verdict, guards } = await run([disableAll], { forbidden: policies });
  expect(verdict).toBe('healthy');
  expect(guards[0]?.fix).toMatch(/config\/guard.*kubectl label.*kubectl patch/);
});

test('a disabled guard is marked off, with only the steps that are missing, each command on its own line', async () => {
  const { text } = await run([disableAll, remove(policies, 'raftcluster-rollout-guard')], { isText: true });
  expect(text.match(/^off +RaftCluster demo\/db, /gm)).toHaveLength(6);
  expect(text.match(/^ +kubectl (apply .*|label|patch)/gm)?.map((line) => line.trim())).toEqual([
    'kubectl patch',
    'kubectl patch',
    'kubectl apply -k config/rbac-disruption',
    'kubectl patch',
    'kubectl patch',
    'kubectl patch',
    'kubectl patch',
  ]);
  expect(text.split('\n').filter((line) => line.length > 80 && !/^ +kubectl /.test(line))).toEqual([]);
});

test('for all namespaces, the steps that enable a guard are left out, and policies are read once', async () => {
  const second: Change = ({ raftclusters = [] }) =>
    raftclusters.push({ ...raftclusters[0], metadata: metadataOf('db2') });
  const { text, requests } = await run([disableAll, second], { isText: true, flags: { allNamespaces: true } });
  expect(text.match(/^off /gm)).toHaveLength(12);
  expect(text.match(/kubectl .*/g)).toEqual(['kubectl raft check -n demo']);
  expect(requests.filter((request) => request === `${policies} raftcluster-rollout-guard`)).toHaveLength(1);
});
