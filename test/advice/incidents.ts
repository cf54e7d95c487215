/** Broken stores, as the whole reconciler reports them. Older checkouts run this file too. */
import type { KubeObject } from '../../src/kube/kube-object.ts';
import type { ReadFailure, View } from '../../src/membership/model/evidence.ts';
import { before, edit, failing, guard, lifted } from '../controller/execute/guarded-world.ts';
import { pod, secret, statefulSet } from '../controller/fakes/objects.ts';
import { World } from '../controller/fakes/world.ts';
import { certificate } from '../ports/self-signed.ts';

/** `said` is the text that the store, the kubelet, the scheduler, a certificate or a denial contributes. */
type Incident = (world: World, said: string) => unknown;

const [minority, majority, all] = [
  ['arc-4'],
  ['arc-2', 'arc-3', 'arc-4'],
  [0, 1, 2, 3, 4].map((each) => `arc-${each}`),
];
const time = '2027-01-01T00:00:00Z';

const container = (state: object) => ({
  podIP: '10.0.1.1',
  containerStatuses: [{ name: 'store', ready: false, restartCount: 5, ...state }],
});

/** The status of a pod that is down. */
export const podStatuses = {
  'crash-loops': (said: string) => ({
    phase: 'Running',
    ...container({
      state: { waiting: { reason: 'CrashLoopBackOff', message: said } },
      lastState: { terminated: { exitCode: 1, reason: said, message: said, startedAt: time, finishedAt: time } },
    }),
  }),
  'has no image': (said: string) => ({
    phase: 'Pending',
    ...container({ state: { waiting: { reason: 'ImagePullBackOff', message: said } } }),
  }),
  'cannot start': (said: string) => ({
    phase: 'Pending',
    ...container({ state: { waiting: { reason: said, message: said } } }),
  }),
  'is not scheduled': (said: string) => ({
    phase: 'Pending',
    conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message: said }],
  }),
  'was evicted': (said: string) => ({ phase: 'Failed', reason: 'Evicted', message: said }),
};

const readFailures: readonly ReadFailure[] = ['timeout', 'tls', 'unauthorized', 'invalid', 'sealed', 'removed'];

const ofPods = (who: string, pods: readonly string[]): readonly (readonly [string, Incident])[] => [
  ...Object.entries(podStatuses).map(([what, status]): [string, Incident] => [
    `${who} ${what}`,
    (world, said) => down(world, pods, status(said)),
  ]),
  ...readFailures.map((failure): [string, Incident] => [
    `${who} fails with ${failure}`,
    (world, said) => fail(world, pods, failure, said),
  ]),
  [`${who} is gone`, (world) => pods.forEach((name) => world.delete('pods', name))],
];

