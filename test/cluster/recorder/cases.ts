import {
  type Behavior,
  crashes,
  exhaustMemory,
  failsAtFirst,
  lowMemory,
  missingImage,
  neverReady,
  probe,
  runsOutOfMemory,
} from './containers.ts';
import { all, ended, exited, isReady, type Milestone, ready, runs, unready, unscheduled, waits } from './milestones.ts';
import {
  bitnamiEtcd,
  natsChart,
  plainEtcd,
  type Shape,
  vaultChart,
  withIstio,
  withLinkerd,
  withSpec,
} from './shapes.ts';

export interface Case {
  readonly shape: Shape;
  /** What the recorder waits for and does, in order. The recording ends with the last. */
  readonly steps: readonly (Milestone | 'delete' | 'evict' | 'gone' | 'loseNode')[];
  /** The node whose kubelet enforces storage limits, or the one that is lost. They are the same. */
  readonly isOnSecondNode?: true;
}

const pod = (shape: Shape, ...steps: Case['steps']): Case => ({ shape, steps });

/** Three restarts pass through every phase of a crash loop. The kubelet reports the backoff only on a later sync. */
const loops = (name: string) => [exited(name, 3), waits(name, 'CrashLoopBackOff')];
const pullFails = (name: string) => [waits(name, 'ErrImagePull'), waits(name, 'ImagePullBackOff')];
const recovers = (name: string, restarts: number) => all(runs(name, restarts), ready);

const hangs = 'serve; sleep 40; kill -STOP $server; stay';
const turnsUnready = 'serve; sleep 40; rm /tmp/www/ready; stay';
/** Runs well for long enough that the store starts, and then never again. */
const breaksLater: Behavior = { script: 'if [ $run = 1 ]; then serve; sleep 40; fi; sleep 3; exit 1' };
const exitsOnce: Behavior = { script: 'serve; if [ $run = 1 ]; then sleep 40; exit 1; fi; stay' };
const fromSecret = { env: [{ name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'missing', key: 'password' } } }] };

function mounting(volume: object): Shape {
  const store = { volumeMounts: [{ name: 'extra', mountPath: '/extra' }] };
  return withSpec(vaultChart(store), { volumes: [{ name: 'extra', ...volume }] });
}

