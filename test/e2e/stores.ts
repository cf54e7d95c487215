/**
 * The stores that the tests run, one row for each store type in `src`. Scripts import this file, so nothing that it loads
 * may import Jest: rows refer to scenarios by their names in `scenarios/catalog.ts`.
 */
import { stores as supported, type StoreType } from '../../src/api/stores.ts';
import { buildEtcd, etcdVersionOf } from '../testbed/build/etcd.ts';
import { buildNats } from '../testbed/build/nats.ts';
import { findVault } from '../testbed/build/vault.ts';
import { buildWeaviate } from '../testbed/build/weaviate.ts';
import { ETCD_PORTS, etcdImage } from '../testbed/etcd-cluster.ts';
import { NATS_IMAGE } from '../testbed/nats-cluster.ts';
import { VAULT_IMAGE, VAULT_PORTS } from '../testbed/vault-cluster.ts';
import { WEAVIATE_IMAGE } from '../testbed/weaviate-cluster.ts';
import { EmulatedStore } from './harness/stores/emulated-store.ts';
import { EtcdStore } from './harness/stores/etcd-store.ts';
import { natsAdmin, NatsStore } from './harness/stores/nats-store.ts';
import type { ScenarioName, StoreRow } from './harness/run/store-row.ts';
import { Store } from './harness/stores/store.ts';
import { operatorToken, VaultStore } from './harness/stores/vault-store.ts';
import { WeaviateStore } from './harness/stores/weaviate-store.ts';

/** As in `make e2e STORE=…`. */
export type StoreName = Lowercase<StoreType>;

const unknownOutcomes = ['errorAfterSuccess', 'hangs', 'hangsAfterSuccess', 'resetAfterSuccess'] as const;

/** The scenarios that need nothing but reading and removing members. */
const shared: readonly ScenarioName[] = [
  'ungracefulScaleDown',
  'leaderGoes',
  'inRangePods',
  'rollingRestart',
  'quorumLost',
  'thereAndBack',
  ...unknownOutcomes,
  'survivorDown',
  'successButNotRemoved',
  'observeAndSuspend',
  'refusedThenAllowed',
];

