import { afterAll, expect, test } from '@jest/globals';

import type * as k8s from '../../../src/kube/models.ts';
import type { CaseName } from '../../cluster/recorder/cases.ts';
import { phaseOf } from '../../cluster/recorder/phases.ts';
import { readRecordings } from '../../cluster/recorder/recordings.ts';
import type { KubeClient } from '../kube-client.ts';
import { Processes } from '../processes.ts';
import { RunFolder } from '../run-folder.ts';
import { waitUntil } from '../wait-until.ts';
import { Faults } from './faults.ts';
import { PodRunner } from './pod-runner.ts';
import type { Container, Pod, Volume } from './pod.ts';
import { Readiness } from './readiness.ts';

const [run, processes, readiness] = [new RunFolder(), new Processes(), new Readiness(true)];
const recordings = Map.groupBy(readRecordings(), (each) => each.case);

afterAll(async () => {
  processes.killAll();
  await readiness.close();
  run.remove();
});

/** What the operator reads of a status with one container. A pod that has ended has no address of its own. */
function summaryOf({ phase, podIP, conditions = [], containerStatuses: [container] = [] }: k8s.PodStatus): string {
  const ready = conditions.find(({ type }) => type === 'Ready')?.status;
  const address = podIP === undefined ? 'no address' : 'an address';
  return `${phase}, ${address}, Ready ${ready}, ${container?.restartCount} restarts, ${container && phaseOf(container)}`;
}

interface Twin extends Partial<Container> {
  readonly script?: string;
  readonly volumes?: readonly Volume[];
  /** Deletes the pod once it is Ready, with a grace period of so many seconds. */
  readonly grace?: number;
}

const neverReady = { readinessProbe: { exec: { command: ['sh', '-c', 'exit 1'] } } };
const stays = 'while :; do sleep 0.1; done';
const onceTrapped = { readinessProbe: { exec: { command: ['sh', '-c', 'test -e trapped'] } } };
const secretKeyRef = { name: 'missing', key: 'password' };

const twins: Readonly<Partial<Record<CaseName, Twin>>> = {
  healthy: { script: stays },
  'crash-loop': { script: 'exit 1', ...neverReady },
  'exit-0-loop': { script: 'exit 0', ...neverReady },
  'pull-store': { image: 'missing' },
  'env-secret': { env: [{ name: 'PASSWORD', valueFrom: { secretKeyRef } }] },
  'mount-secret': { volumes: [{ name: 'extra', secret: { secretName: 'missing' } }] },
  'mount-config-map': { volumes: [{ name: 'extra', configMap: { name: 'missing' } }] },
  deleted: { script: `trap 'exit 0' TERM; touch trapped; ${stays}`, ...onceTrapped, grace: 60 },
  'deleted-and-killed': { script: `trap '' TERM; touch trapped; ${stays}`, ...onceTrapped, grace: 1 },
};

/** The distinct statuses that the node agent reports, up to `last`. */
async function reportedFor(name: string, { script = '', volumes = [], grace, ...container }: Twin, last: string) {
  const reported: string[] = [];
  const kube = {
    find: async () => undefined,
    delete: async () => undefined,
    patch: async (_: unknown, { status }: { status: k8s.PodStatus }) => reported.push(summaryOf(status)),
  } as unknown as KubeClient;
  const host = { kube, run, images: { busybox: '/bin/sh' }, hostIP: '127.0.0.1', extraEnv: () => ({}) };
  const containers = [{ name: 'etcd', image: 'busybox', args: ['-c', script], ...container }];
  const pod: Pod = { metadata: { name, uid: name }, spec: { containers, volumes } };
  const runner = new PodRunner(
    { host, processes, readiness, faults: new Faults(), isCrowded: false },
    pod,
    '127.0.0.1',
  );
  try {
    if (grace !== undefined) {
      await waitUntil(`${name} to be Ready`, { timeout: 20_000 }, () => runner.ready);
      const deletion = { deletionTimestamp: new Date().toISOString(), deletionGracePeriodSeconds: grace };
      runner.update({ ...pod, metadata: { ...pod.metadata, ...deletion } });
    }
    await waitUntil(`the status "${last}"`, { timeout: 20_000 }, () => reported.includes(last));
    return [...new Set(reported.slice(0, reported.indexOf(last) + 1))];
  } finally {
    runner.forget();
    await runner.done;
  }
}

test.concurrent.each(Object.entries(twins))(
  'the node agent reports only statuses that a kubelet reported for %s, in that order and up to its last',
  async (name, twin) => {
    const real = (recordings.get(name) ?? []).map(({ status }) => summaryOf(status));
    const reported = await reportedFor(name, twin, real.at(-1) ?? '');
    expect(reported).toEqual([...new Set(real)].filter((each) => reported.includes(each)));
  },
  240_000,
);
