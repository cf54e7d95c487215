import { formatMicroTime } from '../ports/wall-time.ts';
import type { Writable } from './kube-client.ts';

/** The object that an event is about. */
export interface ObjectReference {
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
}

export interface EventNote {
  readonly regarding: ObjectReference;
  readonly type: 'Normal' | 'Warning';
  /** Why, in UpperCamelCase: what people filter by. */
  readonly reason: string;
  /** What was done or tried, in UpperCamelCase. */
  readonly action: string;
  /** For people; cut at 1 kB. */
  readonly note: string;
}

/** Who reports: a qualified name like `raftcluster.dev/operator`, and which process of it. */
export interface Reporter {
  readonly controller: string;
  readonly instance: string;
}

/** How often an event happened, and when last, by the wall clock. */
export interface Repeats {
  readonly count: number;
  readonly lastWall: number;
}

/** Bytes; the API server refuses a longer note. */
const maxNoteBytes = 1024;
const maxInstanceBytes = 128;

/** An event as the API server takes it (`events.k8s.io/v1`). */
export function toEventObject(
  { note, regarding, type, reason, action }: EventNote,
  repeats: Repeats & { readonly name: string; readonly firstWall: number },
  { controller, instance }: Reporter,
): Writable {
  return {
    apiVersion: 'events.k8s.io/v1',
    kind: 'Event',
    metadata: { namespace: regarding.namespace, name: repeats.name },
    eventTime: formatMicroTime(repeats.firstWall),
    reportingController: controller,
    reportingInstance: truncate(instance, maxInstanceBytes),
    type,
    reason,
    action,
    note: truncate(note, maxNoteBytes),
    regarding,
    ...(repeats.count > 1 ? toSeries(repeats) : {}),
  };
}

/** The part of it that says how often it was repeated. */
export function toSeries({ count, lastWall }: Repeats): object {
  return { series: { count, lastObservedTime: formatMicroTime(lastWall) } };
}

/** At most `limit` bytes of UTF-8, ending in an ellipsis where something is missing. */
function truncate(text: string, limit: number): string {
  if (Buffer.byteLength(text) <= limit) return text;
  const bytes = new TextEncoder().encode(text);
  const ellipsis = '…';
  const room = limit - new TextEncoder().encode(ellipsis).length;
  // A character that is cut in two decodes to U+FFFD or, in streaming mode, to nothing.
  return new TextDecoder().decode(bytes.subarray(0, room), { stream: true }) + ellipsis;
}
