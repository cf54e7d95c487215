import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { fileURLToPath } from 'node:url';

import { startBed } from '../testbed/bed.ts';
import type { Bed } from '../testbed/bed.ts';
import { established } from '../testbed/established.ts';
import { expectKubernetesVersion } from './harness/run/kubernetes-version.ts';
import { checkConfig, checkNamespacedPermissions } from './manifests/check-config.ts';
import { checkPodSecurity } from './manifests/check-pod-security.ts';
import { checkAccepted, checkName, checkRefused, checkUnknownFields } from './manifests/check-specs.ts';
import { checkStatus } from './manifests/check-status.ts';
import { checkTyped } from './manifests/check-typed.ts';
import { checkStoreIsImmutable, checkUpdates } from './manifests/check-updates.ts';
import type { Kubectl } from './manifests/kubectl.ts';

const namespace = 'manifests';

let bed: Bed;

beforeAll(async () => {
  bed = await startBed();
  await expectKubernetesVersion(bed);
  await bed.namespace(namespace);
  await bed.kubectl(['apply', '-k', fileURLToPath(new URL('../../crds', import.meta.url))]);
  await established(bed, 'raftclusters.raftcluster.dev');
}, 900_000);

afterAll(() => bed.stop());

/** Kubernetes 1.31 words the error for `maxLength` differently. */
const kubectl: Kubectl = async (args, options) => {
  const result = await bed.kubectl(args, options);
  return { ...result, stderr: result.stderr.replaceAll('may not be longer than', 'may not be more than') };
};

test.each<[string, (kubectl: Kubectl, namespace: string) => Promise<string[]>]>([
  ['rejects invalid specs with a message that names the field and the fix', checkRefused],
  ['rejects common typos, and accepts equivalent forms', checkTyped],
  ['rejects a name that is too long for a label value', checkName],
  ['stores valid specs with their defaults', checkAccepted],
  ['treats unknown fields as kubectl users expect', checkUnknownFields],
  ['accepts updates of every field except the store', checkUpdates],
  ['rejects a change of the store', checkStoreIsImmutable],
  ['enforces the bounds, resourceVersion and UID of a status update', checkStatus],
  ['accepts everything in config/ without a warning', checkConfig],
  ['grants the same permissions for config/namespaced as for config/rbac', checkNamespacedPermissions],
  ['admits the operator’s pods under the restricted Pod Security level', checkPodSecurity],
])(
  'the API server %s',
  async (_, check) => {
    expect(await check(kubectl, namespace)).toEqual([]);
  },
  600_000,
);
