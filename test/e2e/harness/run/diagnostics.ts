import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { Pod } from '../../../testbed/node-agent/pod.ts';
import type { SceneOperator } from '../operator/operator-process.ts';
import type { SceneBed } from '../scene-bed.ts';

/**
 * Pod states and log tails for a failure message. It includes the API server's view, because a pod can be ready without
 * the operator knowing.
 */
export async function podDiagnostics({ agent, kube, run }: SceneBed, namespace: string): Promise<readonly string[]> {
  const known = await kube.list<Pod>({ apiVersion: 'v1', kind: 'Pod', namespace }).catch(() => []);
  const reported = known.map(({ metadata, status = {} }) => `  ${metadata.name}: ${status.phase} on ${status.podIP}`);
  const running = agent.pods.filter(({ key }) => key.startsWith(`${namespace}/`));
  const logs = join(run.path, 'logs');
  const names = existsSync(join(logs, namespace)) ? readdirSync(join(logs, namespace)) : [];
  const tails = names.map((name) => {
    const pod = running.find(({ key, uid }) => `${key}-${uid}.log` === `${namespace}/${name}`);
    const state = pod ? `on ${pod.address} is ${pod.ready ? 'ready' : 'not ready'}` : 'is gone';
    return `${name} ${state}:\n${tailOf(readFileSync(join(logs, namespace, name), 'utf8'))}`;
  });
  return ['pods according to the API server:', ...reported, ...tails];
}

/** The end of a log, without the repeated errors about an unreachable peer. */
function tailOf(log: string): string {
  const lines = log.split('\n').filter((line) => !/failed to (?:heartbeat|appendEntries|make requestVote)/.test(line));
  return lines.join('\n').slice(-1500);
}

/** Each operator's log tail, and its work queue metrics, because a hung reconcile logs nothing. */
export async function operatorDiagnostics(operators: readonly SceneOperator[]): Promise<readonly string[]> {
  return Promise.all(
    operators.map(async (operator) => {
      const { name, output } = operator;
      const metrics = await operator.metrics().catch(String);
      const work = metrics
        .split('\n')
        .filter((line) => /^(workqueue_\w+s|controller_runtime_reconcile_total|\w+staleness_seconds)\b/.test(line));
      return [`${name}:`, ...work, output.slice(-4_000)].join('\n');
    }),
  );
}
