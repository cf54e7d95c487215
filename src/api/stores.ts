/**
 * Every supported store, by `spec.store.type`. The CRD's enum, validation rules and descriptions, the metric labels and
 * docs/stores/README.md are derived from this table. docs/development/adding-a-store.md lists what else a new store needs.
 */
export const stores = {
  Arc: {
    name: 'Arc',
    port: 8000,
    data: 'files',
    dataDirectory: '/app/data',
    withoutData: { variable: 'ARC_CLUSTER_ROLE', value: 'reader' },
    seedsVariable: 'ARC_CLUSTER_SEEDS',
    versions: { oldest: '26.05', newest: '27.01', servers: [], recordings: ['26.05.1', '26.06.3'] },
    auth: { token: true, password: false, removalRight: 'admin permission in Arc' },
    capabilities: {
      rejoins: true,
      exitsWhenRemoved: false,
      addsLearners: false,
      idBoundToVolume: false,
      transfersLeadership: false,
      promotesLearners: false,
    },
  },
  Etcd: {
    name: 'etcd',
    port: 2379,
    data: 'raftLog',
    versions: {
      oldest: '3.5',
      newest: '3.7',
      servers: ['3.5.35', '3.6.16', '3.7.3'],
      recordings: ['3.5.35', '3.6.16', '3.7.3'],
    },
    auth: { token: true, password: true, username: 'root', removalRight: 'the root role in etcd' },
    chartBudget: 'In the Bitnami chart, set pdb.create to false.',
    capabilities: {
      rejoins: false,
      exitsWhenRemoved: true,
      addsLearners: true,
      idBoundToVolume: true,
      transfersLeadership: true,
      promotesLearners: true,
    },
  },
  Rqlite: {
    name: 'rqlite',
    port: 4001,
    data: 'raftLog',
    dataDirectory: '/rqlite/file/data',
    versions: { oldest: '8.0', newest: '10.2', servers: [], recordings: ['10.2.7'] },
    auth: { token: false, password: true, username: '_system_rqlite', removalRight: 'the remove permission in rqlite' },
    chartBudget: 'The rqlite chart has no value for that: drop it with a Helm post-renderer.',
    capabilities: {
      rejoins: true,
      exitsWhenRemoved: false,
      addsLearners: false,
      idBoundToVolume: false,
      transfersLeadership: false,
      promotesLearners: false,
    },
  },
  OpenBao: {
    name: 'OpenBao',
    port: 8200,
    data: 'raftLog',
    dataDirectory: '/openbao/data',
    versions: { oldest: '2.5', newest: '2.6', servers: [], recordings: ['2.6.2'] },
    auth: {
      token: true,
      password: false,
      kubernetes: true,
      removalRight: 'the update capability on sys/storage/raft/remove-peer in OpenBao',
    },
    chartBudget: 'In the chart, set server.ha.disruptionBudget.enabled to false.',
    capabilities: {
      rejoins: false,
      exitsWhenRemoved: false,
      addsLearners: false,
      idBoundToVolume: false,
      transfersLeadership: false,
      promotesLearners: true,
    },
  },
  Vault: {
    name: 'Vault',
    port: 8200,
    data: 'raftLog',
    dataDirectory: '/vault/data',
    versions: { oldest: '1.21', newest: '2.0', servers: ['1.21.4', '2.0.1'], recordings: ['1.21.4', '2.0.1'] },
    auth: {
      token: true,
      password: false,
      kubernetes: true,
      removalRight: 'the update capability on sys/storage/raft/remove-peer in Vault',
    },
    chartBudget: 'In the chart, set server.ha.disruptionBudget.enabled to false.',
    capabilities: {
      rejoins: false,
      // A live standby seals itself permanently when it sees its removal, even one that is rolled back.
      // Its pod must stop first.
      exitsWhenRemoved: false,
      addsLearners: false,
      idBoundToVolume: false,
      transfersLeadership: false,
      promotesLearners: true,
    },
  },
  Weaviate: {
    name: 'Weaviate',
    port: 7001,
    data: 'shards',
    adminOptions: 'restApi',
    dataDirectory: '/var/lib/weaviate',
    versions: { oldest: '1.25', newest: '1.39', servers: ['1.39.0'], recordings: ['1.35.2', '1.39.0'] },
    auth: { token: false, password: true, removalRight: 'the credentials of the Weaviate cluster API' },
    capabilities: {
      rejoins: true,
      exitsWhenRemoved: false,
      addsLearners: false,
      idBoundToVolume: false,
      transfersLeadership: false,
      promotesLearners: false,
    },
  },
  Nats: {
    name: 'NATS',
    port: 8222,
    data: 'replicas',
    adminOptions: 'nats',
    hasMessagingPort: true,
    whenRemoved: 'has stopped replicating after a removal or a storage failure',
    dataDirectory: '/data',
    versions: {
      oldest: '2.10',
      newest: '2.15',
      // An older server ignores the desired state of 2.15, so a move during the upgrade can stay stuck.
      upgradeVia: '2.14.7',
      servers: ['2.10.27', '2.11.17', '2.12.15', '2.14.10', '2.15.3'],
      recordings: ['2.10.27', '2.11.17', '2.12.15', '2.14.10', '2.15.3'],
    },
    auth: {
      token: false,
      password: true,
      readsAnonymously: true,
      removalRight: 'publish on $JS.API.SERVER.REMOVE and $JS.API.SERVER.EVACUATE in the system account of NATS',
    },
    chartBudget: 'In the chart, set podDisruptionBudget.enabled to false.',
    capabilities: {
      rejoins: true,
      exitsWhenRemoved: false,
      addsLearners: false,
      idBoundToVolume: false,
      transfersLeadership: false,
      promotesLearners: false,
    },
  },
} as const satisfies Readonly<Record<string, Store>>;

