import { existsSync } from 'node:fs';

import type { KubeObject } from '../testbed/kube-object.ts';
import { isReady, type Pod } from './cluster-view.ts';
import type { Cluster } from './cluster.ts';
import { conditionsOf } from './raft-status.ts';
import type { Timeline } from './timeline.ts';
import type { Twin } from './twin.ts';

const TRACKED = new Set(['DisruptionGuarded', 'Ready']);

interface Event extends KubeObject {
  readonly reason: string;
  readonly message: string;
  readonly count?: number;
}

/** Adds what has changed in a twin to the timeline. */
export function recordChanges(cluster: Cluster, { kind, namespace, client }: Twin, timeline: Timeline): void {
  timeline.track(kind, 'pods', cluster.view.pods(namespace).map(describePod).join(', '));
  timeline.track(kind, 'writes', client.downFor > 3 ? 'FAIL' : 'succeed');
  for (const { type, status, reason, message } of conditionsOf(cluster, namespace))
    if (TRACKED.has(type)) timeline.track(kind, type, `${status} ${reason}. ${message}`);
}

/** Adds the final conditions, the events, and the last output of each pod that is not Ready. */
export async function recordEnd(cluster: Cluster, { kind, namespace }: Twin, timeline: Timeline): Promise<void> {
  const { bed, view } = cluster;
  for (const { type, status, reason, message } of conditionsOf(cluster, namespace))
    timeline.track(kind, type, `${status} ${reason}. ${message}`);
  for (const { reason, message, count = 1 } of await bed.kube.list<Event>({
    apiVersion: 'v1',
    kind: 'Event',
    namespace,
  }))
    if (reason !== 'SuccessfulCreate') timeline.note(kind, `event ${reason} (${count}): ${message.slice(0, 200)}`);
  for (const { metadata } of view.pods(namespace).filter((pod) => !isReady(pod))) {
    const { name, uid = '' } = metadata;
    const hasRun = existsSync(`${bed.run.folder('logs', namespace)}/${name}-${uid}.log`);
    if (hasRun) timeline.note(kind, `log of ${name}: ${bed.podLog(namespace, name, uid).slice(-400)}`);
  }
}

/** The start of the UID shows when a pod was recreated. */
function describePod(pod: Pod): string {
  const { name, uid = '', labels } = pod.metadata;
  return `${name}#${uid.slice(0, 2)} ${labels?.['release']} ${stateOf(pod)}`;
}

function stateOf(pod: Pod): string {
  if (pod.metadata.deletionTimestamp !== undefined) return 'terminating';
  if (isReady(pod)) return 'ready';
  return (pod.status?.containerStatuses?.[0]?.restartCount ?? 0) > 0 ? 'crashed' : 'unready';
}
