/** Only an event says why a StatefulSet cannot create a pod, or why a kubelet cannot start one. */
import type { Finding } from '../../../api/advice/finding.ts';
import { evidence, text } from '../../../api/advice/text.ts';
import type * as k8s from '../../../kube/models.ts';
import { coreEvents, events } from '../../../kube/resource.ts';
import { desiredPodsOf } from '../../../membership/model/observation.ts';
import { parseTime } from '../../../ports/wall-time.ts';
import { Forbidden, textAt } from '../../kube/api.ts';
import type { Api } from '../../kube/api.ts';
import { found, merged } from '../findings.ts';
import { fitToShow } from '../masking.ts';
import { podFailures } from '../pod-failure.ts';
import { isHealthy } from '../report.ts';
import type { DraftReport } from '../report.ts';
import type { Subject } from '../subject.ts';
import { optionalRead } from '../unread.ts';

/** Milliseconds. The StatefulSet controller retries at least every 1,000 s. */
const recent = 1_200_000;
const maxLength = 300;
/** A denial names its objects first, and then its rule. */
const keptStart = 200;
/** Each costs a request, and pods usually fail alike. StatefulSets come first. */
const maxObjects = 5;
/** The pod's status says the same, or the event only follows from the failure. */
const redundant: ReadonlySet<string | undefined> = new Set(['BackOff', 'Failed', 'FailedScheduling', 'Unhealthy']);

/** Sends no request unless a pod is missing, or is down and has no log. */
export async function checkEvents(
  diagnosis: DraftReport,
  { session, snapshot, settings }: Subject,
): Promise<DraftReport> {
  const { namespace, sets, pods } = snapshot;
  const failures = podFailures(snapshot, settings);
  const suspects = [...sets.values()].flatMap((set) => {
    const desired = desiredPodsOf(set);
    const isIncomplete = desired.some((name) => !pods.has(name));
    const unstarted = desired.filter((name) => {
      const failure = failures.get(name);
      return failure !== undefined && failure.details?.kind !== 'ShowContainerLog';
    });
    return [
      ...(isIncomplete ? [{ label: `StatefulSet ${set.name}`, name: set.name, uid: set.uid, isPod: false }] : []),
      ...unstarted.map((name) => ({ label: name, name, uid: pods.get(name)?.uid, isPod: true })),
    ];
  });
  if (suspects.length === 0 || isHealthy(diagnosis)) return diagnosis;
  const chosen = suspects.toSorted((a, b) => Number(a.isPod) - Number(b.isPod)).slice(0, maxObjects);
  const warnings = chosen.map(async ({ label, name, uid, isPod }) => {
    const own = await listWarnings(session.api, namespace, String(uid));
    const [event] = own
      .filter((each) => timeOf(each) >= session.clock.now().wall - recent && !redundant.has(textAt(each, 'reason')))
      .toSorted((a, b) => timeOf(b) - timeOf(a));
    return event ? [[label, findingOn(name, isPod, event)] as const] : [];
  });
  const { value = [], unread } = await optionalRead('the events', Promise.all(warnings));
  return { ...diagnosis, findings: [...diagnosis.findings, ...merged(value.flat()), ...unread] };
}

/** Both APIs serve the same events. In Kubernetes 1.31, the built-in roles may read only the core API. */
async function listWarnings(api: Api, namespace: string, uid: string): Promise<readonly k8s.Event[]> {
  try {
    return await api.list(events, { namespace, fieldSelector: `type=Warning,regarding.uid=${uid}` });
  } catch (error) {
    if (!(error instanceof Forbidden)) throw error;
    const core = await api.list(coreEvents, { namespace, fieldSelector: `type=Warning,involvedObject.uid=${uid}` });
    return core.map((event) => ({ ...event, note: event.message, deprecatedLastTimestamp: event.lastTimestamp }));
  }
}

function findingOn(name: string, isPod: boolean, event: k8s.Event): Finding {
  const words = evidence('an event', fitToShow(textAt(event, 'note') ?? '', [], maxLength, keptStart));
  return found('Container', isPod ? 'PodNotStarted' : 'PodsNotCreated', text`Kubernetes reports: ${words}.`, name);
}

/** When it was last seen, in wall time. The built-in controllers still write the fields of the core API. */
function timeOf(event: k8s.Event): number {
  const last = textAt(event, 'series', 'lastObservedTime') ?? textAt(event, 'deprecatedLastTimestamp');
  return parseTime(last ?? textAt(event, 'eventTime') ?? '') ?? 0;
}
