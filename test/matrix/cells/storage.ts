/** Volumes that are full or damaged, and stores that have reached their own limits. */
import { globSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { SmallVolume } from '../small-volume.ts';
import { Etcd } from '../stores/etcd.ts';
import { Nats } from '../stores/nats.ts';
import type { StoreName } from '../stores/store.ts';
import type { Subject } from '../subject.ts';
import type { Failure, Scenario } from './cell.ts';
import { CRASH_LOOP, NO_REPLACEMENT, podNamed } from './pods.ts';

export const storageFailures: Readonly<Record<string, Failure>> = {
  'full-disk': (store) => (store === 'etcd' ? fullTmpfs() : fullDisk(store)),
  'quota-reached': (store) => {
    if (store === 'etcd') return etcdQuota;
    return store === 'nats' ? natsQuota : { notApplicable: 'It has no storage limit of its own.' };
  },
  'damaged-database': damagedDatabase,
};

/** No store reports a full disk as such. */
const SYMPTOMS_OF_FULL_DISK: Readonly<Record<StoreName, RegExp>> = {
  etcd: CRASH_LOOP,
  // Its log stops growing, and it reports no more than that.
  vault: /behind|contact with the leader/,
  nats: /storage|not current/i,
  arc: /behind|caught up|catch up/,
};

function fullDisk(store: StoreName): Scenario {
  return {
    fail: (subject) => subject.setDiskFull(subject.pods([1]), true),
    canWrite: true,
    disablesVoter: true,
    cause: [podNamed(1), SYMPTOMS_OF_FULL_DISK[store]],
    alerts: [store === 'nats' ? 'RaftClusterReplicasBehind' : 'RaftClusterNoFaultTolerance'],
    remedy: {
      title: 'enlarge the volume',
      advice: /\b(logs|disk|storage)\b/,
      apply: (subject) => subject.setDiskFull(subject.pods([1]), false),
    },
  };
}

/** A file size limit would also stop the log, in which etcd names the cause. */
function fullTmpfs(): Scenario {
  let volume: SmallVolume | undefined;
  return {
    ...fullDisk('etcd'),
    fail: async (subject) => {
      volume = await SmallVolume.under(subject, subject.twin.store.voters[1]);
      volume.fill();
      await subject.require('a large write', async () => {
        await subject.storeAs(Etcd).grow(await subject.leader());
        return true;
      });
    },
    pluginCause: [/shows a full disk: .*no space left on device/, NO_REPLACEMENT],
    remedy: { title: 'enlarge the volume', advice: /Enlarge the volume/, apply: async () => volume?.free() },
  };
}

const quota = {
  options: { isSmall: true },
  canWrite: false,
  disablesVoter: false,
  alerts: ['RaftClusterWritesRefused'],
};

const etcdQuota: Scenario = {
  ...quota,
  fail: async (subject) => {
    const leader = await subject.leader();
    const isRefused = (error: unknown) => String(error).includes('database space exceeded');
    await subject.require('etcd to refuse writes', () =>
      subject
        .storeAs(Etcd)
        .grow(leader)
        .then(() => false, isRefused),
    );
  },
  cause: [/NOSPACE/],
  remedy: {
    title: 'compact, defragment and disarm',
    advice: /compact.*defrag.*alarm disarm/i,
    apply: async (subject) => subject.during(subject.storeAs(Etcd).reclaimSpace(await subject.leader())),
  },
};

const natsQuota: Scenario = {
  ...quota,
  fail: async (subject) => subject.during(subject.storeAs(Nats).fill(await subject.leader())),
  cause: [/max_file_store/],
  remedy: {
    title: 'raise the limit and reload',
    advice: /raise max_file_store.*reload/i,
    apply: async (subject) => {
      subject.storeAs(Nats).maxFileStore *= 100;
      await subject.publish();
      subject.reload();
    },
  },
};

const DAMAGE_LINES = {
  etcd: /failed to open database: invalid database/,
  vault: /Error initializing storage of type raft: .*invalid database/,
  nats: /Can't start JetStream/,
};

/** Of the first pod, which cannot be scaled away, and which some charts let start a new cluster. */
function damagedDatabase(store: StoreName): Scenario {
  return {
    fail: damage,
    canWrite: true,
    disablesVoter: true,
    cause: [podNamed(0), CRASH_LOOP],
    pluginCause: store === 'arc' ? [] : [/shows damaged/, DAMAGE_LINES[store], /^(?!.*If its log)/],
    alerts: ['RaftClusterNoFaultTolerance'],
  };
}

async function damage(subject: Subject): Promise<void> {
  const { agent, cluster, twin } = subject;
  const [pod] = twin.store.voters;
  await agent.killAndStayDown(subject.keyOf(pod));
  const claims = cluster.bed.run.folder('claims', twin.namespace);
  const files = globSync(join(claims, `*-${pod}-*`, twin.store.database)).filter((path) => statSync(path).isFile());
  if (files.length === 0) throw new Error(`${pod} has no file ${twin.store.database}`);
  for (const file of files)
    writeFileSync(file, Buffer.alloc(Math.min(statSync(file).size, 2 ** 16), 'damage'), { flag: 'r+' });
  agent.release(subject.keyOf(pod));
}
