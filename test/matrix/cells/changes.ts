/** Changes to the membership, the servers' names or their version. */
import { NATS_IMAGE } from '../../testbed/nats-cluster.ts';
import type { Template } from '../../twins/history.ts';
import { Nats, OLD_NATS } from '../stores/nats.ts';
import type { StoreName } from '../stores/store.ts';
import type { Subject } from '../subject.ts';
import type { Failure, Remedy, Scenario } from './cell.ts';
import { CRASH_LOOP, NO_REPLACEMENT, podNamed } from './pods.ts';

const NO_OLD_VERSION = {
  etcd: 'An older etcd exits on newer data, which is bad-upgrade.',
  vault: 'No Vault version of the test bed refuses the data of another.',
  arc: 'The emulator has one data format.',
};

/** The new name stays in the configuration as a dead voter. */
const decommission: Remedy = {
  title: 'decommission the new name',
  advice: /new-nats-2.*spec\.decommission/,
  apply: async ({ cluster, name, twin: { namespace } }) => {
    const ref = { apiVersion: 'raftcluster.dev/v1alpha1', kind: 'RaftCluster', namespace, name };
    await cluster.bed.kube.patch(ref, { spec: { decommission: ['new-nats-2'] } });
  },
};

export const changeFailures: Readonly<Record<string, Failure>> = {
  'member-removed': (store) => removed(store, 1),
  'leader-removed': (store) =>
    store === 'arc' ? { notApplicable: 'It refuses to remove its leader.' } : removed(store, 0),
  renamed: (store) => ({
    ...release('renaming'),
    ...(store === 'nats' && { lastRemedy: decommission, delay: 60 }),
    cause: [podNamed(2), /\b(name|renamed|ID)\b/],
    alerts: ['RaftClusterNoFaultTolerance', 'RaftClusterMemberMissing', 'RaftClusterStalled'],
  }),
  'bad-upgrade': () => ({
    ...release('crashing'),
    cause: [podNamed(2), CRASH_LOOP],
    alerts: ['RaftClusterNoFaultTolerance'],
  }),
  'restored-copy': (store) =>
    store === 'nats' ? restoredCopy : { notApplicable: 'The log recorder has the copies of the other stores.' },
  'bad-rollback': (store) => (store === 'nats' ? natsRollback : { notApplicable: NO_OLD_VERSION[store] }),
};

function removed(store: StoreName, ordinal: 0 | 1): Scenario {
  return {
    fail: async (subject) => {
      const member = subject.twin.store.voters[ordinal];
      // etcd refuses a removal until its peers have been connected for five seconds.
      await subject.require('the removal', async () => {
        if ((await subject.unlisted())?.includes(member)) return true;
        await subject.twin.store.remove(await subject.leader(), member);
        return false;
      });
    },
    canWrite: true,
    disablesVoter: true,
    cause: [podNamed(ordinal), /not a member|not list it as a member|removed/],
    pluginCause: store === 'etcd' ? [/shows that its member was removed: .*permanently removed/] : [],
    alerts: ['RaftClusterMemberMissing'],
    // NATS refuses a removed server for five minutes.
    ...(store === 'nats' && { delay: 300 }),
  };
}

const revert: Remedy = {
  title: 'revert',
  advice: /\brevert\b|rollout undo/i,
  apply: (subject) => subject.tick({ do: 'release', release: 0, template: 'good' }),
};

/** The guard is expected to stop the rollout after its first voter. */
function release(template: Template): Omit<Scenario, 'cause' | 'alerts'> {
  return {
    fail: async (subject) => {
      await subject.tick({ do: 'release', release: 1, template });
      const pods = () => subject.cluster.view.pods(subject.twin.namespace);
      const last = subject.twin.store.voters[2];
      await subject.require(`the rollout to reach ${last}`, () =>
        pods().some(({ metadata }) => metadata.name === last && metadata.labels?.['release'] === 'v1'),
      );
    },
    canWrite: true,
    disablesVoter: true,
    remedy: revert,
  };
}

/** The store is what a restore into another namespace leaves: its routes name the pods of the original. */
const restoredCopy: Scenario = {
  setup: { probe: 'cluster' },
  fail: (subject) => routeTo(subject, 'original'),
  canWrite: false,
  disablesVoter: true,
  cause: [],
  pluginCause: [/shows an address in another namespace: .*nats-headless\.original\.svc/, NO_REPLACEMENT],
  alerts: ['RaftClusterQuorumLost', 'RaftClusterStateUnknown'],
  remedy: { title: 'correct the routes', advice: /restored copy/, apply: (subject) => routeTo(subject, undefined) },
};

async function routeTo(subject: Subject, namespace: string | undefined): Promise<void> {
  subject.storeAs(Nats).routeNamespace = namespace;
  await subject.twin.recommit();
  await subject.lose(subject.twin.store.voters);
}

/** Every server goes back to a version that takes a stream with a newer feature offline. */
const natsRollback: Scenario = {
  image: OLD_NATS.image,
  // No rollout, because the guard would stop it after one pod.
  setup: { strategy: 'OnDelete' },
  fail: async (subject) => {
    await subject.during(subject.storeAs(Nats).allowAtomic(await subject.leader()));
    await setImage(subject, OLD_NATS.image);
    await subject.lose(subject.twin.store.voters, 'gracefully');
    await subject.require('the old version to run', () => subject.leader().then(Boolean));
  },
  canWrite: false,
  disablesVoter: false,
  cause: [/too old/i, /stream[^.]* offline/],
  alerts: ['RaftClusterWritesRefused'],
  remedy: {
    title: 'upgrade',
    advice: /\b(upgrade|newer version)\b/i,
    apply: (subject) => setImage(subject, NATS_IMAGE),
  },
};

async function setImage(subject: Subject, image: string): Promise<void> {
  subject.storeAs(Nats).image = image;
  await subject.twin.recommit();
  await subject.require('the new template to be observed', () => !subject.twin.isUpdated);
}
