import { describe, expect, test } from '@jest/globals';

import { KubeError } from '../../../src/kube/kube-error.ts';
import { failed } from '../../../src/stores/common/errors.ts';
import { leaksIn } from '../../e2e/harness/invariants/leaks.ts';
import { pod } from '../fakes/objects.ts';
import type { World } from '../fakes/world.ts';
import {
  editSpec,
  loginWorld,
  minutes,
  readWithToken,
  ready,
  readyReasons,
  requestReconcile,
  running,
  tokenRequests,
} from './login-world.ts';

const healthy = { status: 'True', reason: 'Healthy' };
const noQuorum = failed('unreachable', 'leadership lost');

function failTokenRequests(world: World, error: KubeError, failing = 'serviceaccounts/token'): void {
  world.kube.before = ({ resource }) => {
    if (resource === failing) throw error;
  };
}

describe('token recipients', () => {
  test('only the active pod gets the JWT, which lasts ten minutes and names the RaftCluster', async () => {
    const world = loginWorld();
    world.login.active = ['arc-3'];
    await world.reconcile();
    expect(ready(world)).toMatchObject(healthy);
    expect(world.login.attempts).toMatchObject([{ pod: 'arc-3', role: 'operator', mountPath: 'kubernetes' }]);
    expect(JSON.parse(Buffer.from(world.login.attempts[0]?.jwt ?? '', 'base64url').toString())).toEqual({
      namespace: 'store',
      name: 'login',
      audiences: ['raftcluster.dev/store/arc'],
      expirationSeconds: 600,
    });
    expect([...world.store.tokens]).toEqual(['store-token-1']);
  });

  test('a pod that no listed StatefulSet controls gets nothing, even if it is active', async () => {
    const world = loginWorld();
    world.apply(pod('arc-0', { owned: false }));
    await world.reconcile();
    expect([tokenRequests(world), world.login.attempts]).toEqual([0, []]);
  });

  test('no token is requested for the operator’s own ServiceAccount', async () => {
    const world = loginWorld();
    world.kube.username = 'system:serviceaccount:store:login';
    await world.reconcile();
    expect(ready(world)).toMatchObject({ reason: 'AdminUnauthorized' });
    expect(ready(world)?.message).toContain("ServiceAccount login is the operator's own");
    expect(tokenRequests(world)).toBe(0);
  });

  test('no token is requested while the operator cannot determine its own identity', async () => {
    const world = loginWorld();
    failTokenRequests(world, new KubeError('forbidden', 'POST selfsubjectreviews: 403'), 'selfsubjectreviews');
    await world.reconcile();
    expect(ready(world)?.message).toContain('POST selfsubjectreviews: 403');
    expect(tokenRequests(world)).toBe(0);
  });

  test('a token is kept when the spec changes, unless it could then be sent elsewhere', async () => {
    const world = loginWorld();
    await world.reconcile();
    editSpec(world, { removal: { delay: '30s' } });
    await world.reconcile();
    expect(world.login.attempts).toHaveLength(1);
    world.store.tokens.clear();
    editSpec(world, { members: [{ statefulSet: 'arc' }, { statefulSet: 'other' }] });
    await world.reconcile();
    editSpec(world, { admin: { scheme: 'HTTPS' } });
    await world.reconcile();
    expect([...world.store.tokens]).toEqual(['store-token-2', 'store-token-3']);
  });

  test('a member is removed with the token, and no token is in a log, event, status or metric', async () => {
    const world = loginWorld();
    await world.settleAt(4);
    await world.reconcile();
    expect(world.store.sent).toEqual(['arc-4']);
    expect([...world.store.tokens]).toEqual(['store-token-1']);
    world.login.role = undefined;
    await world.reconcile();
    const shown = JSON.stringify([world.log.lines, world.events, world.status(), await world.series()]);
    expect(shown).toContain('invalid role name');
    expect(leaksIn(shown, ['store-token-1', ...world.login.attempts.map(({ jwt }) => jwt)])).toEqual([]);
  });
});

