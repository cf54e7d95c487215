/** Stores that are new, or wake from 0. */
import { refOf } from '../../testbed/kube-object.ts';
import { isStatefulSet } from '../../twins/stateful-set.ts';
import type { Subject } from '../subject.ts';
import type { Failure, Scenario } from './cell.ts';
import { CRASH_LOOP, podNamed } from './pods.ts';

export const starts: Readonly<Record<string, Failure>> = {
  'slow-install': slowInstall,
  'slow-wake': slowWake,
  'crashed-wake': crashedWake,
};

const starting = { canWrite: false, disablesVoter: true, isRoutine: true, alerts: ['RaftClusterStateUnknown'] };
const STARTING = /store is starting/;

/** No node has room yet, as under a node autoscaler. */
function slowInstall(): Scenario {
  const setUnschedulable = (subject: Subject, on: boolean) => {
    for (const pod of allPods(subject)) subject.agent.unschedulable(subject.keyOf(pod), on);
  };
  return {
    ...starting,
    installs: true,
    cause: [STARTING, podNamed(1), /unschedulable/i],
    fail: async (subject) => {
      setUnschedulable(subject, true);
      await subject.twin.install();
    },
    remedy: {
      title: 'add a node',
      advice: /kubectl describe pod/,
      apply: async (subject) => {
        setUnschedulable(subject, false);
        await subject.during(subject.twin.complete());
      },
    },
  };
}

/** The first pod runs, and the others wait for their image. */
function slowWake(): Scenario {
  const slow = (subject: Subject) => subject.pods([1, 2]).map((pod) => subject.keyOf(pod));
  return {
    ...starting,
    cause: [STARTING, podNamed(1), podNamed(2)],
    fail: (subject) => hibernateAndWake(subject, async () => slow(subject).forEach((key) => subject.agent.hold(key))),
    remedy: {
      title: 'wait for the image',
      advice: /kubectl describe pod/,
      apply: async (subject) => slow(subject).forEach((key) => subject.agent.release(key)),
    },
  };
}

/** A typo entered the ConfigMap while the store rested. */
function crashedWake(): Scenario {
  const configure = async ({ cluster, twin: { namespace } }: Subject, setting: string) => {
    const ref = { apiVersion: 'v1', kind: 'ConfigMap', namespace, name: 'settings' };
    await cluster.bed.kube.patch(ref, { data: { setting } });
  };
  return {
    canWrite: false,
    disablesVoter: true,
    cause: [podNamed(0), CRASH_LOOP],
    alerts: ['RaftClusterQuorumLost'],
    fail: (subject) => hibernateAndWake(subject, () => configure(subject, 'typo')),
    remedy: {
      title: 'fix the ConfigMap',
      advice: /\blogs?\b/,
      apply: (subject) => configure(subject, subject.twin.store.setting.value),
    },
  };
}

/** Hibernates as the scale-down guard requires. The operator is resumed before the pods run, as by one commit. */
async function hibernateAndWake(subject: Subject, meanwhile: () => Promise<void>): Promise<void> {
  const { cluster, twin, name } = subject;
  const { kube } = cluster.bed;
  const ref = { apiVersion: 'raftcluster.dev/v1alpha1', kind: 'RaftCluster', namespace: twin.namespace, name };
  const annotations = { 'raftcluster.dev/allow-hibernation': 'true' };
  await kube.patch(ref, { metadata: { annotations }, spec: { suspend: true } });
  await subject.require('the suspension', () => subject.condition('Suspended') !== undefined);
  const sets = setsOf(subject);
  const scale = (what: string, replicasOf: (set: (typeof sets)[number]) => number) =>
    // The admission policy learns of the RaftCluster a moment later.
    subject.require(what, async () => {
      for (const set of sets) await kube.patch(refOf(set), { spec: { replicas: replicasOf(set) } });
      return true;
    });
  // Otherwise some of Arc's members would leave as they stop.
  subject.agent.ungraceful(twin.namespace);
  await scale('the scale-down', () => 0);
  await subject.require('the pods to be deleted', () => cluster.view.pods(twin.namespace).length === 0);
  subject.agent.ungraceful(twin.namespace, false);
  await meanwhile();
  await scale('the scale-up', ({ spec }) => spec.replicas);
  await kube.patch(ref, { spec: { suspend: false } });
}

function setsOf({ twin }: Subject) {
  return twin.store.manifests().filter(isStatefulSet);
}

function allPods(subject: Subject): readonly string[] {
  return setsOf(subject).flatMap(({ metadata, spec }) =>
    Array.from({ length: spec.replicas }, (_, ordinal) => `${metadata.name}-${ordinal}`),
  );
}
