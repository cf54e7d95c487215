import type { Sample, Sampled } from '../ports/metrics.ts';

/** Process metrics, named as in the Prometheus client libraries. */
export const processSamples: Sampled = {
  process_cpu_seconds_total: () => {
    const { user, system } = process.cpuUsage();
    return unlabelled((user + system) / 1_000_000);
  },
  process_resident_memory_bytes: () => unlabelled(process.memoryUsage.rss()),
  process_start_time_seconds: () => unlabelled(startedAt),
};

const startedAt = Math.round(Date.now() / 1000 - process.uptime());

function unlabelled(value: number): readonly Sample[] {
  return [{ labels: {}, value }];
}
