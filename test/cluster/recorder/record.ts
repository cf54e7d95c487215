import type * as k8s from '../../../src/kube/models.ts';
import type { KubeClient } from '../../testbed/kube-client.ts';
import type { KubeObject } from '../../testbed/kube-object.ts';
import { watch } from '../../testbed/kube-watch.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import type { Case } from './cases.ts';

export interface WatchedPod extends KubeObject {
  readonly status: k8s.PodStatus;
}

/** One version of a pod, and the wall time at which the watch delivered it. */
export interface Version {
  readonly at: number;
  readonly pod: WatchedPod;
}

export interface Recorded {
  readonly versions: readonly Version[];
  /** Why the case did not reach its last step. */
  readonly failure?: string;
}

/** The versions of a pod so far. */
interface History {
  readonly versions: Version[];
  isGone: boolean;
}

export interface Stage {
  readonly kube: KubeClient;
  readonly namespace: string;
  readonly nodeOf: (run: Case) => string;
  readonly loseNode: () => Promise<void>;
  /** Ends the cases that have not finished. */
  readonly signal: AbortSignal;
}

/** Milliseconds. */
const STEP_TIMEOUT = 240_000;

/** Runs all cases at once. A node is lost only when its other cases have ended. */
export async function runAll(cases: Readonly<Record<string, Case>>, stage: Stage): Promise<Map<string, Recorded>> {
  const histories = new Map<string, History>();
  const historyOf = (name: string): History => {
    const history = histories.get(name) ?? { versions: [], isGone: false };
    histories.set(name, history);
    return history;
  };
  const handlers = {
    changed: (pod: WatchedPod) => historyOf(pod.metadata.name).versions.push({ at: Date.now(), pod }),
    gone: (pod: WatchedPod) => (historyOf(pod.metadata.name).isGone = true),
  };
  const watching = new AbortController();
  const pods = { apiVersion: 'v1', kind: 'Pod', namespace: stage.namespace };
  const watched = watch(stage.kube, pods, handlers, watching.signal);
  const beforeLoss: Promise<unknown>[] = [];
  const loseNode = () => Promise.all(beforeLoss).then(stage.loseNode);
  const playing = Object.entries(cases).map(async ([name, each]) => {
    const run = runCase(name, each, historyOf(name), { ...stage, loseNode });
    if (each.isOnSecondNode && !each.steps.includes('loseNode')) beforeLoss.push(run);
    return [name, await run] as const;
  });
  const results = await Promise.all(playing);
  watching.abort();
  await watched;
  return new Map(results);
}

/** Creates the case's pod, follows its steps, and returns every version of the pod up to the last step. */
async function runCase(name: string, run: Case, history: History, stage: Stage): Promise<Recorded> {
  const { kube, namespace, signal } = stage;
  const { versions } = history;
  const until = (what: string, holds: () => boolean) =>
    waitUntil(what, { timeout: STEP_TIMEOUT, interval: 250, signal }, holds);
  let reached = 0;
  try {
    await kube.create(manifestOf(name, namespace, run, stage.nodeOf(run)));
    for (const [index, step] of run.steps.entries()) {
      if (step === 'delete') await kube.delete({ apiVersion: 'v1', kind: 'Pod', namespace, name });
      else if (step === 'evict') await kube.evict(namespace, name);
      else if (step === 'loseNode') await stage.loseNode();
      else if (step === 'gone') await until('its deletion', () => history.isGone);
      else {
        const find = () => versions.findIndex(({ pod }, at) => at >= reached && step(pod.status));
        await until(`step ${index + 1}`, () => find() >= 0);
        reached = find();
      }
    }
    return { versions: history.isGone ? versions : versions.slice(0, reached + 1) };
  } catch (error) {
    return { versions: [...versions], failure: String(error) };
  }
}

export function manifestOf(name: string, namespace: string, { shape }: Case, node: string) {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace, annotations: shape.annotations ?? {} },
    spec: {
      nodeSelector: { 'kubernetes.io/hostname': node },
      automountServiceAccountToken: false,
      terminationGracePeriodSeconds: 5,
      ...shape.spec,
      volumes: [{ name: 'data', emptyDir: {} }, ...(shape.spec.volumes ?? [])],
    },
  };
}