export type StoreType = keyof typeof stores;

export interface Store {
  /** As the project spells it. */
  readonly name: string;
  /** The default port of the admin API. */
  readonly port: number;
  /** Whether all data is in the Raft log, or members also hold shards, files or replicas that a removal can lose. */
  readonly data: 'raftLog' | 'shards' | 'files' | 'replicas';
  /** Where its chart keeps the data. Absent if charts differ. */
  readonly dataDirectory?: string;
  /** The setting of a pod that only serves copies of other members' data. */
  readonly withoutData?: { readonly variable: string; readonly value: string };
  /** If a follower leaves the cluster when it stops: the variable with the addresses through which it joins again. */
  readonly seedsVariable?: string;
  /** The block of `spec.admin` that applies only to this store. */
  readonly adminOptions?: 'restApi' | 'nats';
  /** Changes go to a messaging port, which can fail while reads of the admin port work. */
  readonly hasMessagingPort?: true;
  /** What a node that reports its own removal is known to do, if the cause can be another. Completes "Its pod …". */
  readonly whenRemoved?: string;
  /** The tested range as `major.minor`, and the releases in it that tests run or replay. The rest is known from source. */
  readonly versions: {
    readonly oldest: string;
    readonly newest: string;
    /** The release that the store's makers advise to run before the newest series. */
    readonly upgradeVia?: string;
    readonly servers: readonly string[];
    readonly recordings: readonly string[];
  };
  readonly auth: {
    /** Whether `spec.admin.tokenSecretRef` applies. */
    readonly token: boolean;
    /** Whether `spec.admin.passwordSecretRef` applies. */
    readonly password: boolean;
    /** Whether `spec.admin.kubernetesAuth` applies. The driver then has a `login`. */
    readonly kubernetes?: true;
    /** Reads need no credentials and changes always do, so a successful read does not show that they are valid. */
    readonly readsAnonymously?: true;
    /** The user if neither the spec nor the password Secret names one. */
    readonly username?: string;
    /** What credentials need to remove members; completes "give them …". */
    readonly removalRight: string;
  };
  /** How to disable the PodDisruptionBudget of the store's chart. Absent where it protects more than quorum. */
  readonly chartBudget?: string;
  readonly capabilities: StoreCapabilities;
}

/** How the store behaves, as far as it changes what the operator may do. */
export interface StoreCapabilities {
  /**
   * A removed member can join again with its old data. Otherwise it exits, or runs as a non-voter, until that data is
   * deleted.
   */
  readonly rejoins: boolean;
  /** A live member exits when it is removed, so it can be removed before its pod stops. */
  readonly exitsWhenRemoved: boolean;
  /** The operator can add a learner before its first start, and promote it once it runs. */
  readonly addsLearners: boolean;
  /** A member's ID belongs to its volume: with an empty one the pod cannot return as the same member. */
  readonly idBoundToVolume: boolean;
  /** The operator can transfer leadership to another voter. */
  readonly transfersLeadership: boolean;
  /** A new voter may be listed as a non-voter until it has caught up. */
  readonly promotesLearners: boolean;
}

export const storeTypes = Object.keys(stores).filter((key): key is StoreType => key in stores);

/** Stands in for the type of a spec that cannot be read. */
export const placeholderType: StoreType = 'Arc';

export function storesWith(test: (store: Store) => boolean): readonly StoreType[] {
  return storeTypes.filter((type) => test(stores[type]));
}

export function typeOf({ name }: Store): StoreType {
  return storeTypes.find((type) => stores[type].name === name) ?? placeholderType;
}

/** Whether a version is in the tested range. A version without a number, such as a development build, is not. */
export function isTested({ versions: { oldest, newest } }: Store, version: string): boolean {
  return rankOf(oldest) <= rankOf(version) && rankOf(version) <= rankOf(newest);
}

/** The newest series, and the stop on the way there if one of the running versions needs it. Completes "Upgrade to …". */
export function upgradePath({ versions: { newest, upgradeVia } }: Store, running: readonly string[]): string {
  const needsStop = (via: string) => running.some((version) => version.localeCompare(via, 'en', { numeric: true }) < 0);
  if (upgradeVia === undefined || !needsStop(upgradeVia)) return newest;
  return `${newest} (first to ${upgradeVia} or a later ${upgradeVia.replace(/\.\d+$/, '')})`;
}

function rankOf(version: string): number {
  const [, major, minor] = /^v?(\d{1,4})\.(\d{1,4})(?!\d)/.exec(version) ?? [];
  return Number(major) * 10_000 + Number(minor);
}

/** `Arc 8000, Etcd 2379`, for descriptions. Stores without a value are left out. */
export function listByStore(valueOf: (store: Store) => string | number | undefined): string {
  return storesWith((store) => valueOf(store) !== undefined)
    .map((type) => `${type} ${valueOf(stores[type])}`)
    .join(', ');
}

/** One value for each store type. */
export function perStore<T>(make: (type: StoreType) => T): Readonly<Record<StoreType, T>> {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- `fromEntries` forgets which keys it was given.
  return Object.fromEntries(storeTypes.map((type) => [type, make(type)])) as Record<StoreType, T>;
}

/**
 * Whether the name is one visible token of a NATS subject, and fits between the backticks of a message. The CLI expands
 * `{{ }}` in a subject.
 */
export function isSubjectToken(name: string): boolean {
  return /^[\p{L}\p{M}\p{N}\p{P}\p{S}]{1,128}$/u.test(name) && !/[.*>`]|\{\{/.test(name);
}

/** With this variable on the server's container, a user states what its start script does. */
export const scriptVariable = 'RAFTCLUSTER_START_SCRIPT';
