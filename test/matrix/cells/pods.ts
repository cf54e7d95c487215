/** Pods that crash, stay Pending or hang. */
import type { PodFailure } from '../../twins/history.ts';
import type { StoreName } from '../stores/store.ts';
import type { Subject } from '../subject.ts';
import type { Failure, Scenario } from './cell.ts';

type Share = 'minority' | 'majority';

/** The first pod leads, so a majority includes the leader. */
const ORDINALS = { minority: [1], majority: [0, 1] };

export const CRASH_LOOP = /crash-?loop/i;

export const NO_REPLACEMENT = /^(?!.*(raft replace|lost its volume))/;

/** As the plugin quotes them, without the value. */
const TYPO_LINES = {
  etcd: /invalid value "…" for ETCD_SNAPSHOT_COUNT/,
  vault: /unknown log level: …/,
  nats: /\.conf:\d+:\d+: interface conversion: …/,
};

export const podFailures: Readonly<Record<string, Failure>> = {
  'minority-crashed': (store) => crashed('minority', store),
  'majority-crashed': (store) => crashed('majority', store),
  'minority-pending': () => pending('minority'),
  'majority-pending': () => pending('majority'),
  // Without a probe, a pod that hangs stays Ready.
  'minority-hung': () => ({ ...hung('minority'), setup: { probe: 'none' } }),
  'hung-after-restarts': hungAfterRestarts,
  'majority-hung': () => hung('majority'),
  'majority-hung-ready': () => ({ ...hung('majority'), setup: { probe: 'none' } }),
};

/** The name of a voter's pod, on any store. */
export function podNamed(ordinal: number): RegExp {
  return new RegExp(String.raw`\b(etcd|vault|nats|writer)-${ordinal}\b`);
}

/** A typo in a ConfigMap, which these pods read when they next start. */
function crashed(share: Share, store: StoreName): Scenario {
  const failure = (subject: Subject): PodFailure => ({ kind: 'badConfig', pods: subject.pods(ORDINALS[share]) });
  return {
    ...consequences(share, CRASH_LOOP),
    pluginCause: store === 'arc' ? [] : [/shows a bad setting/, TYPO_LINES[store], NO_REPLACEMENT, /^(?!.*typo)/],
    fail: (subject) => subject.tick({ do: 'fail', failure: failure(subject) }),
    remedy: {
      title: 'fix the ConfigMap',
      advice: /\blogs?\b/,
      apply: (subject) => subject.tick({ do: 'recover', failure: failure(subject) }),
    },
  };
}

/** The pods are lost, and no node has room for their replacements. */
export function pending(share: Share): Scenario {
  const setUnschedulable = (subject: Subject, on: boolean) => {
    for (const pod of subject.pods(ORDINALS[share])) subject.agent.unschedulable(subject.keyOf(pod), on);
  };
  return {
    ...consequences(share, /unschedulable|insufficient memory|cannot be scheduled/i),
    fail: async (subject) => {
      setUnschedulable(subject, true);
      await subject.lose(subject.pods(ORDINALS[share]));
    },
    remedy: {
      title: 'make room',
      advice: /kubectl describe pod|insufficient memory/i,
      apply: async (subject) => setUnschedulable(subject, false),
    },
  };
}

function hung(share: Share): Scenario {
  return {
    ...consequences(share, /respond|response|timed out|timeout|hang|hung/i),
    fail: (subject) => subject.tick({ do: 'fail', failure: { kind: 'hang', pods: subject.pods(ORDINALS[share]) } }),
  };
}

/** Seconds of good service after the last restart. */
const RECOVERY = 40;

/** The pod's status keeps two quick restarts, which say nothing about why it hangs later. */
function hungAfterRestarts(): Scenario {
  const scenario = hung('minority');
  return {
    ...scenario,
    cause: [...scenario.cause, /^(?![^]*(crash-?loop|lost its volume|raft replace))/i],
    fail: async (subject) => {
      const [key = subject.keyOf('')] = subject.pods(ORDINALS.minority).map((pod) => subject.keyOf(pod));
      const runs = () => subject.twin.site.running().some((pod) => pod.key === key && pod.pid !== undefined);
      for (let restarts = 0; restarts < 2; restarts++) {
        await subject.agent.kill(key);
        await subject.require('the pod to restart', runs);
      }
      await subject.wait(RECOVERY, () => false);
      await subject.require('the store to recover', () => subject.isHealthy);
      await scenario.fail(subject);
    },
  };
}

function consequences(share: Share, cause: RegExp): Omit<Scenario, 'fail'> {
  return {
    canWrite: share === 'minority',
    disablesVoter: true,
    cause: [...ORDINALS[share].map(podNamed), cause],
    alerts: [share === 'minority' ? 'RaftClusterNoFaultTolerance' : 'RaftClusterQuorumLost'],
  };
}