export const stores: { readonly [Type in StoreType as Lowercase<Type>]: StoreRow<Type> } = {
  arc: {
    type: 'Arc',
    create: ({ scene, generation }, { flags = [], ...options }) =>
      new Store(scene.suite, scene.namespace, {
        ...options,
        flags: generation === 'B' ? ['--generation=B', ...flags] : flags,
      }),
    server: 'emulated',
    versions: [],
    pollPaths: ['/api/v1/cluster'],
    // Two heartbeat intervals.
    capabilities: { rejoins: true, canBePartitioned: true, failureDetectionMs: 10_000 },
    // Arc is the default store: `e2e.test.ts` lists its scenarios.
    scenarios: {},
  },
  etcd: {
    type: 'Etcd',
    // The proxy on this port logs the requests.
    admin: { port: ETCD_PORTS.front },
    create: ({ scene, names, version }, options) =>
      new EtcdStore(scene.suite, scene.namespace, options, { version: etcdVersionOf(version), names }),
    server: {
      image: (version) => etcdImage(etcdVersionOf(version)),
      executable: (version, log) => buildEtcd(etcdVersionOf(version), log),
    },
    versions: ['3.5', '3.6', '3.7'],
    defaultVersion: '3.7',
    pollPaths: ['/v3/maintenance/status'],
    capabilities: { removesLiveMembers: true },
    scenarios: {
      basic: ['leaderGoes', 'quorumLost', 'downAndUp'],
      full: [
        ['ungracefulScaleDown', 'gracefulLeave', 'inRangePods', 'rollingRestart', 'thereAndBack', 'refusedThenAllowed'],
        // A pod without data starts differently in each version.
        ['lostDisksReplaced', 'lostThreeTimes', 'plannedDownAndUp'],
      ],
    },
    defaultVersionScenarios: {
      basic: [
        ['twinCluster', 'fixedPeerList', 'lostDisk', 'lostDiskReplaced', 'secured', 'memberFirst'],
        ['guardedRollout', 'conflictingWrite', 'survivorOnDeletedPvc'],
      ],
      full: [
        ['alarm', 'otherKeys', 'admitted', 'addingThemselves', 'leaderLast', 'notPermitted', 'lostDiskAdmitted'],
        ['atRest', 'lastOfTwo', 'foreignBudget', 'strayPod', 'slowWebhook', 'cannotJoin', 'turnsOnTls'],
        ['releasedToController', 'outlivesItsPod', 'wakesInSteps', 'survivorKeepsCrashing', 'lateAnnotation'],
        ['movedBetweenClusters', 'quorumOutside', 'retiredSet'],
        ['soleSurvivor', 'emptyMajority', 'shortCrash', 'wrongProbe', 'largerQuota', 'separatedFollowers'],
        ['hangingVoters', 'bypassWithoutOperator', 'caWithoutOutage', 'caByCommand', 'caByAnnotation'],
        ['repairedByRestart', 'dataOnEmptyDir', 'otherDataDirectory', 'drainBesideBadTemplate'],
        ['newClaimTemplate', 'newClaimTemplateOnDelete', 'largerQuotaInOrder', 'etcdOnNewIps'],
        ['recoverEtcd', 'recoverEtcdAlone', 'scaledToOne', 'orderedReady', 'newerPvc', 'quickstart', 'peerTls'],
        ['deletionsRefused', 'deletionsAfterScaleDown', 'deletionsBesideStrayPod'],
        ['deletionsByKubernetes', 'deletionsAndEvictions'],
        ['listFromReplicas', 'readdingScript', 'preStopHook', 'preUpgradeJob'],
        ['lostDiskByStatus', 'lostDiskBySample', 'lostDiskFixedPeers', 'leftOverMember'],
        ['keptVolume', 'lostWhileScaling', 'lostThroughKills'],
        ['overruledAndRestored', 'failedRestart', 'returnsDuringLastStep', 'failedScaleUp', 'stuckSurplus'],
        ['downThroughKills', 'upThroughKills', 'planned'],
        ['survivorDown', 'lostNode', 'twoSets', 'setDeleted', 'setOrphaned'],
        unknownOutcomes,
        ['leaderChangesBefore', 'leaderChangesDuring'],
        ['killedBeforeFence', 'killedBeforeSend', 'killedInFlight', 'killedBeforeReport'],
        ['foreignVoter', 'decommission', 'observeAndSuspend', 'frozen', 'backButNeverStarts'],
      ],
    },
  },
  rqlite: {
    type: 'Rqlite',
    create: ({ scene }, options) => new EmulatedStore(scene.suite, scene.namespace, options, 'rqlite'),
    server: 'emulated',
    versions: [],
    pollPaths: ['/status'],
    capabilities: { rejoins: true },
    scenarios: { basic: ['rqliteRejoins'], full: [shared, 'gracefulLeave'] },
  },
  openbao: {
    type: 'OpenBao',
    create: ({ scene }, options) => new EmulatedStore(scene.suite, scene.namespace, options, 'openbao'),
    server: 'emulated',
    versions: [],
    pollPaths: ['/v1/sys/health', '/v1/sys/leader'],
    capabilities: {},
    scenarios: { basic: ['openBaoNonVoter', 'logsIn'], full: ['loginRolledBack', shared, 'gracefulLeave'] },
  },
  // No default version: Vault is not open source, so it is downloaded only on request.
  vault: {
    type: 'Vault',
    admin: { port: VAULT_PORTS.front, tokenSecretRef: { name: operatorToken.secret } },
    create: ({ scene, names }, options) => new VaultStore(scene, options, names),
    server: { image: () => VAULT_IMAGE, executable: findVault, binaryVariable: 'VAULT_BINARY' },
    versions: supported.Vault.versions.servers,
    pollPaths: ['/v1/sys/health', '/v1/sys/leader'],
    capabilities: {},
    scenarios: {
      basic: [
        shared,
        ['planned', 'sealedPods', 'tlsReload', 'oldData', 'oldDataUnderNewLeader', 'pollCost'],
        [
          'recoverVault',
          'recoverVaultAlone',
          'recoverVaultFromTwo',
          'guardedWhileSealed',
          'onDelete',
          'leaderEvictedLast',
        ],
        ['loginGuide', 'loginLifetime', 'loginWithoutQuorum', 'deletionsRefused'],
      ],
    },
  },
  // No default version: the build takes several minutes.
  weaviate: {
    type: 'Weaviate',
    create: ({ scene }, options) => new WeaviateStore(scene.suite, scene.namespace, options),
    server: { image: () => WEAVIATE_IMAGE, executable: (_, log) => buildWeaviate(log) },
    versions: supported.Weaviate.versions.servers,
    pollPaths: ['/nodes/statistics'],
    capabilities: { rejoins: true },
    scenarios: {
      basic: [
        'dataSurvives',
        'plannedWithData',
        'guardedShards',
        'acceptedLoss',
        'weaviateRejoins',
        'weaviateNonVoters',
        shared,
      ],
    },
  },
  // No default version, so that runs without NATS need not build it.
  nats: {
    type: 'Nats',
    admin: natsAdmin(),
    create: ({ scene, names }, options) => new NatsStore(scene, options, names),
    server: { image: () => NATS_IMAGE, executable: buildNats, upgrade: '2.15' },
    versions: ['2.10', '2.11', '2.12', '2.14', '2.15'],
    pollPaths: ['/raftz'],
    capabilities: { rejoins: true },
    scenarios: {
      basic: [
        // The first waits five minutes for removed servers to rejoin, while the others run.
        ['plannedUnderWrites', 'plannedBlockers', 'stopsWhileCopying', 'receiverFreezes', 'removedWhileRunning'],
        ['deadServersEvacuated', 'namelessPeers', 'onlyEmptyServers', 'acceptedStreamLoss'],
        ['onlyCopyLeaves', 'allReplicasLeave', 'survivorLags', 'lagAndRestart', 'lagAndRestartBlocks'],
        ['consumerLeaves', 'watcherLeaves', 'stayingConsumers', 'stayingConsumersBlock'],
        ['roomForData', 'roomForReservations', 'roomBySingleMoves', 'fullServers'],
        ['inRangePods', 'rollingRestart', 'quorumLost', 'thereAndBack'],
        ['natsSample', 'natsWithoutCredentials', 'natsGuardedRollout', 'natsPlannedUnderGuard'],
        [
          'natsOnDeletedPvcs',
          'natsWithoutPvcs',
          'natsOutsideItsPvc',
          'natsNeverCurrent',
          'wrongProbe',
          'deletionsRefused',
        ],
        [
          'natsClientTls',
          'natsMutualTls',
          'natsHandshakeFirst',
          'natsWithoutTls',
          'natsWrongUsers',
          'natsMissingPermission',
        ],
        ['natsWithoutJetStream', 'natsWithoutClustering', 'natsWithJwt', 'natsWithGateway', 'natsExtendedHub'],
        ['natsUpgrade', 'movedByHand', 'natsAuthCallout', 'recoverNats', 'recoverNatsAlone'],
        ['natsRenamed', 'natsAllRenamed'],
        ['natsDirectoryDeleted', 'natsSetDeleted'],
      ],
    },
    older: {
      versions: ['2.10', '2.11', '2.12'],
      scenarios: {
        basic: [
          ['natsUpgrade', 'natsWithoutCredentials', 'natsExtendedHub'],
          ['movedByHand', 'removedByHand', 'onlyEmptyServers', 'onlyCopyLeaves'],
        ],
      },
    },
  },
};

export const storeNames = Object.keys(stores) as readonly StoreName[];
