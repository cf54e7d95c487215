/** Runs `check` on a cluster with every guard, after some changes to its objects. */
import { readFileSync } from 'node:fs';
import { parseAllDocuments } from 'yaml';

import { check } from '../../../src/cli/commands/check.ts';
import type { CheckResult } from '../../../src/cli/check/result.ts';
import { withAllGuards } from '../../../src/cli/discover/guards.ts';
import { Forbidden } from '../../../src/cli/kube/api.ts';
import type { Permission } from '../../../src/cli/kube/api.ts';
import type { Session } from '../../../src/cli/kube/session.ts';
import { customResourceDefinition } from '../../../src/api/crd.ts';
import type { Resource } from '../../../src/kube/resource.ts';
import { metadataOf } from './fake-cluster.ts';
import { screen } from '../report/screen.ts';

interface Stored {
  kind?: string;
  metadata: { name: string; labels?: object; annotations?: object };
  spec?: object;
  status?: object;
}

type Objects = Record<string, Stored[]>;

const shipped = ['guard/policies', 'rbac-disruption/rollout-policy', 'deletion-guard/policies']
  .flatMap((file) => parseAllDocuments(readFileSync(new URL(`../../../config/${file}.yaml`, import.meta.url), 'utf8')))
  .map((document) => document.toJS() as Stored);

const plainSpec = { store: { type: 'Etcd' }, members: [{ statefulSet: 'db' }] };

export function conditions(status: string, reason: string) {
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
    raftclusters: [
      { metadata: metadataOf('db'), spec: withAllGuards({ metadata: {}, spec: plainSpec }, undefined).spec, status },
    ],
    namespaces: [{ metadata: { name: 'demo', labels: { 'raftcluster.dev/scale-down-guard': 'enabled' } } }],
    validatingadmissionpolicies: shipped.filter(({ kind }) => kind === 'ValidatingAdmissionPolicy'),
    validatingadmissionpolicybindings: shipped.filter(({ kind }) => kind === 'ValidatingAdmissionPolicyBinding'),
    poddisruptionbudgets: [{ metadata: metadataOf('raftcluster-db'), spec: { minAvailable: 2 } }],
    statefulsets: [{ metadata: metadataOf('db'), spec: { volumeClaimTemplates: [{}] } }],
    persistentvolumeclaims: [{ metadata: metadataOf('data-db-0') }, { metadata: metadataOf('other') }],
    pods: [{ metadata: metadataOf('db-0') }],
  });
}

export type Change = (objects: Objects) => void;

export const set =
  (plural: string, name: string, part: 'metadata' | 'spec' | 'status', fields: object): Change =>
  (objects) =>
    Object.assign(objects[plural]?.find(({ metadata }) => metadata.name === name)?.[part] ?? {}, fields);
export const remove =
  (plural: string, name?: string): Change =>
  (objects) =>
    (objects[plural] = (objects[plural] ?? []).filter(({ metadata }) => name !== undefined && metadata.name !== name));
export const disableAll = set('raftclusters', 'db', 'spec', {
  scaleDownGuard: 'Off',
  disruptionGuard: undefined,
  deletionGuard: undefined,
});

const allowsAll: (permission: Permission) => boolean = () => true;

export async function run(
  changes: readonly Change[],
  { forbidden = '', isText = false, flags = {}, allows = allowsAll } = {},
) {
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
    allows: async (permission: Permission) => allows(permission),
    list: async (resource: Resource) => read(resource),
    find: async (resource: Resource, { name }: { name: string }) =>
      read(resource, name).find(({ metadata }) => metadata.name === name),
  };
  const { terminal, written } = screen({ env: {} });
  const session = { api, terminal, namespace: 'demo', output: isText ? undefined : 'json' } as unknown as Session;
  const verdict = await check(session, flags);
  const items = isText
    ? []
    : (
        JSON.parse(written.out) as {
          items: (Omit<CheckResult, 'message' | 'fix'> & { message: string; fix?: string })[];
        }
      ).items;
  return { verdict, guards: items.slice(-6), text: written.out, requests };
}
