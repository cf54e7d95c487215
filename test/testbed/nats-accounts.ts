import { parse } from 'yaml';
import { blocksOf } from '../documents/pages.ts';
import type { Manifest } from './kube-object.ts';

/**
 * `named`: `$SYS` and two accounts. `systemOnly`: clients are anonymous, in `$G`. `none`: the chart's default, in which no
 * user can remove a server.
 */
export type NatsAccounts = 'named' | 'systemOnly' | 'none';

export const NATS_ACCOUNTS = ['ORDERS', 'BILLING'] as const;
export type NatsAccount = (typeof NATS_ACCOUNTS)[number];

/** The Secrets of the store page, with the operator's users. */
export const NATS_SECRETS = {
  system: { name: 'nats-system-user', data: { username: 'raftcluster', password: 'canary-nats-system-8Hq2' } },
  accounts: {
    name: 'nats-account-users',
    data: { 'raftcluster-orders': 'canary-nats-orders-5Tk7', 'raftcluster-billing': 'canary-nats-billing-3Wz9' },
  },
} as const;

interface Account {
  readonly users: readonly object[];
}

interface Values {
  readonly config: { readonly merge: { readonly accounts: Readonly<Record<'$SYS' | 'ORDERS', Account>> } };
  readonly container: { readonly env: Readonly<Record<string, object>> };
}

/** The tests' own user in an account, which may do anything. */
export function testUserOf(account: NatsAccount | '$SYS'): { readonly user: string; readonly password: string } {
  return { user: `test-${account.replace('$', '').toLowerCase()}`, password: 'test' };
}

export function natsSecrets(namespace: string): readonly Manifest[] {
  return Object.values(NATS_SECRETS).map(({ name, data }) => ({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name, namespace },
    stringData: data,
  }));
}

/** The `accounts` setting and its variables, as the store page prints them. `BILLING` is a copy of the page's `ORDERS`. */
export function accountSettings(kind: NatsAccounts): { readonly config: object; readonly env: readonly object[] } {
  if (kind === 'none') return { config: {}, env: [] };
  const text = blocksOf('docs/stores/nats.md').find((block) => /^ +accounts:$/m.test(block.text))?.text;
  if (text === undefined) throw new Error('docs/stores/nats.md has no Helm values with accounts');
  const printed = parse(text) as Values;
  const copy = parse(
    text.replaceAll('_ORDERS_', '_BILLING_').replaceAll('raftcluster-orders', 'raftcluster-billing'),
  ) as Values;
  const withTestUser = (name: NatsAccount | '$SYS', account: Account) => ({
    [name]: { ...account, users: [...account.users, testUserOf(name)] },
  });
  const accounts = {
    ...withTestUser('$SYS', printed.config.merge.accounts.$SYS),
    ...(kind === 'named' && withTestUser('ORDERS', printed.config.merge.accounts.ORDERS)),
    ...(kind === 'named' && withTestUser('BILLING', copy.config.merge.accounts.ORDERS)),
  };
  const env = Object.entries({ ...printed.container.env, ...copy.container.env })
    .filter(([name]) => JSON.stringify(accounts).includes(`$${name} `))
    .map(([name, source]) => ({ name, ...source }));
  return { config: { accounts }, env };
}
