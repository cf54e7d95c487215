import { expect, test } from '@jest/globals';

import { allowDeletionKey } from '../../../src/api/deletion-guard.ts';
import { Forbidden } from '../../../src/cli/kube/api.ts';
import type { Api } from '../../../src/cli/kube/api.ts';
import { deleteGuarded } from '../../../src/cli/operation/guarded-deletion.ts';
import { pods } from '../../../src/kube/resource.ts';

const polled = { namespace: 'db', name: 'db-0', uid: 'uid', resourceVersion: '1' };

/** An API server with one pod, under the deletion guard. */
class Server {
  version = 1;
  annotations: Readonly<Record<string, string | null>> = {};
  isDeleted = false;
  denial = `annotate it with ${allowDeletionKey}=true`;
  afterPatch = (): unknown => undefined;

  async patch(
    _: unknown,
    __: unknown,
    { metadata }: { metadata: { resourceVersion?: string; annotations: Server['annotations'] } },
  ) {
    this.#require(metadata);
    this.annotations = metadata.annotations;
    this.version++;
    const stored = this.#pod;
    this.afterPatch();
    return stored;
  }

  async delete(_: unknown, key: { resourceVersion?: string }) {
    if (this.annotations[allowDeletionKey] !== 'true')
      throw new Forbidden({ verb: 'delete', resource: pods }, this.denial);
    this.#require(key);
    this.isDeleted = true;
  }

  async run() {
    return deleteGuarded(this as unknown as Api, 'pod', polled);
  }

  get #pod() {
    return { metadata: { ...polled, resourceVersion: `${this.version}`, annotations: this.annotations } };
  }

  #require({ resourceVersion = `${this.version}` }): void {
    if (resourceVersion !== `${this.version}`) throw new Error('conflict');
  }
}

test.each([
  ['names the annotation', `annotate it with ${allowDeletionKey}=true`],
  ['is cut before that', "ValidatingAdmissionPolicy 'raftcluster-deletion-guard-pvcs' denied request: PVC data-db-0"],
])('overrides the deletion guard, whose denial %s', async (_, denial) => {
  const server = new Server();
  server.denial = denial;
  await server.run();
  expect(server.isDeleted).toBe(true);
});

test.each<[string, (server: Server) => unknown, string]>([
  ['changed after the poll', (server) => server.version++, 'conflict'],
  ['changed after the override', (server) => (server.afterPatch = () => server.version++), 'conflict'],
  ['another policy protects', (server) => (server.denial = 'change freeze'), 'change freeze'],
])('a pod that %s stays, without an override', async (_, arrange, message) => {
  const server = new Server();
  arrange(server);
  await expect(server.run()).rejects.toThrow(message);
  expect([server.isDeleted, server.annotations[allowDeletionKey] ?? null]).toEqual([false, null]);
});

test('names the command that removes an override which may be left', async () => {
  const server = new Server();
  server.afterPatch = () => {
    server.version++;
    server.patch = async () => Promise.reject(new Error('timeout'));
  };
  await expect(server.run()).rejects.toThrow(`kubectl annotate pod db-0 -n db ${allowDeletionKey}-`);
});
