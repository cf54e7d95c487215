import { expect, test } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { parseAllDocuments } from 'yaml';

import { check } from '../../src/cli/commands/check.ts';
import type { CheckResult } from '../../src/cli/check/result.ts';
import { withAllGuards } from '../../src/cli/discover/guards.ts';
import { Forbidden } from '../../src/cli/kube/api.ts';
import type { Session } from '../../src/cli/kube/session.ts';
import { customResourceDefinition } from '../../src/api/crd.ts';
import type { Resource } from '../../src/kube/resource.ts';
import { metadataOf } from './fake-cluster.ts';
import { screen } from './screen.ts';

interface Stored {
  kind?: string;
  metadata: { name: string; labels?: object; annotations?: object };
  spec?: object;
  status?: object;
}

type Objects = Record<string, Stored[]>;

const shipped = ['guard/policies', 'rbac-disruption/rollout-policy', 'deletion-guard/policies']
  .flatMap((file) => parseAllDocuments(readFileSync(new URL(`../../config/${file}.yaml`, import.meta.url), 'utf8')))
  .map((document) => document.toJS() as Stored);

const plainSpec = { store: { type: 'Etcd' }, members: [{ statefulSet: 'db' }] };

function conditions(status: string, reason: string) {
  const rest = { message: 'As reported.', observedGeneration: 1, lastTransitionTime: '2027-01-31T12:00:00Z' };
  return [
    { type: 'Ready', status: 'True', reason: 'Healthy', ...rest },
    { type: 'DisruptionGuarded', status, reason, ...rest },
  ];
}

/** A cluster in which every guard works. */
function protectedCluster(): Objects {
  const status = {
    observedGeneration: 1,
    conditions: conditions('True', 'EvictionsAllowed'),
    disruptionGuard: {
      podDisruptionBudget: 'raftcluster-db',
      minAvailable: 2,
      evictionsAllowed: 1,
      heldPods: ['db-0'],
    },
    deletionGuard: { persistentVolumeClaims: ['data-db-0'], pods: ['db-0'] },
  };
  const template = { spec: { containers: [{ args: ['--leader-elect=false'] }] } };
  return structuredClone({
    customresourcedefinitions: [customResourceDefinition()],
    deployments: [{ metadata: metadataOf('operator'), spec: { template }, status: { availableReplicas: 1 } }],
    raftclusters: [{ metadata: metadataOf('db'), spec: withAllGuards(plainSpec), status }],
    namespaces: [{ metadata: { name: 'demo', labels: { 'raftcluster.dev/scale-down-guard': 'enabled' } } }],
    validatingadmissionpolicies: shipped.filter(({ kind }) => kind === 'ValidatingAdmissionPolicy'),
    validatingadmissionpolicybindings: shipped.filter(({ kind }) => kind === 'ValidatingAdmissionPolicyBinding'),
    poddisruptionbudgets: [{ metadata: metadataOf('raftcluster-db'), spec: { minAvailable: 2 } }],
    statefulsets: [{ metadata: metadataOf('db'), spec: { volumeClaimTemplates: [{}] } }],
    persistentvolumeclaims: [{ metadata: metadataOf('data-db-0') }, { metadata: metadataOf('other') }],
    pods: [{ metadata: metadataOf('db-0') }],
  });
}

type Change = (objects: Objects) => void;

const set =
  (plural: string, name: string, part: 'metadata' | 'spec' | 'status', fields: object): Change =>
  (objects) =>
    Object.assign(objects[plural]?.find(({ metadata }) => metadata.name === name)?.[part] ?? {}, fields);
const remove =
  (plural: string, name?: string): Change =>
  (objects) =>
    (objects[plural] = (objects[plural] ?? []).filter(({ metadata }) => name !== undefined && metadata.name !== name));
const disableAll = set('raftclusters', 'db', 'spec', {
  scaleDownGuard: 'Off',
  disruptionGuard: undefined,
  deletionGuard: undefined,
});

async function run(changes: readonly Change[], { forbidden = '', isText = false, flags = {} } = {}) {
  const objects = protectedCluster();
  for (const change of changes) change(objects);
  const requests: string[] = [];
  const read = (resource: Resource, name = '') => {
    requests.push(`${resource.plural} ${name}`);
    if (resource.plural === forbidden) throw new Forbidden({ verb: 'get', resource });
    return objects[resource.plural] ?? [];
  };
  const api = {
    version: async () => 'v1.34.0',
    allows: async () => true,
    list: async (resource: Resource) => read(resource),
    find: async (resource: Resource, { name }: { name: string }) =>
      read(resource, name).find(({ metadata }) => metadata.name === name),
  };
  const { terminal, written } = screen({ env: {} });
  const session = { api, terminal, namespace: 'demo', output: isText ? undefined : 'json' } as unknown as Session;
  const verdict = await check(session, flags);
  const items = isText ? [] : (JSON.parse(written.out) as { items: CheckResult[] }).items;
  return { verdict, guards: items.slice(-5), text: written.out, requests };
}

const [policies, bindings] = ['validatingadmissionpolicies', 'validatingadmissionpolicybindings'];
const allowed = { annotations: { 'raftcluster.dev/allow-deletion': 'true' } };
const elsewhere = { namespaceSelector: { matchLabels: { team: 'a' } } };

/** `gaps` has a letter for each guard that must report one: scale-downs, drains, rollouts, volumes and pods. */
test.each<[what: string, gaps: string, verdict: string, text: string, ...changes: Change[]]>([
  ['nothing', '', 'healthy', ''],
  ['no policies', 'srvp', 'findings', 'kubectl apply -k config/', remove(policies)],
  ['no bindings', 'srvp', 'findings', 'kubectl apply -k config/', remove(bindings)],
  [
    'no policy for namespaces',
    'v',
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
  ['every guard off', 'sdrvp', 'healthy', 'kubectl patch raft db -n demo', disableAll],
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
    'dr',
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
    set('raftclusters', 'db', 'spec', { deletionGuard: { volumes: true } }),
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
    'v',
    'healthy',
    'Retain',
    set('statefulsets', 'db', 'spec', { persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } }),
  ],
  [
    'an override on a PVC',
    'v',
    'findings',
    'kubectl annotate pvc data-db-0 -n demo raftcluster.dev/allow-deletion-`',
    set('persistentvolumeclaims', 'data-db-0', 'metadata', allowed),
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
  const found = guards.map(({ isGuarded }, index) => (isGuarded === true ? '' : 'sdrvp'[index])).join('');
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
  expect(text.match(/^off +RaftCluster demo\/db, /gm)).toHaveLength(5);
  expect(text.match(/^ +kubectl (apply .*|label|patch)/gm)?.map((line) => line.trim())).toEqual([
    'kubectl patch',
    'kubectl patch',
    'kubectl apply -k config/rbac-disruption',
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
  expect(text.match(/^off /gm)).toHaveLength(10);
  expect(text.match(/kubectl .*/g)).toEqual(['kubectl raft check -n NAMESPACE']);
  expect(requests.filter((request) => request === `${policies} raftcluster-rollout-guard`)).toHaveLength(1);
});