export const cases = {
  healthy: pod(plainEtcd(), ready),
  'healthy-in-mesh': pod(withIstio(bitnamiEtcd(), 'native'), ready),
  'old-restarts-hang': pod(bitnamiEtcd(failsAtFirst(2, hangs)), recovers('etcd', 2), unready),
  'old-restarts-unready': pod(natsChart({ store: failsAtFirst(2, turnsUnready) }), recovers('nats', 2), unready),
  'old-restarts-sealed': pod(vaultChart(failsAtFirst(2, neverReady.script)), runs('vault', 2)),

  'crash-loop': pod(plainEtcd(crashes), ...loops('etcd')),
  'crash-loop-ready': pod(plainEtcd({ script: 'serve; sleep 8; exit 1' }), ...loops('etcd')),
  'crash-loop-behind-proxy': pod(withLinkerd(bitnamiEtcd(crashes), 'ordinary'), ...loops('etcd')),
  'crash-loop-with-sidecar': pod(natsChart({ store: crashes, reloader: crashes }), ...loops('nats')),
  'exit-0-loop': pod(plainEtcd({ script: 'sleep 3' }), ...loops('etcd')),
  'missing-command': pod(plainEtcd({ command: ['/missing'] }), ...loops('etcd')),

  'init-slow': pod(bitnamiEtcd({}, { script: 'sleep 30' }), ready),
  'init-fails': pod(bitnamiEtcd({}, crashes), ...loops('volume-permissions')),
  'init-failed-before': pod(bitnamiEtcd({ script: turnsUnready }, failsAtFirst(2, 'exit 0')), ready, unready),
  'init-failed-once-crash-loop': pod(bitnamiEtcd(crashes, failsAtFirst(1, 'exit 0')), ...loops('etcd')),

  'sidecar-after-crashes': pod(natsChart({ exporter: crashes }), isReady('nats'), ...loops('prom-exporter')),
  'sidecar-before-crashes': pod(withLinkerd(plainEtcd(), 'ordinary', crashes), ...loops('linkerd-proxy')),
  'sidecar-unready': pod(withIstio(plainEtcd(), 'ordinary', neverReady), all(isReady('etcd'), runs('istio-proxy'))),
  'sidecar-restarted': pod(
    natsChart({ store: { script: 'serve; sleep 70; kill -STOP $server; stay' }, reloader: failsAtFirst(2) }),
    recovers('reloader', 2),
    unready,
  ),
  'native-sidecar-never-starts': pod(withIstio(plainEtcd(), 'native', crashes), ...loops('istio-proxy')),
  'native-sidecar-crashes': pod(withLinkerd(plainEtcd(), 'native', breaksLater), ready, ...loops('linkerd-proxy')),
  'native-sidecar-unready': pod(withIstio(vaultChart(), 'native', neverReady), isReady('vault')),
  'native-sidecar-restarted': pod(withIstio(plainEtcd(), 'native', exitsOnce), ready, recovers('istio-proxy', 1)),

  'oom-loop': pod(bitnamiEtcd(runsOutOfMemory), ...loops('etcd')),
  'oom-once': pod(
    plainEtcd({
      script: `serve; if [ $run = 1 ]; then sleep 20; ${exhaustMemory}; fi; ${turnsUnready.slice(7)}`,
      ...lowMemory,
    }),
    recovers('etcd', 1),
    unready,
  ),
  'oom-sidecar': pod(withIstio(plainEtcd(), 'ordinary', runsOutOfMemory), ...loops('istio-proxy')),
  'oom-init': pod(bitnamiEtcd({}, runsOutOfMemory), ...loops('volume-permissions')),

  'pull-store': pod(plainEtcd(missingImage), ...pullFails('etcd')),
  'pull-init': pod(bitnamiEtcd({}, missingImage), ...pullFails('volume-permissions')),
  'pull-sidecar': pod(natsChart({ exporter: missingImage }), isReady('nats'), ...pullFails('prom-exporter')),
  'pull-native-sidecar': pod(withIstio(plainEtcd(), 'native', missingImage), ...pullFails('istio-proxy')),

  'mount-secret': pod(mounting({ secret: { secretName: 'missing' } }), waits('vault', 'ContainerCreating')),
  'mount-config-map': pod(mounting({ configMap: { name: 'missing' } }), waits('vault', 'ContainerCreating')),
  'mount-host-path': pod(
    mounting({ hostPath: { path: '/missing/disk', type: 'Directory' } }),
    waits('vault', 'ContainerCreating'),
  ),
  'missing-pvc': pod(mounting({ persistentVolumeClaim: { claimName: 'missing' } }), unscheduled),
  'env-secret': pod(plainEtcd(fromSecret), waits('etcd', 'CreateContainerConfigError')),

  'startup-probe': pod(plainEtcd({ startupProbe: probe(2379, '/missing') }), ...loops('etcd')),
  'readiness-probe': pod(plainEtcd({ script: turnsUnready }), ready, unready),
  'liveness-probe': pod(
    plainEtcd({
      script: 'serve; sleep 3600',
      livenessProbe: { ...probe(2379, '/missing'), terminationGracePeriodSeconds: 2 },
    }),
    ...loops('etcd'),
  ),

  unschedulable: pod(withSpec(plainEtcd(), { nodeSelector: { 'kubernetes.io/hostname': 'missing' } }), unscheduled),
  deleted: pod(plainEtcd(), ready, 'delete', 'gone'),
  'deleted-in-mesh': pod(withIstio(natsChart({}), 'native'), ready, 'delete', 'gone'),
  'deleted-and-killed': pod(plainEtcd({ script: 'serve; sleep 3600' }), ready, 'delete', 'gone'),
  evicted: pod(bitnamiEtcd(), ready, 'evict', 'gone'),
  'evicted-for-storage': {
    ...pod(
      plainEtcd({
        // After an exit status of 0, the kubelet can report the pod as Succeeded, without a reason.
        script: `serve; trap 'exit 143' TERM; sleep 10; dd if=/dev/zero of=/data/full bs=1M count=8; sleep 3600 & wait $!`,
        resources: { limits: { 'ephemeral-storage': '4Mi' } },
      }),
      ended,
    ),
    isOnSecondNode: true,
  },
  'node-lost': { ...pod(plainEtcd(), ready, 'loseNode', unready), isOnSecondNode: true },
} as const satisfies Readonly<Record<string, Case>>;

export type CaseName = keyof typeof cases;
