import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type * as k8s from '../../../src/kube/models.ts';
import type { Version } from './record.ts';

/** One distinct status of a case's pod. Its times are written as `+12s`, and count from the pod's creation as `at` does. */
export interface Recorded {
  readonly case: string;
  /** Seconds. */
  readonly at: number;
  readonly isTerminating?: true;
  readonly status: k8s.PodStatus;
}

const file = join(import.meta.dirname, 'recorded.jsonl');

export function readRecordings(): readonly Recorded[] {
  const lines = readFileSync(file, 'utf8').trimEnd().split('\n');
  return lines.map((line) => JSON.parse(line) as Recorded);
}

export function writeRecordings(recordings: readonly Recorded[]): void {
  writeFileSync(file, recordings.map((each) => `${JSON.stringify(each)}\n`).join(''));
}

/** The status with the times that `timeAt` gives, in wall milliseconds, for its seconds. */
export function withTimes(status: k8s.PodStatus, timeAt: (seconds: number) => number): k8s.PodStatus {
  const absolute = (_: string, seconds: string) => JSON.stringify(new Date(timeAt(Number(seconds))));
  return JSON.parse(JSON.stringify(status).replaceAll(/"\+(-?\d+)s"/g, absolute)) as k8s.PodStatus;
}

/** Leaves out what differs between machines and runs, and versions that differ in nothing else. */
export function recordingOf(name: string, versions: readonly Version[]): readonly Recorded[] {
  const created = Date.parse(versions[0]?.pod.metadata.creationTimestamp ?? '');
  const all = versions.map(({ at, pod }) => ({
    case: name,
    at: Math.round((at - created) / 1000),
    ...(pod.metadata.deletionTimestamp !== undefined && { isTerminating: true as const }),
    status: JSON.parse(JSON.stringify(pod.status, (key, value) => scrubbed(key, value, created))) as k8s.PodStatus,
  }));
  const content = (each: Recorded | undefined) => JSON.stringify([each?.isTerminating, each?.status]);
  return all.filter((each, index) => content(each) !== content(all[index - 1]));
}

const keptFields = {
  pod: ['phase', 'reason', 'message', 'podIP', 'conditions', 'initContainerStatuses', 'containerStatuses'],
  condition: ['type', 'status', 'lastTransitionTime'],
  container: ['name', 'ready', 'started', 'restartCount', 'state', 'lastState'],
  state: ['waiting', 'running', 'terminated', 'exitCode', 'startedAt', 'finishedAt'],
};
const kept: ReadonlySet<string> = new Set(Object.values(keptFields).flat());

function scrubbed(key: string, value: unknown, created: number): unknown {
  if (!kept.has(key) && !/^\d*$/.test(key)) return undefined;
  if (typeof value !== 'string') return value ?? undefined;
  if (key === 'podIP') return '10.0.0.1';
  if (key === 'message') {
    // These only repeat the statuses of the containers.
    if (value.startsWith('containers with')) return undefined;
    return value.replaceAll(/[\da-f]{8}-[\da-f-]{27}|[\da-f]{64}/g, 'ID').replaceAll(/\S*raftcluster-\S+/g, 'PATH');
  }
  // The runtime gives a process that never started the time 0.
  const isTime = /(At|Time)$/.test(key) && Date.parse(value) > 0;
  return isTime ? `+${(Date.parse(value) - created) / 1000}s` : value;
}