describe('a token', () => {
  test('is renewed for most of its maximum TTL, then replaced and revoked', async () => {
    const world = loginWorld();
    const reasons = readyReasons(world);
    await running(world, 54 * minutes, async () => {
      expect(world.login.attempts).toHaveLength(1);
      await world.clock.advance(3 * minutes);
      expect(world.login.validTokens).toEqual(['store-token-2']);
      expect([...reasons]).toEqual(['Healthy']);
      expect(world.login.attempts.map(({ token }) => token)).toEqual([undefined, undefined]);
      expect(world.kube.count('create', 'selfsubjectreviews')).toBe(1);
    });
  });

  test('that expires between two polls is replaced before it is used', async () => {
    const world = loginWorld({ pollInterval: '1h' });
    await world.reconcile();
    await world.clock.advance(60 * minutes);
    world.store.tokens.clear();
    await world.reconcile();
    expect([...world.store.tokens]).toEqual(['store-token-2']);
  });

  test.each(['arc-0', 'arc-1'])('that is revoked before %s is read is replaced silently', async (next) => {
    const world = loginWorld();
    await running(world, minutes, async () => {
      const reasons = readyReasons(world);
      world.store.reading = (id, node) => {
        if (id === next && node.token === 'store-token-1') world.login.revokeAll();
        return readWithToken(world, id, node);
      };
      await world.clock.advance(2 * minutes);
      expect([[...reasons], world.login.validTokens]).toEqual([['Healthy'], ['store-token-2']]);
    });
  });

  test('a deleted role is reported as a failed login, and nothing is removed until it is back', async () => {
    const world = loginWorld();
    await running(world, minutes, async () => {
      const { role } = world.login;
      world.login.role = undefined;
      world.scale(4);
      await world.clock.advance(10 * minutes);
      expect(ready(world)).toMatchObject({ status: 'Unknown', reason: 'AdminUnauthorized' });
      expect(ready(world)?.message).toContain('invalid role name. The operator retries the login within 70s.');
      expect(world.store.sent).toEqual([]);
      world.login.role = role;
      await world.clock.advance(3 * minutes);
      expect(world.store.sent).toEqual(['arc-4']);
    });
  });

  test('the old token is used for as long as it works while logins fail, with one warning', async () => {
    const world = loginWorld();
    await running(world, minutes, async () => {
      const reasons = readyReasons(world);
      failTokenRequests(world, new KubeError('unavailable', 'POST serviceaccounts/token: 503'));
      await world.clock.advance(58 * minutes);
      expect([[...reasons], tokenRequests(world) > 2]).toEqual([['Healthy'], true]);
      expect(world.log.lines.filter(({ level }) => level === 'warn')).toMatchObject([
        { message: expect.stringMatching(/^Cannot replace the expiring store token: .*503/) },
      ]);
      await world.clock.advance(3 * minutes);
      expect(ready(world)).toMatchObject({ reason: 'AdminUnreachable', message: expect.stringContaining(': 503') });
    });
  });

  test('a role that gains the permission to remove takes effect with the next login', async () => {
    const world = loginWorld();
    world.store.permission = { kind: 'forbidden' };
    await running(world, 10 * minutes, async () => {
      expect(ready(world)).toMatchObject({ reason: 'AdminForbidden' });
      const [old] = world.login.validTokens;
      await world.clock.advance(70_000);
      expect(world.login.validTokens).toEqual([expect.not.stringMatching(`^${old}$`)]);
    });
  });
});

describe('standbys that check tokens themselves', () => {
  function knownToArc2After(world: World, delay: number): void {
    world.store.reading = (id, node) =>
      id === 'arc-2' && world.clock.now().monotonic < (world.login.attempts.at(-1)?.at ?? 0) + delay
        ? failed('unauthorized', 'HTTP 307')
        : readWithToken(world, id, node);
  }

  test('get time to learn a new one', async () => {
    const world = loginWorld();
    knownToArc2After(world, 200);
    await world.reconcile();
    expect(world.status()).toMatchObject({ liveVoters: 5 });
  });

  test('are treated as unreachable if they never accept it, with no further logins or polls', async () => {
    const [world, down] = [loginWorld(), loginWorld()];
    knownToArc2After(world, Infinity);
    down.store.reading = (id, node) => (id === 'arc-2' ? failed('unreachable', 'down') : readWithToken(down, id, node));
    for (const each of [world, down]) await running(each, 10 * minutes, () => {});
    expect(world.status().members).toEqual(down.status().members);
    expect(world.login.attempts).toHaveLength(1);
    expect(world.store.requests.length).toBeLessThan(1.1 * down.store.requests.length);
  });
});

