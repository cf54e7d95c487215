import { shell } from '../e2e/plugin/shell.ts';
import { statusMessages } from '../twins/raft-status.ts';
import type { Alerts, Scrape } from './alerts.ts';
import { type Evidence, type Sample, type Screen, TERMINAL } from './judge.ts';
import type { Subject } from './subject.ts';

/** Seconds. Together they are longer than the guard's poll interval. */
const SCRAPES = { count: 3, interval: 4 };

/** Watches a failure for a while. */
export async function observe(subject: Subject, alerts: Alerts): Promise<Evidence> {
  const { twin } = subject;
  const [watched, raftCluster, statefulSet, unlisted = []] = await Promise.all([
    watch(subject, alerts),
    screenOf(subject, `status ${subject.name}`),
    screenOf(subject, `status ${statefulSetArguments(subject)}`),
    subject.unlisted(),
  ]);
  return {
    samples: watched.samples,
    unlisted,
    isRolloutPending: !twin.isUpdated,
    alerts: await alerts.firing(twin.namespace, watched.scrapes),
    screens: { raftCluster, statefulSet },
  };
}

export function sampleOf(subject: Subject): Sample {
  const { client, namespace } = subject.twin;
  const messages = statusMessages(subject.cluster, namespace);
  return { canWrite: client.isServing, ready: subject.condition('Ready'), messages };
}

/** The output of the plugin in a standard terminal. */
export async function screenOf({ cluster, twin }: Subject, command: string): Promise<Screen> {
  const environment = { ...cluster.environment, COLUMNS: String(TERMINAL.columns) };
  const { stdout, code } = await shell(`kubectl raft ${command} -n ${twin.namespace} 2>&1`, environment);
  return { text: stdout, code };
}

/** The voters' StatefulSet, and what the plugin cannot find in its pods. */
export function statefulSetArguments({ name, twin: { store } }: Subject): string {
  const set = `sts/${store.voters[0].replace(/-0$/, '')}`;
  return name === 'vault' ? `${set} --token-secret=${store.secret}` : set;
}

async function watch(subject: Subject, alerts: Alerts) {
  const samples: Sample[] = [];
  const scrapes: Scrape[] = [];
  while (scrapes.length < SCRAPES.count) {
    for (let second = 0; second < SCRAPES.interval; second++) {
      await subject.tick();
      samples.push(sampleOf(subject));
    }
    scrapes.push(await alerts.scrape(subject.twin.namespace));
  }
  return { samples, scrapes };
}
