import { describe, expect, test } from '@jest/globals';

import { storeRuns, titlePattern } from '../../scripts/store-runs.ts';

const runsOf = (args: string, env = {}) =>
  storeRuns(args.split(' '), env).map(({ store, version }) => `${store} ${version ?? 'emulated'}`);

describe('the arguments of e2e-stores.ts', () => {
  test.each([
    ['etcd', {}, ['etcd 3.5', 'etcd 3.6', 'etcd 3.7']],
    ['etcd 3.6', { ETCD: '3.5' }, ['etcd 3.6']],
    ['etcd', { ETCD: '3.5 3.6' }, ['etcd 3.5', 'etcd 3.6']],
    ['3.5 3.7 OpenBao', {}, ['etcd 3.5', 'etcd 3.7', 'openbao emulated']],
    ['rqlite ', { ETCD: '3.5' }, ['rqlite emulated']],
    ['vault', { VAULT: '2.0.1' }, ['vault 2.0.1']],
    ['vault', { VAULT: '2.0.1', VAULT_BINARY: '/opt/vault' }, ['vault binary']],
    ['weaviate', {}, ['weaviate 1.39.0']],
  ])('"%s" with %j select %j', (args, env, runs) => {
    expect(runsOf(args, env)).toEqual(runs);
  });

  test.each([
    ['', {}, 'Name a store: arc, etcd, '],
    ['consul', {}, 'Unknown store "consul". The stores are arc, etcd, '],
    ['etcd 3.4', {}, 'Unknown version "3.4" of etcd. The versions are 3.5, 3.6, 3.7.'],
    ['vault', { VAULT: '1.0' }, 'For another one, set VAULT_BINARY'],
    ['vault 2.0.1', { VAULT_BINARY: '/opt/vault' }, 'either a version of vault or VAULT_BINARY'],
    ['rqlite 10.2', {}, 'rqlite is emulated and has no versions'],
  ])('"%s" with %j are refused', (args, env, message) => {
    expect(() => runsOf(args, env)).toThrow(message);
  });
});

describe('the title pattern', () => {
  const titles = [
    '3: on Arc, too',
    'etcd 3.6, 3: older',
    'etcd 3.7, 3: leader',
    'etcd 3.7, 13: ordinals',
    'the plugin chart: Bitnami etcd',
    'the plugin chart: Arc',
  ];
  const [arc, etcd] = [{ store: 'arc', version: undefined } as const, { store: 'etcd', version: '3.7' } as const];

  test.each([
    [etcd, undefined, ['etcd 3.7, 3: leader', 'etcd 3.7, 13: ordinals', 'the plugin chart: Bitnami etcd']],
    [etcd, '3:', ['etcd 3.7, 3: leader', 'etcd 3.7, 13: ordinals']],
    [etcd, '^3:|bitnami', ['etcd 3.7, 3: leader', 'the plugin chart: Bitnami etcd']],
    [etcd, '[^1]3:', ['etcd 3.7, 3: leader']],
    [arc, undefined, ['3: on Arc, too', 'the plugin chart: Arc']],
    [arc, '^3:', ['3: on Arc, too']],
  ])('of %j with ONLY=%s selects %j', (run, only, selected) => {
    const pattern = new RegExp(titlePattern(run, only), 'i');
    expect(titles.filter((title) => pattern.test(title))).toEqual(selected);
  });

  test('refuses an invalid regular expression', () => {
    expect(() => titlePattern(etcd, '(')).toThrow('Invalid regular expression');
  });
});