describe('without a quorum', () => {
  test('no token is requested, the credentials are not blamed, and the first poll after it logs in', async () => {
    const world = loginWorld();
    world.login.active = [];
    await running(world, 10 * minutes, async () => {
      expect(ready(world)).toMatchObject({ reason: 'AdminUnreachable' });
      expect(ready(world)?.message).toContain('no pod is the active node');
      expect(tokenRequests(world)).toBe(0);
      world.login.active = ['arc-0'];
      await world.reconcile();
      expect(ready(world)).toMatchObject(healthy);
    });
  });

  test('a lost quorum is still reported as one', async () => {
    const world = loginWorld();
    await world.reconcile();
    world.login.active = [];
    await world.clock.advance(20 * minutes);
    world.scale(2);
    await world.reconcile();
    expect(ready(world)).toMatchObject({ reason: 'QuorumLost' });
  });

  test('a deposed or hanging pod does not keep the operator from the active one', async () => {
    const world = loginWorld();
    Object.assign(world.login, { active: ['arc-1', 'arc-2'], hanging: ['arc-0'], failures: { 'arc-1': noQuorum } });
    const start = world.clock.now().monotonic;
    await world.reconcile();
    expect(ready(world)).toMatchObject(healthy);
    expect(world.login.attempts).toMatchObject([{ pod: 'arc-1' }, { pod: 'arc-2', at: start }]);
    expect(tokenRequests(world)).toBe(1);
  });

  test('the refusal of the active pod is reported, not the error of a deposed one', async () => {
    const world = loginWorld();
    Object.assign(world.login, { active: ['arc-1', 'arc-2'], failures: { 'arc-1': noQuorum }, role: undefined });
    await world.reconcile();
    expect(ready(world)?.message).toContain('invalid role name');
  });
});

describe('backoff', () => {
  const faults: Readonly<Record<string, (world: World) => void>> = {
    'the role is missing': ({ login }) => void (login.role = undefined),
    'the grant is missing': (world) => failTokenRequests(world, new KubeError('forbidden', '403')),
    'no login commits': ({ login }) => void (login.failures = { 'arc-0': noQuorum }),
    'every token is rejected': ({ store }) => void (store.reading = () => failed('forbidden', 'HTTP 403')),
    'no token may remove': ({ store }) => void (store.permission = { kind: 'forbidden' }),
  };

  test.each(Object.keys(faults))('allows a login a minute, however many reconciles run, if %s', async (fault) => {
    const world = loginWorld();
    faults[fault]?.(world);
    for (let second = 0; second < 600; second += 2) {
      await world.reconcile();
      await world.clock.advance(2000);
    }
    // One per minute, and six more while the backoff doubles from one second.
    expect(tokenRequests(world)).toBeLessThanOrEqual(16);
    expect(tokenRequests(world)).toBeGreaterThanOrEqual(10);
    expect(world.login.validTokens.length).toBeLessThanOrEqual(1);
  });

  test('ends when a user requests a reconcile', async () => {
    const world = loginWorld();
    const { role } = world.login;
    world.login.role = undefined;
    await running(world, 10 * minutes, async () => {
      for (const before = tokenRequests(world); tokenRequests(world) === before;) await world.clock.advance(1000);
      world.login.role = role;
      requestReconcile(world);
      await world.clock.advance(1000);
      expect(ready(world)).toMatchObject(healthy);
    });
  });
});

test.each([
  ['system:serviceaccount:ops:operator', '--serviceaccount=ops:operator'],
  ['oidc:jane doe', "'--user=oidc:jane doe'"],
])('a missing grant is reported with the commands that give it to %s', async (username, subject) => {
  const world = loginWorld();
  world.kube.username = username;
  failTokenRequests(world, new KubeError('forbidden', '403'));
  await world.reconcile();
  expect(ready(world)?.message).toContain(
    '`kubectl create role login-token -n store --verb=create --resource=serviceaccounts/token --resource-name=login && ' +
      `kubectl create rolebinding login-token -n store --role=login-token ${subject}\``,
  );
});
