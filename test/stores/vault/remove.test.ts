import { describe, expect, test } from '@jest/globals';
import { createVaultDriver } from '../../../src/stores/vault/driver.ts';
import { nodeOf, paths, versions } from './recordings.ts';

const driver = createVaultDriver();
const id = '3baa24fb-7925-6576-47d0-ef74b9f83a1c';

describe.each(versions)('Vault %s', (_, recorded) => {
  test('a removal names the ID, and is never forwarded', async () => {
    const node = nodeOf({ [paths.remove]: recorded.of('remove-dead, response') });
    expect(await driver.remove(node, id, () => true)).toEqual({ kind: 'removed' });
    const headers = { 'x-vault-no-request-forwarding': 'true', 'x-vault-token': node.token };
    expect(node.http.sent).toMatchObject([{ method: 'POST', body: JSON.stringify({ server_id: id }), headers }]);
  });

  // `removed` is only what Vault says. The record closes on a committed configuration.
  test.each([
    ['remove-unknown-and-bad-input, unknown', 'removed'],
    ['remove-unknown-and-bad-input, pod name for a made-up id', 'removed'],
    ['no-quorum-removal-at-once, second', 'removed'],
    ['active-frozen, removeUnknown', 'removed'],
    ['remove-unknown-and-bad-input, misspelt', 'rejected'],
    ['votes-first-down-to-one, last', 'rejected'],
    ['rate-limit, limited 1 sys/leader', 'rejected'],
    ['remove-unknown-and-bad-input, standby, not forwarded', 'notLeader'],
    ['no-quorum-standby-alone, remove', 'notLeader'],
    ['no-quorum-removal-at-once, late', 'notLeader'],
    ['no-quorum-removal-at-once, first', 'unknown'],
    ['remove-live-while-one-of-3-dead, response', 'unknown'],
    ['removal-rolled-back-node-stays-out, response', 'unknown'],
    ['token-life, revoked', 'unauthorized'],
    ['token-life, renew without default policy', 'forbidden'],
  ])('the response of "%s" is %s', async (name, kind) =>
    expect(await driver.remove(nodeOf({ [paths.remove]: recorded.of(name) }), id, () => true)).toMatchObject({ kind }),
  );

  test.each([
    ['token-life, capabilities', 'allowed'],
    ['token-life, revoked', 'unauthorized'],
  ])('the capabilities of "%s" are %s', async (name, kind) =>
    expect(await driver.mayRemove(nodeOf({ 'sys/capabilities-self': recorded.of(name) }))).toEqual({ kind }),
  );
});
