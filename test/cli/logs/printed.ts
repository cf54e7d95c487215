/** Stores whose pods fail as in a recorded log, and what the plugin prints about them. */
import { expect } from '@jest/globals';

import { raftClusterSpec } from '../../../src/api/raftcluster.ts';
import type { LogTail } from '../../../src/cli/kube/api.ts';
import type { Session } from '../../../src/cli/kube/session.ts';
import { withVerdict } from '../../../src/cli/diagnosis/checks/diagnose-store.ts';
import type { Subject } from '../../../src/cli/diagnosis/subject.ts';
import { checkLogs } from '../../../src/cli/diagnosis/logs/logs.ts';
import { dataOf } from '../../../src/cli/report/data.ts';
import type { ReportData } from '../../../src/cli/report/data.ts';
import { screenText } from '../../../src/cli/report/screen.ts';
import { reportText } from '../../../src/cli/report/text.ts';
import { settingsOf } from '../../../src/membership/model/settings.ts';
import { SECRET } from '../../stores/logs/recorder/server.ts';
import { recorded } from '../../stores/logs/recordings.ts';
import type { Recording } from '../../stores/logs/recordings.ts';
import { BrokenStore } from '../fakes/broken-store.ts';
import { screen } from '../report/screen.ts';
import { checkLostVolumes } from '../../../src/cli/diagnosis/checks/lost-volumes.ts';
import { checkUnknownCauses } from '../../../src/cli/diagnosis/checks/unknown-causes.ts';

type Kind = Parameters<BrokenStore['reportOn']>[0];

export const iso = (wall: number) => new Date(wall).toISOString();

export function etcd(name: string): Recording {
  const recording = recorded('etcd-3.7', name);
  return { ...recording, log: recording.log.replaceAll('.demo.', '.db.') };
}

export function crashed({ end, exitCode }: Recording, reason = 'Error') {
  const terminated = { exitCode, reason, startedAt: iso(end - 1000), finishedAt: iso(end) };
  const container = { name: 'store', restartCount: 5, state: { waiting: { reason: 'CrashLoopBackOff' } } };
  return { phase: 'Running', podIP: '10.0.0.1', containerStatuses: [{ ...container, lastState: { terminated } }] };
}

export function running(pod: string, since: number) {
  const containerStatuses = [{ name: 'store', state: { running: { startedAt: iso(since) } } }];
  return { phase: 'Running', podIP: `10.0.0.1${pod.at(-1)}`, containerStatuses };
}

/** Its last `count` pods fail as in the recording. The others have run for a day. */
export function storeWith(recording: Recording, count = 1, replicas = 3): BrokenStore {
  const store = new BrokenStore({ type: 'Etcd', sets: { etcd: replicas } });
  if (count > replicas / 2) store.world.leader(undefined);
  for (const [index, pod] of store.pods.entries()) {
    store.run(pod, running(pod, recording.end - 86_400_000));
    if (index >= count) continue;
    if (recording.exitCode === undefined) store.fail(pod, 'timeout', 'no response');
    else store.stop(pod, crashed(recording));
  }
  return store;
}

export async function printed(
  store: BrokenStore,
  kind: Kind,
  { type, log, end }: Recording,
  logOf = (_pod: string) => log,
) {
  const requests: (LogTail & { pod: string })[] = [];
  const read = async ({ name }: { name: string }, tail: LogTail) => {
    requests.push({ pod: name, ...tail });
    return Buffer.from(logOf(name));
  };
  const session = { api: { log: read }, clock: { now: () => ({ wall: end }) } } as unknown as Session;
  const settings = settingsOf(
    'db',
    raftClusterSpec.parse({ store: { type: 'Etcd' }, members: [{ statefulSet: 'etcd' }] }),
  );
  // Every store has the findings of etcd here, which offer a replacement.
  const before = { ...store.reportOn(kind), store: type };
  const subject = { session, snapshot: store.snapshot(), settings } as Subject;
  const report = withVerdict(checkUnknownCauses(await checkLogs(checkLostVolumes(before, subject), subject), subject));
  const [brief, json, wide] = [screen({ isTTY: true, env: { NO_COLOR: '1', TERM: 'dumb' } }), screen(), screen()];
  brief.terminal.print(screenText(report, 0, (lines) => brief.terminal.fits(lines)));
  json.terminal.printData(dataOf(report), 'json');
  wide.terminal.print(reportText(report, 0));
  const all = brief.written.out + json.written.out + wide.written.out;
  expect([report.verdict, report.summary]).toEqual([before.verdict, before.summary]);
  expect(brief.written.out.split('\n').length).toBeLessThanOrEqual(24);
  expect(all).not.toContain(SECRET);
  const data = JSON.parse(json.written.out) as ReportData;
  const rows = brief.written.out.split('\n').flatMap((line) => line.match(/.{1,80}/g) ?? ['']).length;
  return { ...data, all, rows, requests, screen: brief.written.out.replaceAll(/\s+/g, ' ') };
}
