import { describe, expect, test } from '@jest/globals';

import type { Pod } from '../../../src/cli/kube/snapshot.ts';
import { podFailure } from '../../../src/cli/diagnosis/pod-failure.ts';
import { projectPod } from '../../../src/controller/cache/projections.ts';
import { withFailing } from '../../../src/controller/observe/failing-container.ts';
import type * as k8s from '../../../src/kube/models.ts';
import { cases } from '../../cluster/recorder/cases.ts';
import type { CaseName } from '../../cluster/recorder/cases.ts';
import { manifestOf } from '../../cluster/recorder/record.ts';
import { readRecordings, withTimes } from '../../cluster/recorder/recordings.ts';
import type { Recorded } from '../../cluster/recorder/recordings.ts';
import { cluster } from '../../membership/cluster.ts';
import { verifiedBy } from '../../membership/proof.ts';

// A diagnosis is the cause of the operator's first finding, and the kinds of its steps with the containers that they name.

const hangs = 'PodSilent: RestartPods';
const lostDisk = (log = 'ShowPreviousLog') => `MayHaveLostDisk: ReplaceMember, ${log}, RemoveEtcdMemberAndDeletePod`;
const cannotStart = 'PodNotRunning: DescribePod';
const nodeMatters = 'PodNotRunning: ReplaceMember, DescribePod';
const notStarted = 'PodNotStarted: DescribePod';
const outOfMemory = 'OutOfMemory: RaiseMemoryLimit, RestartPods';
const initFails = 'InitContainerFails: ShowInitLog volume-permissions';
const sidecarFails = (name: string) => `SidecarFails: ShowInitLog ${name}`;
const besideStore = (name: string) => `${sidecarFails(name)}, RestartPods`;
/** The second exit in a row, before the restarts amount to a loop. */
const crashed = (log = 'ShowPreviousLog') => `PodNotRunning: ReplaceMember, ${log}`;
/** Any pod may pass through these: it has not started, it restarts or stops, or it runs and has yet to respond. */
const transitions = ['InRange: LookAtEvents', 'InRange: LookAtPod', hangs];

/** If the store never responds: the diagnosis that lasts, and then those that may precede it. */
const expected: Readonly<Record<CaseName, readonly [last: string, ...earlier: string[]]>> = {
  healthy: [hangs],
  'healthy-in-mesh': [hangs],
  'old-restarts-hang': [hangs, crashed(), lostDisk()],
  'old-restarts-unready': [hangs, crashed(), lostDisk()],
  'old-restarts-sealed': [hangs, crashed(), lostDisk()],
  'crash-loop': [lostDisk(), crashed()],
  'crash-loop-ready': [lostDisk(), crashed()],
  'crash-loop-behind-proxy': [lostDisk('ShowPreviousLog etcd'), crashed('ShowPreviousLog etcd')],
  'crash-loop-with-sidecar': [lostDisk(), crashed(), besideStore('reloader')],
  'exit-0-loop': [lostDisk(), crashed()],
  'missing-command': [cannotStart],
  'init-slow': [hangs],
  'init-fails': [initFails],
  'init-failed-before': [hangs, initFails],
  'init-failed-once-crash-loop': [lostDisk(), crashed()],
  'sidecar-after-crashes': [besideStore('prom-exporter')],
  'sidecar-before-crashes': [besideStore('linkerd-proxy')],
  'sidecar-unready': [besideStore('istio-proxy')],
  'sidecar-restarted': [hangs, besideStore('reloader')],
  'native-sidecar-never-starts': [sidecarFails('istio-proxy')],
  'native-sidecar-crashes': [besideStore('linkerd-proxy')],
  'native-sidecar-unready': [besideStore('istio-proxy')],
  'native-sidecar-restarted': [hangs],
  'oom-loop': [outOfMemory],
  'oom-once': [hangs],
  'oom-sidecar': [outOfMemory],
  'oom-init': [outOfMemory],
  'pull-store': [cannotStart],
  'pull-init': ['InitContainerFails: DescribePod'],
  'pull-sidecar': ['SidecarFails: DescribePod, RestartPods'],
  'pull-native-sidecar': ['SidecarFails: DescribePod'],
  'mount-secret': [notStarted],
  'mount-config-map': [notStarted],
  'mount-host-path': [notStarted],
  'missing-pvc': [nodeMatters],
  'env-secret': [cannotStart],
  'startup-probe': [lostDisk('ShowPreviousLog, DescribePod'), crashed()],
  'readiness-probe': [hangs],
  'liveness-probe': [lostDisk('ShowPreviousLog, DescribePod'), crashed()],
  unschedulable: [nodeMatters],
  deleted: ['InRange: LookAtPod'],
  'deleted-in-mesh': ['InRange: LookAtPod'],
  'deleted-and-killed': ['InRange: LookAtPod'],
  evicted: ['InRange: LookAtPod'],
  'evicted-for-storage': [cannotStart],
  'node-lost': [nodeMatters],
};

const recordings = Map.groupBy(readRecordings(), (each) => each.case);
const names = Object.keys(cases) as CaseName[];
const [minutes, days] = [60, 86_400];

