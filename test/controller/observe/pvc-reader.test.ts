import { expect, test } from '@jest/globals';

import { readPvcs } from '../../../src/controller/observe/pvc-reader.ts';
import type { KubeClient } from '../../../src/kube/kube-client.ts';
import { KubeError } from '../../../src/kube/kube-error.ts';

const created = '2027-01-31T12:00:00Z';

const get: KubeClient['get'] = async (_, { name }) => {
  if (name === 'notFound' || name === 'forbidden') throw new KubeError(name, name);
  if (name === 'defect') throw new TypeError('a defect');
  return {
    metadata: { name, uid: name, resourceVersion: '1', ...(name === 'there' && { creationTimestamp: created }) },
  };
};
const read = async (...names: readonly string[]) => readPvcs({ get }, 'db', names, new AbortController().signal);

test('only a 404 counts as absent, and a PVC that cannot be dated is unreadable', async () => {
  expect(Object.fromEntries(await read('there', 'notFound', 'forbidden', 'undated'))).toEqual({
    there: { createdAt: Date.parse(created) },
    notFound: 'absent',
    forbidden: 'unreadable',
    undated: 'unreadable',
  });
});

test('a PVC that is being deleted is marked', async () => {
  const metadata = {
    name: 'a',
    uid: 'a',
    resourceVersion: '1',
    creationTimestamp: created,
    deletionTimestamp: created,
  };
  const found = await readPvcs({ get: async () => ({ metadata }) }, 'db', ['a'], new AbortController().signal);
  expect(found.get('a')).toEqual({ createdAt: Date.parse(created), isDeleting: true });
});

test('an error that is not from the API server is not hidden', async () => {
  await expect(read('defect')).rejects.toThrow('a defect');
});
