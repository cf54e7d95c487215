import { describe, expect, test } from '@jest/globals';

import { drivers } from '../../../src/stores/drivers.ts';
import { httpResponse } from '../scripted-http.ts';
import { nodeOf, paths } from '../vault/recordings.ts';

const sealStatus = 'sys/seal-status';
const errors = (status: number, error: string) => httpResponse(status, { errors: [error] });
const active = {
  [paths.health]: httpResponse(200, { cluster_id: 'c', version: '2.0.1' }),
  [paths.leader]: httpResponse(200, {
    is_self: true,
    active_time: 't',
    raft_committed_index: 9,
    raft_applied_index: 9,
  }),
};

describe.each(['Vault', 'OpenBao'] as const)('%s', (store) => {
  const withoutRaft = { ...active, [paths.configuration]: errors(404, '1 error occurred:\n\t* unsupported path\n\n') };

  test.each([
    [
      { storage_type: 'consul' },
      { kind: 'notClustered', message: `${store} does not use Raft storage: its storage type is consul` },
    ],
    [
      { storage_type: 'file', removed_from_cluster: false },
      { failure: 'unsupported', message: expect.stringContaining('ha_storage') },
    ],
    [{ storage_type: 'raft' }, { failure: 'invalid' }],
    [{ storage_type: 'not\na name' }, { failure: 'invalid' }],
  ])('with the seal status %j, a failed read is %j', async (body, expected) => {
    const node = nodeOf({ ...withoutRaft, [sealStatus]: httpResponse(200, body) });
    expect(await drivers[store].read(node)).toMatchObject(expected);
    expect(node.http.sent.at(-1)?.headers).not.toHaveProperty('x-vault-token');
  });

  test('an internal error suggests the audit device', async () =>
    expect(
      await drivers[store].read(nodeOf({ ...active, [paths.configuration]: errors(500, 'internal error') })),
    ).toMatchObject({
      failure: 'unreachable',
      fact: { kind: 'AuditMayFail' },
      failsClients: true,
    }));
});

test.each([
  ['Vault', 403],
  ['OpenBao', 403],
  ['OpenBao', 307],
  ['Arc', 401],
] as const)('%s reports the missing token after HTTP %d without a token', async (store, status) => {
  const denied = errors(status, 'permission denied');
  const { token: _, ...node } = nodeOf({ ...active, [paths.configuration]: denied, '/apicluster': denied });
  expect(await drivers[store].read(node)).toMatchObject({
    failure: 'unauthorized',
    fact: { kind: 'TokenMissing' },
  });
});
