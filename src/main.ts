import { measureMemory } from 'node:vm';
import manifest from '../package.json' with { type: 'json' };
import { describeBuild, ownBuild } from './api/version.ts';
import { fitHeap } from './heap.ts';
import { BodyBudget } from './http/body-buffer.ts';
import { createHttpClient } from './http/client.ts';
import { ConnectionPool } from './http/connection-pool.ts';
import {
  bytesForBodies,
  bytesForConnections,
  containerMemoryLimit,
  defaultLimit,
  MemoryBudget,
  memoryLimitFor,
} from './http/memory-budget.ts';
import { KubeClient } from './kube/kube-client.ts';
import { loadKubeConfig } from './kube/kube-config.ts';
import { createMessaging } from './messaging/client.ts';
import { Operator } from './operator.ts';
import { helpText, readOptions } from './options.ts';
import type { Options } from './options.ts';
import { createClock } from './ports/clock.ts';
import type { Clock } from './ports/clock.ts';
import { createRandom } from './ports/random.ts';
import { drivers } from './stores/drivers.ts';
import { watchConnections } from './telemetry/connection-watch.ts';
import { EventLoopWatch } from './telemetry/event-loop-watch.ts';
import { healthServer, metricsServer } from './telemetry/endpoints.ts';
import { ReadOnlyServer } from './telemetry/read-only-server.ts';
import { createLog } from './telemetry/log.ts';
import { MetricRegistry } from './telemetry/metric-registry.ts';
import { processSamples } from './telemetry/process-samples.ts';

/** Milliseconds until a slow shutdown is forced, before Kubernetes kills the process. */
const stopTimeout = 9000;
/**
 * Milliseconds for V8's background compilations to end. One that needs a garbage collection would wait for the main thread,
 * while `process.exit` waits for it (nodejs/node#54918).
 */
const exitDelay = 100;
/** Milliseconds that `--check` waits for the caches to sync. */
const checkTimeout = 20_000;

async function main(): Promise<void> {
  const options = readOptions(process.argv.slice(2), process.env);
  if (options === 'help') return void process.stdout.write(helpText());
  if (options === 'version') return void process.stdout.write(`${manifest.name} ${describeBuild(ownBuild)}\n`);
  const log = createLog(options.logLevel);
  const clock = createClock();
  const stop = new AbortController();
  for (const name of ['SIGTERM', 'SIGINT'] as const) {
    process.once(name, () => {
      log.info({ signal: name }, 'Stopping');
      stop.abort();
      clock.after(stopTimeout, () => process.exit(1));
    });
  }
  const connection = {
    ...(await loadKubeConfig(options.kubeconfig, process.env)),
    userAgent: `${manifest.name}/${manifest.version} (${process.platform}/${process.arch})`,
  };
  const metrics = new MetricRegistry();
  const memoryLimit = options.memoryLimit ?? containerMemoryLimit();
  const budget = new MemoryBudget(() => bytesForConnections(memoryLimit, operator.size() ?? 0));
  const pool = new ConnectionPool(budget, clock, new BodyBudget(bytesForBodies(memoryLimit)));
  const operator: Operator = new Operator({
    client: new KubeClient(connection, createHttpClient, clock, metrics),
    createHttpClient: (client) => createHttpClient(client, pool),
    connectMessaging: createMessaging(),
    drivers,
    clock,
    random: createRandom(),
    log,
    metrics,
    namespace: options.namespace,
    leaseNamespace: leaseNamespace(options, connection.namespace),
    leaseTimes: options.leaseTimes,
    host: options.host,
    stopping: stop.signal,
  });
  if (options.check) return check(operator);
  fitHeap(clock, {
    clusters: () => operator.size(),
    memoryLimit: memoryLimit ?? defaultLimit,
    memoryUsage: () => process.memoryUsage(),
    collect: collectIncrementally,
  });
  const onFault = (error: unknown): void => log.error({ error }, 'Internal error while serving an HTTP request');
  const loop = new EventLoopWatch(clock);
  const health = healthServer(
    { hung: () => [...operator.hung(), ...loop.stalled()], unready: () => operator.unready() },
    onFault,
  );
  const connections = watchConnections(clock, log, () => {
    const { overBudget, bytes } = pool.demand();
    return { overBudget, neededLimit: memoryLimitFor(bytes, operator.size() ?? 0) };
  });
  const sampled = { ...operator.samples(), ...loop.samples(), ...connections, ...processSamples };
  const served = metricsServer(() => metrics.expose(sampled), onFault);
  const healthPort = await health.listen(options.healthAddress);
  const metricsPort = options.metricsAddress && (await served.listen(options.metricsAddress));
  const page = options.uiAddress && (await pageServer(operator, options.host, clock, onFault));
  const uiPort = options.uiAddress && (await page?.listen(options.uiAddress));
  const ports = { healthPort, metricsPort, uiPort };
  log.info({ server: connection.server, namespace: options.namespace ?? '(all)', ...ports }, 'Started');
  await operator.run();
  health.close();
  served.close();
  page?.close();
  log.info({}, 'Stopped');
  setTimeout(() => process.exit(0), exitDelay);
}

/** Loads the status page's code only if the page is enabled. */
async function pageServer(
  operator: Operator,
  replica: string,
  clock: Clock,
  onFault: (error: unknown) => void,
): Promise<ReadOnlyServer> {
  const { statusPage } = await import('./page/status-page.ts');
  const page = statusPage({
    clusters: () => operator.clusters(),
    cluster: (namespace, name) => operator.cluster(namespace, name),
    podState: ({ metadata }, name) => operator.podState(metadata.namespace, name),
    isLeading: () => operator.isLeading(),
    unready: () => operator.unready(),
    now: () => clock.now().wall,
    replica,
  });
  return new ReadOnlyServer(page, onFault);
}

async function check(operator: Operator): Promise<void> {
  const deadline = new AbortController();
  // Unlike the clock's, this timer keeps the process alive.
  setTimeout(() => deadline.abort(), checkTimeout);
  const problems = await operator.check(deadline.signal);
  process.stdout.write(`${problems.join('\n') || 'Check passed: the API server, CRD and permissions are in place.'}\n`);
  process.exit(problems.length === 0 ? 0 : 1);
}

function leaseNamespace(
  { leaderElect, leaderElectNamespace }: Options,
  ofConnection: string | undefined,
): string | undefined {
  return leaderElect ? (leaderElectNamespace ?? ofConnection ?? 'default') : undefined;
}

main().catch((error: unknown) => {
  process.stderr.write(`raftcluster-operator: ${error instanceof Error ? error.message : String(error)}\n`);
  process.exit(1);
});

/** A measurement starts a full collection, which needs no V8 flag and does not stop the process for its whole duration. */
function collectIncrementally(): void {
  // Node.js would print to stderr, which is not our log, that the function is experimental.
  const emitWarning = process.emitWarning.bind(process);
  process.emitWarning = () => {};
  measureMemory({ execution: 'eager' }).catch(() => {});
  process.emitWarning = emitWarning;
}
