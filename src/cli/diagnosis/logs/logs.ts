/** Adds to a report what the logs of its failing containers show. The verdict stays, and no other command reads a log. */
import type { LogFormat } from '../../../stores/common/log.ts';
import type { Session } from '../../kube/session.ts';
import { inNameOrder, merged } from '../findings.ts';
import type { Subject } from '../subject.ts';
import { isHealthy } from '../report.ts';
import type { Diagnosis } from '../report.ts';
import { optionalRead, withUnread } from '../unread.ts';
import { withLogAdvice } from './advice.ts';
import type { Explained } from './advice.ts';
import { isFailing, storeContainers } from './containers.ts';
import type { ContainerRun, StoreContainer } from './containers.ts';
import { logFormats, loggedCauses, tail } from './logged-cause.ts';
import type { Surroundings } from './logged-cause.ts';

/** Pods usually fail alike, so more logs would only take longer. */
const maxPods = 5;

/** Sends no request for a healthy store. */
export async function checkLogs(
  diagnosis: Diagnosis,
  { session, snapshot, settings, via }: Subject,
): Promise<Diagnosis> {
  const format = logFormats[diagnosis.store];
  if (!format || isHealthy(diagnosis)) return diagnosis;
  const pods = storeContainers(snapshot, settings);
  const failing = pods.filter((each) => isFailing(each, diagnosis, snapshot));
  const [crashed, running] = [failing.filter(({ run }) => run?.exit), failing.filter(({ run }) => !run?.exit)];
  const leader = pods.find(({ name }) => diagnosis.members.some(({ pod, role }) => pod === name && role === 'leader'));
  const hasLeader = leader !== undefined || diagnosis.findings.some(({ cause }) => cause === 'LeaderUnmanaged');
  const around = { namespace: diagnosis.namespace, hasLeader, pods };
  const read = async (some: readonly StoreContainer[]) =>
    Promise.all(some.flatMap(({ name, run }) => (run ? causesIn(session, name, run, format, around) : [])));
  const chosen = [...crashed, ...running].slice(0, maxPods);
  // A pod that waits for the leader to call logs nothing. Only the leader knows that it cannot get through.
  const witnesses = leader && running.length > 0 && !chosen.includes(leader) ? [leader] : [];
  const [own, [ofLeader]] = await Promise.all([read(chosen), read(witnesses)]);
  const explained = own.flatMap(({ pod, run, causes: [first] }): Explained | [] => {
    if (first) return { ...first, pod, run, witness: pod };
    const heard = ofLeader?.causes.find(({ peer }) => peer === pod);
    return ofLeader && heard ? { ...heard, pod, run, witness: ofLeader.pod } : [];
  });
  const unread = merged(
    inNameOrder(own.flatMap(({ pod, unread: remarks }) => remarks.map((each) => [pod, each] as const))),
  );
  return withUnread(withLogAdvice(diagnosis, explained, via), unread);
}

async function causesIn(
  { api, clock }: Session,
  name: string,
  run: ContainerRun,
  format: LogFormat,
  around: Surroundings,
) {
  const {
    log: { container },
    isPrevious,
    exit,
  } = run;
  const request = api.log({ namespace: around.namespace, name }, { ...tail, container, previous: isPrevious });
  const { value, unread } = await optionalRead('the log', request);
  // The limit cuts off the end, where the cause is, or the line that ends it.
  if (!value || value.length >= tail.limitBytes) return { pod: name, run, causes: [], unread };
  const logged = { log: new TextDecoder().decode(value), end: exit?.at ?? clock.now().wall, exitCode: exit?.code };
  return { pod: name, run, causes: loggedCauses(name, logged, format, around), unread };
}