export const incidents: Readonly<Record<string, Incident>> = {
  'nothing is wrong': () => undefined,
  ...Object.fromEntries([...ofPods('one pod', minority), ...ofPods('a majority', majority)]),
  'every pod rejects the credentials': (world, said) => fail(world, all, 'unauthorized', said),
  'every pod is unreachable': (world, said) => fail(world, all, 'unreachable', said),
  // The released operator reads `alarm`.
  'the store has an alarm': (world, said) =>
    report(world, { alarms: [{ name: said, members: ['arc-0'] }], alarm: said } as Partial<View>),
  'the store cannot list its records': (world, said) => report(world, { recordsError: said }),
  'a pod has left the cluster': (world, said) => {
    world.store.voters(...all.slice(0, -1));
    world.store.reading = (id) => (id === 'arc-4' ? { kind: 'notClustered', message: said } : undefined);
  },
  'the store rejects a removal': (world, said) => {
    Object.assign(world.store, { appliesRemovals: false, removalResponse: { kind: 'rejected', message: said } });
    world.scale(4);
  },
  'a scale-down has lost quorum': (world) => world.scale(2),
  'a scaling step is denied': (world, said) => {
    before(world, 'update', 'statefulsets/scale', failing('forbidden', said), Infinity);
    edit(world, { ...guard, replicas: 3 });
  },
  'the budget is denied': (world, said) => {
    world.kube.remove('poddisruptionbudgets', 'raftcluster-arc');
    before(world, 'create', 'poddisruptionbudgets', failing('forbidden', said), Infinity);
  },
  'an eviction is denied': (world, said) => {
    before(world, 'create', 'pods/eviction', failing('forbidden', said), Infinity);
    roll(world);
  },
  'a rollout waits for a pod that hangs': (world, said) => {
    fail(world, ['arc-1'], 'timeout', said);
    roll(world);
  },
  'a rollout waits for quorum': (world, said) => {
    down(world, majority, podStatuses['crash-loops'](said));
    roll(world);
  },
  'the guard is lifted': (world) => edit(world, guard, lifted),
  'the RaftCluster is suspended': (world) => edit(world, { ...guard, suspend: true }),
  'the client certificate has expired': (world, said) => {
    const notAfter = new Date(world.clock.now().wall - 1000);
    const { cert, key } = certificate({ commonName: said.slice(0, 64), notBefore: new Date(0), notAfter });
    world.kube.put(secret('client', { 'tls.crt': cert, 'tls.key': key }));
    edit(world, { ...guard, admin: { scheme: 'HTTPS', clientCertificateSecretRef: { name: 'client' } } });
  },
};

/** The objects of a namespace, by the plural of their resource. */
export type Objects = Readonly<Record<string, readonly KubeObject[]>>;

/** Five guarded voters, some minutes after the incident began. */
export async function objectsAfter(incident: string, said = 'It went wrong'): Promise<Objects> {
  return objectsOnceDone((world) => incidents[incident]?.(world, said));
}

/** This is not among the incidents, because older releases call it healthy. */
export async function objectsWithoutReadyPod(): Promise<Objects> {
  const conditions = [{ type: 'Ready', status: 'False', lastTransitionTime: '2020-01-01T00:00:00Z' }];
  const containerStatuses = [
    { name: 'store', ready: false, state: { running: { startedAt: '2020-01-01T00:00:00Z' } } },
  ];
  return objectsOnceDone((world) => {
    for (const name of all) {
      const { status, ...rest } = pod(name);
      world.apply({ ...rest, status: { ...(status as object), conditions, containerStatuses } });
    }
  });
}

async function objectsOnceDone(incident: (world: World) => unknown): Promise<Objects> {
  const world = World.healthy(guard);
  const reconcile = async (...pauses: readonly number[]) => {
    for (const pause of pauses) {
      await world.clock.advance(pause);
      // The reconciler throws some refusals after it has reported them.
      await world.reconcile().catch(() => undefined);
      world.budgets.process();
    }
  };
  await reconcile(0, 0);
  await incident(world);
  await reconcile(0, 10_000, 61_000, 1000, 300_000, 1000);
  return Object.fromEntries(['raftclusters', 'statefulsets', 'pods'].map((plural) => [plural, world.kube.all(plural)]));
}

function down(world: World, pods: readonly string[], status: object): void {
  for (const name of pods) world.apply({ ...pod(name), status });
  fail(world, pods, 'unreachable', 'connection refused');
}

/** Without a majority, the other pods know no leader. */
function fail(world: World, pods: readonly string[], failure: ReadFailure, message: string): void {
  if (pods.length >= majority.length) world.store.leader = '';
  world.store.reading = (id) => {
    if (pods.includes(id) || id === '?') return { kind: 'failed', failure, message };
    const view = world.store.view(id);
    return { kind: 'view', view: world.store.leader === '' ? { ...view, leaderId: null, leaderContact: null } : view };
  };
}

function report(world: World, change: Partial<View>): void {
  world.store.reading = (id) => ({ kind: 'view', view: { ...world.store.view(id), ...change } });
}

function roll(world: World): void {
  world.apply({ ...statefulSet(), status: { observedGeneration: 1, replicas: 5, updateRevision: 'b' } });
}
