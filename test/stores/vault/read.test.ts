import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { View } from '../../../src/membership/model/evidence.ts';
import { HttpError } from '../../../src/ports/http.ts';
import type { AdminNode } from '../../../src/stores/common/driver.ts';
import { createVaultDriver } from '../../../src/stores/vault/driver.ts';
import { advised } from '../advised.ts';
import { httpResponse } from '../scripted-http.ts';
import { nodeOf, paths, type Script, versions } from './recordings.ts';

const driver = createVaultDriver();
const uuid = expect.stringMatching(/^[0-9a-f-]{36}$/);

async function viewOf(script: Script, more: Partial<AdminNode> = {}, withLiveness = false): Promise<View> {
  const result = await driver.read(nodeOf(script, more), withLiveness);
  if (result.kind !== 'view') throw new Error(result.message);
  return result.view;
}

describe.each(versions)('Vault %s', (version, recorded) => {
  describe('the active node', () => {
    test('is confirmed by a write after its configuration, and names members by their addresses', async () => {
      const node = nodeOf(recorded.active());
      const result = await driver.read(node);
      const { health, leader, configuration, renew } = paths;
      expect(node.http.paths).toEqual([health, leader, configuration, renew, leader].map((path) => `/v1/${path}`));
      expect(node.http.sent.every(({ headers }) => headers?.['x-vault-no-request-forwarding'] === 'true')).toBe(true);
      const members = [0, 1, 2].map((n) => ({ id: uuid, name: `vault-${n}`, suffrage: 'Voter' }));
      const view = { role: 'Leader', name: 'vault-0', confirmed: true, term: 0n, lastLogIndex: null, version };
      expect(result).toMatchObject({ view: { ...view, configuration: members } });
    });

    test.each([
      ['is cut off', 'active-cut-off, roundAtOldLeader/'],
      ['shows a removal that is not committed', 'no-quorum-removal-at-once, round/'],
    ])('is not confirmed if it %s', async (_, round) =>
      expect(await viewOf(recorded.active(round))).toMatchObject({
        role: 'Leader',
        confirmed: false,
        leaderContact: null,
      }),
    );

    test('is not confirmed if it thaws beside its successor', async () => {
      const script = { ...recorded.active(), [paths.renew]: recorded.of('active-frozen, renewal') };
      expect(await viewOf(script)).toMatchObject({ confirmed: false });
    });

    test.each([
      ['was elected again', { is_self: true, active_time: '2030-01-01T00:00:00Z' }],
      ['has stepped down', { is_self: false, active_time: '0001-01-01T00:00:00Z' }],
    ])('is not confirmed if it %s since it showed its configuration', async (_, after) => {
      const indexes = { raft_committed_index: 900, raft_applied_index: 900 };
      const leader = [recorded.of('round-with-one-write, leaderBefore'), httpResponse(200, { ...after, ...indexes })];
      expect(await viewOf({ ...recorded.active(), [paths.leader]: leader })).toMatchObject({ confirmed: false });
    });

    test('is confirmed as the only voter', async () =>
      expect(await viewOf(recorded.active('votes-first-down-to-one, round/'))).toMatchObject({ confirmed: true }));
  });

  describe('a standby', () => {
    test('shows its own indexes, and nothing of a forwarded configuration', async () => {
      const node = nodeOf(recorded.standby());
      expect(await driver.read(node)).toMatchObject({
        view: {
          role: 'Follower',
          leaderName: 'vault-0',
          configuration: [],
          configurationInferred: true,
          confirmed: false,
        },
      });
      const withToken = node.http.sent.filter(({ headers }) => headers?.['x-vault-token'] !== undefined);
      const forwarded = node.http.sent.filter(({ headers }) => !headers?.['x-vault-no-request-forwarding']);
      expect(forwarded).toEqual(withToken);
      expect(forwarded.map(({ path }) => path.slice(4))).toEqual([paths.configuration, paths.haStatus, paths.renew]);
    });

    test('has contact only if its own log grows, although a forwarded write succeeds while Raft is cut', async () => {
      const round = 'standby-raft-cut-forwarding-works, roundLater/';
      const renewal = { [paths.renew]: recorded.of('standby-raft-cut-forwarding-works, renewalThroughIt') };
      expect(await viewOf({ ...recorded.standby(round, 4), ...renewal })).toMatchObject({ leaderContact: null });
      expect(await viewOf({ ...recorded.standby(round, 1), ...renewal })).toMatchObject({ leaderContact: 0 });
    });

    test('has no contact if the write fails, even with the indexes of the leader', async () => {
      const renewal = { [paths.renew]: recorded.of('standby-forwarding-cut-raft-works, renewalThroughIt') };
      expect(await viewOf({ ...recorded.standby(), ...renewal })).toMatchObject({ leaderContact: null });
    });

    test('reports as committed what it has applied, not the end of its log', async () => {
      const script = { ...recorded.standby(), [paths.leader]: recorded.of('active-cut-off, oldLeader/leader') };
      const { commitIndex, lastLogIndex } = await viewOf(script);
      expect(commitIndex).toBeLessThan(lastLogIndex ?? 0n);
    });

    test('knows its leader behind a listener that redacts addresses and the version', async () => {
      const view = await viewOf({
        ...recorded.standby(),
        [paths.health]: recorded.of('redacting-listener, 1 sys/health '),
        [paths.leader]: recorded.of('redacting-listener, 1 sys/leader '),
      });
      expect([view.leaderName, view.version]).toEqual(['vault-0', undefined]);
    });
  });

  describe('the member of a standby', () => {
    const sharedAddress = (...hostnames: string[]) =>
      httpResponse(200, {
        nodes: hostnames.map((hostname, n) => ({
          hostname,
          api_address: 'https://10.0.0.7:8200',
          cluster_address: `https://vault-${n}.vault-internal:8201`,
        })),
      });

    test('is the one that advertises the pod’s IP, whatever the pod is called', async () =>
      expect(await viewOf(recorded.standby(), { origin: `http://${recorded.ipOf(2)}:8200` })).toMatchObject({
        memberId: uuid,
        name: 'vault-2',
      }));

    test('is the one with the pod’s hostname if all share an api_addr', async () => {
      const script = { ...recorded.standby(), [paths.haStatus]: sharedAddress('vault-0', 'vault-1', 'vault-2') };
      expect(await viewOf(script)).toMatchObject({ name: 'vault-1' });
    });

    test('is the one in its own response header, without sys/ha-status', async () => {
      const health = recorded.of('healthy-id-header-and-open-metrics, standby sys/health');
      const script = { ...recorded.standby(), [paths.health]: health, [paths.haStatus]: new Error('not needed') };
      const { memberId } = await viewOf(script, { pod: 'other' });
      expect(memberId).toBe(health.headers['x-vault-raft-node-id']);
    });

    test.each([
      ['several match', sharedAddress('vault-0', 'vault-1', 'vault-1'), 'invalid'],
      ['none matches', sharedAddress('node-a', 'node-b'), 'unreachable'],
      ['its address is not listed', sharedAddress('a', 'b', 'c', 'vault-1'), 'unreachable'],
    ])('is not guessed if %s', async (_, haStatus, failure) =>
      expect(advised(await driver.read(nodeOf({ ...recorded.standby(), [paths.haStatus]: haStatus })))).toMatchObject({
        failure,
        message: expect.stringContaining('enable_response_header_raft_node_id = true'),
      }),
    );
  });

  describe('with IP addresses', () => {
    const ids = ['0f51b78d-de90-b7a2-6031-c1464fe4924a', 'a4441652-6c0d-e1f2-fdb8-b3e48bd872a6', 'vault-2'];
    const servers = ids.map((node_id, n) => ({
      node_id,
      address: `10.0.0.${6 + n}:8201`,
      leader: n === 0,
      voter: true,
    }));
    const configuration = { [paths.configuration]: httpResponse(200, { data: { config: { servers } } }) };
    const standbyAt = (ip: string): Script => {
      const own = { hostname: 'vault-1', api_address: `http://${ip}:8200`, cluster_address: `https://${ip}:8201` };
      return { ...recorded.standby(), ...configuration, [paths.haStatus]: httpResponse(200, { nodes: [own] }) };
    };

    test('a member is anonymous unless its ID was chosen', async () => {
      const view = await viewOf({ ...recorded.active(), ...configuration });
      expect(view).toMatchObject({ name: ids[0], isAnonymous: true });
      expect(view.configuration.map(({ isAnonymous }) => isAnonymous)).toEqual([true, true, undefined]);
      expect(await viewOf(standbyAt('10.0.0.7'))).toMatchObject({ memberId: ids[1], isAnonymous: true });
    });

    test('a standby on a new address is not matched to a member', async () =>
      expect(await driver.read(nodeOf(standbyAt('10.0.0.99')))).toMatchObject({
        failure: 'unreachable',
        message: expect.stringContaining('If its IP address has changed'),
      }));
  });

  describe('a sign of life', () => {
    const recordsOf = async (name: string) => {
      const script = { ...recorded.active(), [paths.autopilot]: recorded.of(name) };
      return [...(await viewOf(script, {}, true)).records.values()].filter((record) => 'silentFor' in record);
    };

    test('is missing for dead members', async () => {
      const silent = (await recordsOf('two-of-five-killed, autopilot')).filter(({ silentFor }) => silentFor > 10_000);
      expect(silent).toHaveLength(2);
    });

    test('is only presumed under a new leader, which resets every last contact', async () => {
      const records = await recordsOf('step-down, autopilotAtOnce');
      expect(records.filter(({ silentFor }) => silentFor > 10_000)).toEqual([]);
      expect(records.filter(({ silentFor, isPresumed }) => isPresumed && silentFor > 0)).not.toEqual([]);
    });

    test('is presumed for members that autopilot does not list yet', async () => {
      const script = { ...recorded.active(), [paths.autopilot]: httpResponse(200, { data: { servers: {} } }) };
      const { records, configuration } = await viewOf(script, {}, true);
      expect([...records.values()]).toEqual(configuration.slice(1).map(() => ({ silentFor: 0, isPresumed: true })));
    });

    test('is unknown only if autopilot is disabled: any other failure fails the read', async () => {
      const read = (response: Script[string]) =>
        driver.read(nodeOf({ ...recorded.active(), [paths.autopilot]: response }), true);
      expect(await read(httpResponse(404, { errors: [] }))).toMatchObject({ view: { records: new Map() } });
      expect(await read(recorded.of('token-life, renew without default policy'))).toMatchObject({
        failure: 'forbidden',
      });
      expect(await read(new HttpError('timeout', 'late'))).toMatchObject({ failure: 'timeout' });
    });
  });

  test.each([
    ['it is sealed', paths.health, 'sealed, health', 'sealed', /^Vault is sealed$/],
    [
      'the node that it forwards to is sealed',
      paths.configuration,
      'sealed, configuration',
      'unreachable',
      /^HTTP 503/,
    ],
    ['it was removed while it ran', paths.health, 'remove-live-standby, own/health', 'removed', /cannot be unsealed/],
    ['it returns under the same leader', paths.health, 'removed-returns-same-leader, own/health', 'removed', /removed/],
    ['it returns under another leader', paths.health, 'removed-returns-old-data, own/health', 'leaderless', /no conn/],
    [
      'its removal was rolled back',
      paths.health,
      'removal-rolled-back-node-stays-out, own/health',
      'removed',
      /removed/,
    ],
    ['it still names a dead leader', paths.health, 'no-quorum-standby-alone, own/health', 'leaderless', /no conn/],
    [
      'its leader has just died',
      paths.configuration,
      'no-quorum-standby-alone, configuration',
      'leaderless',
      /no conn/,
    ],
    ['it has stepped down alone', paths.configuration, 'no-quorum-removal-at-once, late', 'leaderless', /no conn/],
    ['only forwarding is cut', paths.health, 'standby-forwarding-cut-raft-works, own/health', 'leaderless', /no conn/],
    ['it has just thawed', paths.health, 'standby-frozen, firstAfterThaw/health', 'leaderless', /no conn/],
    ['a quota limits sys/leader', paths.leader, 'rate-limit, limited 1 sys/leader', 'unreachable', /Raise the rate/],
    ['a quota limits its health', paths.health, 'rate-limit, limited 1 sys/leader', 'unreachable', /Raise the rate/],
    ['there is no token', paths.configuration, 'token-life, no token', 'unauthorized', /permission denied/],
    ['the token has expired', paths.renew, 'token-life, max 8, after 10 s', 'unauthorized', /invalid token/],
    ['the token was revoked', paths.renew, 'token-life, revoked', 'unauthorized', /invalid token/],
    ['its role was deleted', paths.renew, 'token-life, role deleted', 'unauthorized', /does not exist/],
    ['a policy is missing', paths.renew, 'token-life, renew without default policy', 'forbidden', /stores\/vault\.md/],
    ['it is a batch token', paths.renew, 'token-life, renew batch', 'forbidden', /Use a renewable token/],
    ['it is the root token', paths.renew, 'token-life, root token', 'forbidden', /Use a renewable token/],
  ])('a node gives no view if %s', async (_, path, name, failure, message) =>
    expect(advised(await driver.read(nodeOf({ ...recorded.standby(), [path]: recorded.of(name) })))).toMatchObject({
      kind: 'failed',
      failure,
      message: expect.stringMatching(message),
    }),
  );

  test('an empty node is not clustered', async () => {
    const script = { [paths.health]: recorded.of('removed-returns-empty, withoutRetryJoin/health') };
    expect(await driver.read(nodeOf(script))).toEqual({
      kind: 'notClustered',
      message: 'Vault is not initialized',
      isEmpty: true,
    });
  });

  test.each([
    ['hangs after it removed itself', paths.health, new HttpError('timeout', 'late'), 'timeout'],
    ['is a DR secondary', paths.health, httpResponse(472, {}), 'unsupported'],
    ['is a performance standby', paths.health, httpResponse(473, {}), 'unsupported'],
    ['marks no active node', paths.configuration, listing(false, false), 'invalid'],
    ['marks two active nodes', paths.configuration, listing(true, true), 'invalid'],
  ])('a node gives no view if it %s', async (_, path, response, failure) =>
    expect(await driver.read(nodeOf({ ...recorded.active(), [path]: response }))).toMatchObject({ failure }),
  );

  test('no response in place of the write confirms a node or reveals the token', () => {
    const status = fc.integer({ min: 300, max: 599 });
    const body = fc.oneof(fc.jsonValue(), fc.constant({ errors: ['bad token hvs.secret'] }));
    const property = fc.property(status, body, async (code, content) => {
      const result = await driver.read(nodeOf({ ...recorded.active(), [paths.renew]: httpResponse(code, content) }));
      expect(result.kind === 'view' ? result.view.confirmed : result.message.includes('hvs.secret')).toBe(false);
    });
    return fc.assert(property, { seed: 1, numRuns: 100 });
  });
});

function listing(...marks: boolean[]) {
  const servers = marks.map((leader, n) => ({ node_id: `id-${n}`, address: `vault-${n}:8201`, leader, voter: true }));
  return httpResponse(200, { data: { config: { servers } } });
}
