import type { Facts, PodFacts } from '../../membership/model/observation.ts';
import { crashLoop } from '../../membership/model/pod-problem.ts';
import type { FailingContainer } from '../../membership/model/pod-problem.ts';
import type { Clock } from '../../ports/clock.ts';
import { minRestarts } from '../cache/containers.ts';
import type { CachedContainer } from '../cache/containers.ts';
import type { CachedPod } from '../cache/projections.ts';

// A status alone does not show whether a container fails: it keeps its restarts and its last exit for as long as the pod
// exists. That takes the time, and the admin port to tell the store from its sidecars. The cache has neither.

type Pod = PodFacts & Pick<CachedPod, 'containers'>;
type Failure = Pick<FailingContainer, 'state' | 'problem' | 'killer'>;

/** The kubelet resets its backoff after a run this long. A start script that hangs until a probe kills it runs for minutes. */
const shortRun = 600_000;
/** Milliseconds in which the kubelet restarts a container after its first exit, or a sidecar becomes Ready. */
const moment = 30_000;
/** The kubelet gives up an attempt to mount a pod's volumes after this many milliseconds. */
const slowStart = 120_000;

/** The same facts if no container fails. */
export function withFailingContainers(facts: Facts, clock: Pick<Clock, 'now'>): Facts {
  const { settings } = facts.cluster;
  if ('invalid' in settings || !hasSuspects(facts.pods)) return facts;
  const { wall } = clock.now();
  const pods = new Map(facts.pods);
  for (const [name, pod] of pods) if (pod !== 'absent') pods.set(name, withFailing(pod, settings.adminPort, wall));
  return { ...facts, pods };
}

function hasSuspects(pods: ReadonlyMap<string, Pod | 'absent'>): boolean {
  for (const pod of pods.values()) if (pod !== 'absent' && pod.containers !== undefined) return true;
  return false;
}

/** Adds `failing` and `crashLooping`. The same object if no container fails. `now` is in wall milliseconds. */
export function withFailing<Each extends Pod>(pod: Each, adminPort: number, now: number): Each {
  const { containers } = pod;
  if (containers === undefined) return pod;
  const store = storeAmong(
    containers.filter(({ kind }) => kind === 'regular'),
    adminPort,
  );
  const blocker = containers.find((each) => blocksStart(each, store));
  const sidecars = containers.filter((each) => each !== store && each.kind !== 'init');
  const suspects = [blocker, store, ...sidecars].filter((each) => each !== undefined);
  const first = blocker ?? store;
  const [container, failure] =
    firstOf(suspects, (each) => failureOf(each, now, each === first)) ??
    firstOf(suspects, (each) => delayOf(each, { pod, first, store, now })) ??
    [];
  if (!container || !failure) return pod;
  const role = container === store ? 'store' : container.kind === 'init' ? 'init' : 'sidecar';
  const failing = { name: container.name, role, ...failure, ...(!container.isFirst && { needsName: true }) } as const;
  return { ...pod, failing, ...(role === 'store' && failure.state === 'looping' && { crashLooping: true }) };
}

/** Linkerd puts its proxy before the application, and Istio can. */
const meshProxies: ReadonlySet<string> = new Set(['istio-proxy', 'linkerd-proxy']);

/** The store's own container, among the regular ones in the order of the spec. */
export function storeAmong<Each extends Pick<CachedContainer, 'name' | 'ports'>>(
  regular: readonly Each[],
  adminPort: number,
): Each | undefined {
  return regular.find(({ ports }) => ports.includes(adminPort)) ?? regular.find(({ name }) => !meshProxies.has(name));
}

/** Once the pod is initialized, the kubelet restarts the store without waiting for a native sidecar. */
function blocksStart({ kind, hasPassed }: CachedContainer, store: CachedContainer | undefined): boolean {
  if (kind === 'regular' || hasPassed || store?.state === 'running') return false;
  return kind === 'init' || (store?.state === 'waiting' && store.problem === undefined);
}

function firstOf(containers: readonly CachedContainer[], judge: (container: CachedContainer) => Failure | undefined) {
  return containers.map((each) => [each, judge(each)] as const).find(([, failure]) => failure !== undefined);
}

/** A single exit matters only in the container that the store needs now. */
function failureOf(container: CachedContainer, now: number, isNeeded: boolean): Failure | undefined {
  const { state, problem, restarts, lastRun } = container;
  if (state === 'running' || state === undefined)
    return isLooping(container, now) ? crash('looping', container) : undefined;
  // The kubelet backs off from a command that it cannot run as it does from a crash.
  if (lastRun?.reason === 'StartError') return { state: 'blocked', problem: 'RunContainerError' };
  if (state === 'waiting' && problem !== crashLoop)
    return problem === undefined ? undefined : { state: 'blocked', problem };
  if (isLooping(container, now)) return crash('looping', container);
  if (state === 'waiting' || (restarts > 0 && (lastRun?.duration ?? 0) <= shortRun))
    return crash('crashing', container);
  if (now >= (lastRun?.finishedAt ?? now) + moment) return { state: 'blocked', problem: lastRun?.reason ?? crashLoop };
  return isNeeded ? { state: 'exited', ...killerOf(container, false) } : undefined;
}

/** A container that runs has left its loop once it has clearly outlasted its last run. */
function isLooping({ state, restarts, lastRun, startedAt }: CachedContainer, now: number): boolean {
  const duration = lastRun?.duration ?? Infinity;
  if (restarts < minRestarts || duration > shortRun) return false;
  return state !== 'running' || now - (startedAt ?? now) < Math.min(2 * duration + moment, shortRun);
}

function crash(state: 'crashing' | 'looping', container: CachedContainer): Failure {
  return { state, problem: crashLoop, ...killerOf(container, state === 'looping') };
}

/** The exit codes of a process that obeys SIGTERM, that gets SIGKILL, and that SIGTERM ends. */
const stoppedCodes: ReadonlySet<number | undefined> = new Set([0, 137, 143]);

function killerOf({ lastRun, isProbed }: CachedContainer, isRepeated: boolean): Pick<Failure, 'killer'> {
  if (lastRun?.reason === 'OOMKilled') return { killer: 'memory' };
  return isRepeated && isProbed && stoppedCodes.has(lastRun?.exitCode) ? { killer: 'probe' } : {};
}

interface Scene {
  readonly pod: Pod;
  /** The container that has to start next. */
  readonly first: CachedContainer | undefined;
  readonly store: CachedContainer | undefined;
  readonly now: number;
}

/** A volume that cannot be mounted leaves no trace in the status, apart from the time that passes. */
function delayOf(container: CachedContainer, { pod, first, store, now }: Scene): Failure | undefined {
  if (pod.terminating) return undefined;
  if (store?.state === 'waiting')
    return container === first && now >= (pod.startingSince ?? now) + slowStart ? { state: 'slow' } : undefined;
  const { state, isReady, startedAt = now } = container;
  const since = Math.max(startedAt, store?.startedAt ?? now);
  return store?.isReady === true && state === 'running' && !isReady && now >= since + moment
    ? { state: 'unready' }
    : undefined;
}
