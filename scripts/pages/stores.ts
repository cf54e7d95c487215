import { stores, storeTypes, type Store, type StoreType } from '../../src/api/stores.ts';

/** What reading the store's source adds to the versions that tests run or replay. */
const sources: Readonly<Record<StoreType, { readonly read: string; readonly differences: string }>> = {
  Arc: {
    read: '26.05.1 to 26.06.3 (chart default), 26.09.1 to 26.09.4, 27.01.1',
    differences:
      'From 26.09.2, readers and compactors join as non-voters. From 27.01.1, removing an unknown member returns 404.',
  },
  Etcd: {
    read: '3.5.0 to 3.7.1',
    differences:
      'Before 3.5.29 and 3.6.10, reads need no credentials even with authentication enabled, so a missing password shows ' +
      'as `AdminForbidden`. 3.4 is refused: its member list is not linearizable.',
  },
  Rqlite: {
    read: '8.0.0 to 8.43.4, 10.0.0 to 10.2.7',
    differences:
      'Before 10.0, the suffrage is capitalized. Version 9 (chart default: 9.1.3) is inferred from 8.43.4, 10.0.0 and ' +
      'the changelog, and emulated by the test node.',
  },
  OpenBao: {
    read: '2.5.0 to 2.6.2 (chart default)',
    differences: 'None within the range. Before 2.5, standbys do not report their own state.',
  },
  Vault: {
    read: 'none',
    differences: 'None within the range. Vault Enterprise is not supported.',
  },
  Weaviate: {
    read: '1.25.0 to 1.39.0 (chart default: 1.38.2)',
    differences:
      'In newer versions, a removal [reassigns shards](weaviate.md#scaling-down), so the operator checks for data first, ' +
      'and [needs the password](weaviate.md#authentication).',
  },
  Nats: {
    read: '2.10.18 to 2.15.3 (chart default: 2.14.2)',
    differences:
      'Only 2.15 can evacuate. Before it, only servers that hold no stream are removed, and on 2.10 none. See ' +
      '[each version](nats.md#versions).',
  },
};

const yesNo = (holds: boolean): string => (holds ? 'yes' : 'no');
const listed = (versions: readonly string[]): string => versions.join(', ') || 'none';

const capabilities: readonly (readonly [string, (store: Store) => string])[] = [
  ['All data is in the Raft log', ({ data }) => (data === 'raftLog' ? 'yes' : `no: ${data}`)],
  ['A removed pod rejoins with its old volume', (store) => yesNo(store.capabilities.rejoins)],
  ['Planned scaling removes a member before its pod stops', (store) => yesNo(store.capabilities.exitsWhenRemoved)],
  ['[`scaling.addMembers`](../guides/scaling.md)', (store) => yesNo(store.capabilities.addsLearners)],
  [
    '[`removal.lostDisks`](../guides/replace-member.md#automatic-replacement)',
    (store) => yesNo(store.capabilities.idBoundToVolume),
  ],
];

/** docs/stores/README.md: versions, capabilities and access for every store. */
export function storesPage(): string {
  return `<!-- Generated from src/api/stores.ts and scripts/pages/stores.ts by \`make generate\`; do not edit. -->

# Stores

## Versions

\`status.members[].version\` shows the version that each member reports. If one is outside the tested range, the \`Ready\` condition says so in its message. That alone blocks nothing.

${byStore(['Tested range', 'Real servers', 'Recordings', 'Source'], ({ versions }, type) => [
  `${versions.oldest} to ${versions.newest}`,
  listed(versions.servers),
  listed(versions.recordings),
  sources[type].read,
])}

- **Real servers** run as pods in the end-to-end tests, [the newest most thoroughly](../reference/limits.md#tested-versions). The other stores are emulated there by a test node that uses the same Raft library.
- **Recordings** are responses of real servers, which the driver tests replay.
- **Source** means that the handlers the operator calls were compared between those releases, but not run.

### Differences between versions

${storeTypes.map((type) => `- **${stores[type].name}.** ${sources[type].differences}`).join('\n')}

## Capabilities

${table(
  ['', ...storeTypes.map((type) => stores[type].name)],
  capabilities.map(([title, cell]) => [title, ...storeTypes.map((type) => cell(stores[type]))]),
)}

## Access

${byStore(['`store.type`', 'Default port', 'Credentials', 'Removal needs'], ({ port, auth }, type) => [
  `\`${type}\``,
  String(port),
  [auth.token && 'token', auth.password && 'password', auth.kubernetes && 'Kubernetes login']
    .filter(Boolean)
    .join(' or '),
  auth.removalRight,
])}

See [TLS and authentication](../guides/tls-and-auth.md).
`;
}

function byStore(head: readonly string[], cells: (store: Store, type: StoreType) => readonly string[]): string {
  const rows = storeTypes.map((type) => [
    `[${stores[type].name}](${type.toLowerCase()}.md)`,
    ...cells(stores[type], type),
  ]);
  return table(['Store', ...head], rows);
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}