/** The second of three etcd voters has this status, `at` seconds after its creation. */
function diagnose(name: CaseName, { status, isTerminating }: Recorded, at: number, responds = false) {
  const world = verifiedBy('quorumRead', () => cluster().set('db').voters(3));
  world.reconcile();
  const [settings, { wall }] = [world.settings(), world.context().now];
  const { spec } = manifestOf(name, 'db', cases[name], 'node-1');
  const ofWorld = JSON.stringify(spec).replaceAll(String(cases[name].shape.adminPort), String(settings.adminPort));
  const object = {
    metadata: { name: 'db-1', uid: 'db-1-uid', resourceVersion: '1', ...(isTerminating && { deletionTimestamp: '-' }) },
    spec: JSON.parse(ofWorld) as k8s.PodSpec,
    status: withTimes(status, (seconds) => wall + (seconds - at) * 1000),
  };
  const { ownerUid: _, revision: __, ...facts } = withFailing(projectPod(object), settings.adminPort, wall);
  world.pod('db-1', facts);
  if (!responds) world.hangs('db-1');
  const [first] = world.reconcile().status.findings ?? [];
  const steps = first?.steps?.map(({ kind, values = [] }) => [kind, ...values].join(' ')) ?? [];
  const read = { ...projectPod(object), spec: object.spec, status: object.status, readAt: wall } as Pod;
  return { operator: first && `${first.cause}: ${steps.join(', ')}`, plugin: podFailure(read, settings) };
}

function lastOf(name: CaseName): Recorded {
  const last = recordings.get(name)?.at(-1);
  if (!last) throw new Error(`${name} was not recorded`);
  return last;
}

const later = (name: CaseName, seconds = 3 * minutes, responds = false) =>
  diagnose(name, lastOf(name), lastOf(name).at + seconds, responds);

describe.each(names)('a pod recorded as %s', (name) => {
  const [lasting, ...earlier] = expected[name];

  test('has the same diagnosis after minutes and after 90 days', () =>
    expect([later(name).operator, later(name, 90 * days).operator]).toEqual([lasting, lasting]));

  test('has no other cause on its way, and keeps its cause through the phases of a crash loop', () => {
    const loops = /loop|probe|fails|crashes/.test(name) && lasting !== hangs;
    for (const recorded of recordings.get(name) ?? []) {
      const { operator, plugin } = diagnose(name, recorded, recorded.at);
      const { containerStatuses = [], initContainerStatuses = [] } = recorded.status;
      const isInLoop = loops && [...containerStatuses, ...initContainerStatuses].some((it) => it.restartCount === 3);
      const allowed = isInLoop ? [lasting] : [lasting, ...earlier, ...transitions];
      expect(allowed.map((each) => `${recorded.at}s ${each}`)).toContain(`${recorded.at}s ${operator}`);
      if (plugin?.crash !== undefined) expect(operator).toMatch(new RegExp(`^${plugin.crash}:`));
    }
  });
});

test.each<[CaseName, string | undefined]>([
  ['healthy-in-mesh', undefined],
  ['old-restarts-unready', undefined],
  ['sidecar-restarted', undefined],
  ['native-sidecar-restarted', undefined],
  ['init-failed-before', undefined],
  ['oom-once', undefined],
  ['sidecar-before-crashes', sidecarFails('linkerd-proxy')],
  ['native-sidecar-crashes', sidecarFails('linkerd-proxy')],
  ['native-sidecar-unready', sidecarFails('istio-proxy')],
  ['oom-sidecar', 'OutOfMemory: RaiseMemoryLimit'],
])('a store that responds in a pod recorded as %s is not down, and its finding is %s', (name, operator) =>
  expect(later(name, 3 * minutes, true)).toEqual({ operator, plugin: undefined }),
);

test('the store that hung within a minute of its restarts is not crash-looping even then', () =>
  expect(later('old-restarts-hang', 0)).toEqual({ operator: hangs, plugin: undefined }));

test.each<[CaseName, string, string | undefined]>([
  ['crash-loop-behind-proxy', 'ShowContainerLog', 'etcd'],
  ['crash-loop-with-sidecar', 'ShowContainerLog', 'nats'],
  ['init-failed-once-crash-loop', 'ShowContainerLog', 'etcd'],
  ['init-fails', 'ShowContainerLog', 'volume-permissions'],
  ['native-sidecar-never-starts', 'ShowContainerLog', 'istio-proxy'],
  ['missing-command', 'DescribePod', undefined],
  ['pull-init', 'DescribePod', undefined],
  ['mount-secret', 'DescribePod', undefined],
  ['evicted-for-storage', 'DescribePod', undefined],
])('for a pod recorded as %s, the plugin suggests %s', (name, kind, container) =>
  expect(later(name).plugin?.details).toMatchObject({ kind, ...(container && { container }) }),
);

test('the plugin wants the previous log only of a container that runs again', () => {
  const phases = (recordings.get('crash-loop') ?? []).flatMap((recorded) => {
    const { details } = diagnose('crash-loop', recorded, recorded.at).plugin ?? {};
    const [state] = Object.keys(recorded.status.containerStatuses?.[0]?.state ?? {});
    return details?.kind === 'ShowContainerLog' ? `${state} ${details.isPrevious}` : [];
  });
  expect(new Set(phases)).toEqual(new Set(['terminated false', 'waiting false', 'running true']));
});
