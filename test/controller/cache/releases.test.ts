import { expect, test } from '@jest/globals';

import { projectSet } from '../../../src/controller/cache/projections.ts';
import type * as k8s from '../../../src/kube/models.ts';
import { statefulSet } from '../fakes/objects.ts';

/** A managedFields entry as the API server writes it. With `size`, it owns `spec.replicas`. */
function entry(manager: string, minute: number, { size = true, operation = 'Update', subresource = '' } = {}) {
  return {
    manager,
    operation,
    apiVersion: 'apps/v1',
    time: `2027-01-31T12:0${minute}:00Z`,
    fieldsType: 'FieldsV1',
    fieldsV1: { 'f:spec': { 'f:template': {}, ...(size && { 'f:replicas': {} }) } },
    ...(subresource !== '' && { subresource }),
  };
}

const scale = { subresource: 'scale' };
const status = { subresource: 'status', size: false };

const releaseOf = (...managedFields: readonly unknown[]) => {
  const { metadata, ...rest } = statefulSet();
  const { release } = projectSet({ ...rest, metadata: { ...metadata, managedFields } as k8s.StoredMetadata });
  return release && `${release.manager} at ${release.at.slice(14, 16)}${release.isOfSize ? ', of its size' : ''}`;
};

test.each([
  ['Helm 3', entry('helm', 1)],
  ['Helm 4, Flux', entry('helm', 1, { operation: 'Apply' })],
  ['kubectl apply', entry('kubectl-client-side-apply', 1)],
  ['kubectl apply --server-side', entry('kubectl', 1, { operation: 'Apply' })],
  ['an autoscaler', entry('kube-controller-manager', 1, scale)],
])('%s counts as setting replicas repeatedly', (_, given) => {
  expect(releaseOf(given, entry('kube-controller-manager', 2, status))).toBe(`${given.manager} at 01, of its size`);
});

test.each([
  ['kubectl scale', entry('kubectl', 1, scale)],
  ['kubectl edit', entry('kubectl-edit', 1)],
  ['the operator', entry('raftcluster-operator', 1, scale)],
  ['another tool, by the scale subresource', entry('k9s', 1, scale)],
  ['a manager without a timestamp', { ...entry('helm', 1), time: undefined }],
])('%s counts as a one-off change', (_, given) => {
  expect(releaseOf(given)).toBeUndefined();
});

test('the manager that owns replicas takes precedence over the last writer', () => {
  expect(releaseOf(entry('helm', 1), entry('reloader', 2, { size: false }))).toBe('helm at 01, of its size');
  expect(releaseOf(entry('helm', 1, { size: false }), entry('reloader', 2, { size: false }))).toBe('reloader at 02');
});

test('a StatefulSet without managed fields has no release', () => {
  expect(projectSet(statefulSet()).release).toBeUndefined();
});
